using System.Text.Json;
using Growr.Features.Relays;
using Growr.Node.Outbound;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>
/// Asks one wallet by Nostr Wallet Connect (NIP-47). It keeps a connection to one of the wallet's relays, and changes
/// to the next when no answer comes. It repeats no request by itself. Thread-safe.
/// </summary>
internal sealed class NwcClient(NwcLink link, OutsideWeb web, TimeProvider clock, TimeSpan within) : IDisposable
{
    public const string MakeInvoice = "make_invoice", ListTransactions = "list_transactions";
    public const string PayInvoice = "pay_invoice", LookUpInvoice = "lookup_invoice";

    private readonly Nip44 _cipher = Nip44.Between(link.Secret, link.WalletKey);
    private readonly Lock _turn = new();
    private Task<RelayConnection?>? _relay;
    private int _next;
    private bool _isDisposed;

    /// <summary>Whether the wallet's info event names NIP-44; null if no relay has that event.</summary>
    public async Task<bool?> HasNip44Async(CancellationToken stop)
    {
        foreach (var _ in link.Relays)
        {
            if (await RelayAsync().WaitAsync(stop) is not { } relay) continue;
            if (await relay.FindAsync(new(InfoKind) { Author = link.WalletKey }, stop) is [var info, ..])
                return info.Values("encryption").Any(names => names.Split(' ').Contains(Encryption));
            relay.Dispose();
        }
        return null;
    }

    public async Task<NwcAnswer> AskAsync(string method, object parameters, CancellationToken stop) =>
        await SendAsync(method, Sign(method, parameters), stop) ?? NwcAnswer.Silence;

    public NostrEvent Sign(string method, object parameters)
    {
        var now = clock.GetUtcNow();
        var end = (now + InvoiceChecks.ClockSkewMax).ToUnixTimeSeconds();
        return link.Secret.Sign(
            RequestKind, now.ToUnixTimeSeconds(),
            [["p", link.WalletKey], ["encryption", Encryption], ["expiration", $"{end}"]],
            _cipher.Encrypt(JsonSerializer.Serialize(new { method, @params = parameters })));
    }

    /// <summary>A request without an answer may still be carried out, even hours later.</summary>
    /// <returns>Null if no relay was reached, so that nothing has left.</returns>
    public async Task<NwcAnswer?> SendAsync(string method, NostrEvent request, CancellationToken stop)
    {
        if (await RelayAsync().WaitAsync(stop) is not { } relay) return null;
        var wanted = new NostrFilter(AnswerKind) { Author = link.WalletKey, RefersTo = [request.Id] };
        if (await relay.AskAsync(request, wanted, within, stop) is { } answer)
            return NwcAnswer.Read(method, _cipher.Decrypt(answer.Content));
        // A payment can take long on a good connection, which other callers are using.
        if (method != PayInvoice) relay.Dispose();
        return NwcAnswer.Silence;
    }

    public void Dispose()
    {
        lock (_turn) _isDisposed = true;
        if (_relay is { } opening) _ = CloseAsync();

        async Task CloseAsync() => (await opening)?.Dispose();
    }

    private Task<RelayConnection?> RelayAsync()
    {
        lock (_turn)
        {
            if (_isDisposed) return Task.FromResult<RelayConnection?>(null);
            return _relay is { IsCompleted: false } ? _relay : _relay = KeepOrOpenAsync(_relay);
        }
    }

    // Callers share the attempt, so none of them cancels it. Opening has its own deadline.
    private async Task<RelayConnection?> KeepOrOpenAsync(Task<RelayConnection?>? last)
    {
        var relay = last is { IsCompletedSuccessfully: true } ? await last : null;
        for (var tries = 0; relay is not { IsOpen: true } && tries < link.Relays.Count; tries++)
        {
            relay?.Dispose();
            relay = await RelayConnection.OpenAsync(link.Relays[_next], web, CancellationToken.None);
            relay?.Patience = within;
            _next = (_next + 1) % link.Relays.Count;
        }
        return relay;
    }

    private const int InfoKind = 13194, RequestKind = 23194, AnswerKind = 23195;
    private const string Encryption = "nip44_v2";
}
