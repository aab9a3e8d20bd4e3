using System.Collections.Concurrent;
using System.Text.Json;
using Growr.Features.Relays;
using Growr.Node.Outbound;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>
/// Asks one wallet by Nostr Wallet Connect (NIP-47). It keeps a connection to one of the wallet's relays, and changes
/// to the next when no answer comes. Each payment has a connection of its own, which outlasts the wait for its answer.
/// </summary>
internal sealed class NwcClient(NwcLink link, OutsideWeb web, TimeProvider clock, TimeSpan within) : INwcClient
{
    public const string MakeInvoice = "make_invoice", ListTransactions = "list_transactions";
    public const string PayInvoice = "pay_invoice", LookUpInvoice = "lookup_invoice";
    public const string GetInfo = "get_info", GetBalance = "get_balance";
    public const string Nip44Name = "nip44_v2", Nip04Name = "nip04";

    private readonly ConcurrentDictionary<string, Listener> _listeners = [];
    private readonly Lock _turn = new();
    private Task<RelayConnection?>? _relay;
    private int _current = -1;
    private bool _isDisposed;

    /// <summary>It must be set before the first request.</summary>
    public WalletTraits Traits { get; set; } = new();

    private ITextCipher Cipher => field ??= Traits.NeedsNip04
        ? new Nip04(link.Secret.SharedWith(link.WalletKey))
        : Nip44.Between(link.Secret, link.WalletKey);

    /// <summary>The schemes that the wallet's info event names; null if no relay has that event.</summary>
    public async Task<string[]?> EncryptionsAsync(CancellationToken stop)
    {
        foreach (var _ in link.Relays)
        {
            if (await RelayAsync().WaitAsync(stop) is not { } relay) continue;
            if (await relay.FindAsync(new(InfoKind) { Author = link.WalletKey }, stop) is [var info, ..])
                return info.Values("encryption") is [_, ..] tags ? string.Join(' ', tags).Split(' ') : [Nip04Name];
            relay.Dispose();
        }
        return null;
    }

    public async Task<NwcAnswer> AskAsync(string method, object parameters, CancellationToken stop)
    {
        if (await RelayAsync().WaitAsync(stop) is not { } relay) return NwcAnswer.Silence;
        var answer = await SendAsync(relay, method, Sign(method, parameters), within, stop);
        if (answer.IsSilence) relay.Dispose();
        return method == LookUpInvoice && answer.Error == Traits.NotFound ? new(default, NwcAnswer.NotFound) : answer;
    }

    public string SignPayment(object parameters) => Sign(PayInvoice, parameters).ToJson();

    public async Task<NwcAnswer?> PayAsync(string request, CancellationToken stop)
    {
        var now = clock.GetUtcNow();
        foreach (var old in _listeners.Where(one => one.Value.Answer.IsCompleted && one.Value.Since + KeptFor < now))
            _listeners.TryRemove(old);
        if (_isDisposed || await OpenAsync(Math.Max(_current, 0), stop) is not ({ } relay, _)) return null;
        // The listener of the first copy also hears the answer to a repeat.
        var (patience, isRepeat) = (Task.Delay(within, clock, stop), _listeners.ContainsKey(request));
        var answer = SendAsync(relay, PayInvoice, NostrEvent.Read(request)!, isRepeat ? within : ListenedFor, stop);
        _ = answer.ContinueWith(_ => relay.Dispose(), TaskScheduler.Default);
        if (await Task.WhenAny(answer, patience) == answer) return await answer;
        stop.ThrowIfCancellationRequested();
        _listeners.TryAdd(request, new(relay, answer, now));
        return NwcAnswer.Silence;
    }

    public async Task<NwcAnswer?> TakeLateAnswerAsync(string request) =>
        _listeners.GetValueOrDefault(request) is { Answer.IsCompleted: true } done
        && _listeners.TryRemove(request, out _) && await done.Answer is { IsSilence: false } answer
            ? answer
            : null;

    public void Dispose()
    {
        lock (_turn) _isDisposed = true;
        foreach (var listener in _listeners.Values) listener.Relay.Dispose();
        if (_relay is { } opening) _ = CloseAsync();

        async Task CloseAsync() => (await opening)?.Dispose();
    }

    private NostrEvent Sign(string method, object parameters)
    {
        var now = clock.GetUtcNow();
        var end = (now + InvoiceChecks.ClockSkewMax).ToUnixTimeSeconds();
        string[][] scheme = Traits.NeedsNip04 ? [] : [["encryption", Nip44Name]];
        return link.Secret.Sign(
            RequestKind, now.ToUnixTimeSeconds(), [["p", link.WalletKey], .. scheme, ["expiration", $"{end}"]],
            Cipher.Encrypt(JsonSerializer.Serialize(new { method, @params = parameters })));
    }

    private async Task<NwcAnswer> SendAsync(
        RelayConnection relay, string method, NostrEvent request, TimeSpan wait, CancellationToken stop)
    {
        var wanted = new NostrFilter(AnswerKind) { Author = link.WalletKey, RefersTo = [request.Id] };
        return await relay.AskAsync(request, wanted, wait, stop) switch
        {
            ({ } answer, _) => NwcAnswer.Read(method, Cipher.Decrypt(answer.Content)),
            (_, { IsAccepted: false } refusal) => new(default, NwcAnswer.RelayRefused) { Reason = refusal.Reason },
            _ => NwcAnswer.Silence,
        };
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
        if (relay is { IsOpen: true }) return relay;
        relay?.Dispose();
        (relay, _current) = await OpenAsync(_current + 1, CancellationToken.None);
        relay?.Patience = within;
        return relay;
    }

    private async Task<(RelayConnection? Relay, int Number)> OpenAsync(int first, CancellationToken stop)
    {
        foreach (var number in Enumerable.Range(first, link.Relays.Count).Select(one => one % link.Relays.Count))
            if (await RelayConnection.OpenAsync(link.Relays[number], web, stop) is { } relay)
                return (relay, number);
        return (null, -1);
    }

    private sealed record Listener(RelayConnection Relay, Task<NwcAnswer> Answer, DateTimeOffset Since);

    private const int InfoKind = 13194, RequestKind = 23194, AnswerKind = 23195;
    private static readonly TimeSpan ListenedFor = TimeSpan.FromHours(6), KeptFor = TimeSpan.FromDays(1);
}
