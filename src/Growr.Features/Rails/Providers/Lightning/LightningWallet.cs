using System.Globalization;
using System.Numerics;
using Growr.Actors.Rails;
using Growr.Features.Rails.Balances;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Node.Outbound;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>One organization's Lightning wallet. It stores nothing, and never repeats a payment by itself.</summary>
internal sealed class LightningWallet(
    INwcClient client, string network, string mark, OutsideWeb web, TimeProvider clock)
    : IWatched, IPayingByInvoice, IHasBalance, IDisposable
{
    private readonly WalletReader _reader = new(client, mark, clock);

    public long PayoutsUpTo { get; init; }

    public long PayoutsPerDay { get; init; }

    public WalletTraits Traits
    {
        get;
        init => (field, _reader.ListsOtherIncome) = (value, !value.TellsBalance);
    } = new();

    public TimeSpan BalanceEvery => TimeSpan.FromMinutes(10);

    public bool IsBehind => _reader.IsBehind;

    public IReadOnlyList<string> Tokens => [TokenAmount.Bitcoin];

    /// <exception cref="RefusedError">RAIL_UNAVAILABLE, with the reason.</exception>
    public async Task<PayPlace?> PlaceAsync(PlaceWish wish, CancellationToken stop)
    {
        if (!long.TryParse(wish.Units, NumberStyles.None, CultureInfo.InvariantCulture, out var sat) || !IsAmount(sat))
            throw new RefusedError(NoAmount);
        InvoiceWish wanted =
            wish.HashedText is { } text ? new(sat, wish.Lifetime, text, Traits.Gifts) : new(sat, wish.Lifetime, mark);
        var answer = await client.AskAsync(NwcClient.MakeInvoice, wanted.Request(), stop);
        var invoice = wanted.Read(answer, network, clock.GetUtcNow()).OrThrow();
        return new(invoice.Hash, invoice.Text, invoice.ExpiresAt);
    }

    public async Task<Sighted?> WatchAsync(Watch watch, CancellationToken stop) => await _reader.ReadAsync(watch, stop);

    public async Task<Dictionary<string, BigInteger>> BalanceAsync(
        IReadOnlyList<string> addresses, long? height, CancellationToken stop)
    {
        if (!Traits.TellsBalance || IsBehind
            || BalanceMsatIn(await client.AskAsync(NwcClient.GetBalance, new { }, stop)) is not { } msat)
            return [];
        _reader.NoteBalance(msat);
        return new() { [TokenAmount.Bitcoin] = msat / Bolt11.MsatPerSat };
    }

    public static long? BalanceMsatIn(NwcAnswer answer) => answer.Result.NumberOf("balance");

    public string? TargetOf(string typed) => TargetOf(typed, network, web);

    public static string? TargetOf(string typed, string network, OutsideWeb web) =>
        LightningTarget.Read(typed) is { } target
        && (target.Service is { } service ? web.MayAsk(service) : target.Invoice!.Network == network)
            ? target.Text
            : null;

    public async Task<Answer<Prepared>> PrepareAsync(SpendWish wish, CancellationToken stop)
    {
        if (!IsAmount(wish.Sat)) return NoAmount;
        if (await FeeFaultAsync(client, stop) is { } hidden) return hidden;
        var msat = wish.Sat * Bolt11.MsatPerSat;
        var fetched = await LightningTarget.Read(wish.Target)!.FetchAsync(msat, web, stop);
        if (fetched is Answer<Bolt11>.Refused refused) return refused.Refusal;
        var invoice = fetched.OrThrow();
        if (InvoiceChecks.FaultOfTheirs(invoice, network, msat, clock.GetUtcNow()) is { } fault)
            return new Refusal(Codes.Validation, fault);
        return await ReuseFaultAsync(invoice, stop) is { } reused
            ? reused
            : new Prepared(invoice.Text, invoice.Hash) { Until = invoice.ExpiresAt };
    }

    public string RequestFor(string invoice, long feeSatMax) =>
        client.SignPayment(new { invoice, max_fee = feeSatMax * Bolt11.MsatPerSat });

    public async Task<InvoiceNews> PayAsync(string invoice, string request, CancellationToken stop) =>
        await client.PayAsync(request, stop) is { } answer
            ? await NewsOfAsync(invoice, answer, stop)
            : new(InvoiceState.NotSent, Why: NwcAnswer.NoAnswer);

    public async Task<InvoiceNews?> LateAnswerAsync(string invoice, string request, CancellationToken stop) =>
        await client.TakeLateAnswerAsync(request) is { } answer ? await NewsOfAsync(invoice, answer, stop) : null;

    public async Task<InvoiceNews> LookUpAsync(string invoice, CancellationToken stop)
    {
        var hash = Bolt11.Read(invoice)!.Hash;
        var answer = await FindAsync(hash, stop);
        return answer.Error is null
            ? new WalletEntry(answer.Result).AsNewsOf(hash, clock.GetUtcNow())
            : new(InvoiceState.Unknown, Why: answer.Error);
    }

    public void Dispose() => client.Dispose();

    /// <summary>A wallet may ignore the limit of fees, so it must at least report them.</summary>
    public static async Task<Refusal?> FeeFaultAsync(INwcClient client, CancellationToken stop)
    {
        var listed = await client.AskAsync(NwcClient.ListTransactions, new { limit = 5, type = "outgoing" }, stop);
        if (WalletEntry.PageOf(listed)?.FindAll(one => one.IsOut) is not { } paid) return listed.Refusal;
        return paid is [] || paid.Exists(one => one.FeeSat is not null) ? null : new(
            Codes.RailUnavailable,
            "The Lightning wallet does not report its routing fees. Update it, or connect another.");
    }

    private async Task<InvoiceNews> NewsOfAsync(string invoice, NwcAnswer answer, CancellationToken stop)
    {
        if (answer.IsSilence) return new(InvoiceState.Unknown, Why: answer.Error);
        if (answer.Error is not null)
            return new(answer.IsRefusedOutright ? InvoiceState.Refused : InvoiceState.Error, Why: answer.Error);
        var paid = new WalletEntry(answer.Result);
        return paid.Proves(Bolt11.Read(invoice)!.Hash)
            ? new(InvoiceState.Paid, paid.FeeSat ?? (await LookUpAsync(invoice, stop)).FeeSat)
            : new(InvoiceState.PaidWithoutProof, Why: InvoiceNews.WrongPreimage);
    }

    // For an invoice that it has paid or made, the wallet would show a preimage although no money leaves.
    private async Task<Refusal?> ReuseFaultAsync(Bolt11 invoice, CancellationToken stop)
    {
        if (invoice.Description == mark) return Reused;
        var known = await FindAsync(invoice.Hash, stop);
        if (known.Error is not null) return known.Error == NwcAnswer.NotFound ? null : known.Refusal;
        if (new WalletEntry(known.Result) is not { IsIn: true, IsSettled: false }) return Reused;
        // Coinos finds the invoices of all its customers, but lists only the wallet's own.
        var (at, limit) = (invoice.CreatedAt.ToUnixTimeSeconds(), WalletReader.PageEntriesMax);
        var listed = await client.AskAsync(NwcClient.ListTransactions,
            new { from = at - LagSeconds, until = at + LagSeconds, limit, unpaid = true, type = "incoming" }, stop);
        return WalletEntry.PageOf(listed) is not { } near ? listed.Refusal
            : near.Count >= limit || near.Exists(one => one.Hash == invoice.Hash) ? Reused
            : null;
    }

    private Task<NwcAnswer> FindAsync(string hash, CancellationToken stop) =>
        client.AskAsync(NwcClient.LookUpInvoice, new { payment_hash = hash }, stop);

    private static bool IsAmount(long sat) => sat is > 0 and <= Bolt11.MsatMax / Bolt11.MsatPerSat;

    private static Refusal NoAmount => new(Codes.Validation, "This amount cannot be paid by Lightning.");

    private static Refusal Reused => new(
        Codes.Validation, "The payee's invoice was used before, or comes from your own wallet. Ask for a new one.");

    /// <summary>How far the time of a wallet's entry can be from that of its invoice.</summary>
    private const int LagSeconds = 60;
}
