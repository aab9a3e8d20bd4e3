using System.Globalization;
using Growr.Actors.Rails;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Features.Relays;
using Growr.Node.Outbound;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>One organization's Lightning wallet. It stores nothing, and never repeats a payment by itself.</summary>
internal sealed class LightningWallet(
    NwcClient client, string network, string mark, OutsideWeb web, TimeProvider clock)
    : IWatched, IPayingByInvoice, IDisposable
{
    private readonly WalletReader _reader = new(client, mark, clock);

    public long PayoutsUpTo { get; init; }

    public long PayoutsPerDay { get; init; }

    public IReadOnlyList<string> Tokens => [TokenAmount.Bitcoin];

    /// <summary>Tries what the node needs, and moves no money. It leaves an unpaid invoice with our mark.</summary>
    /// <exception cref="RefusedError">The wallet cannot be used.</exception>
    public async Task TryAsync(CancellationToken stop)
    {
        if (!(await client.HasNip44Async(stop) ?? throw new RefusedError(NwcAnswer.Silence.Refusal)))
            throw Unfit("This wallet does not encrypt with NIP-44. Update it, or connect another.");
        var from = (clock.GetUtcNow() - SharedWithin).ToUnixTimeSeconds();
        var listed = await client.AskAsync(NwcClient.ListTransactions,
            new { from, limit = WalletReader.PageEntriesMax, unpaid = true, type = "incoming" }, stop);
        // Two connections to one wallet have nothing in common but their list.
        var newest = (WalletEntry.PageOf(listed) ?? throw new RefusedError(listed.Refusal))
            .Where(one => one.IsIn).Select(one => one.Description).Where(InvoiceChecks.IsMark).ToList();
        if (newest.Count > 0 && !newest.Contains(mark))
            throw Unfit("Another organization uses this Lightning wallet. Connect a wallet of your own.");
        var trial = await InvoiceAsync(TrialSat, 2 * InvoiceChecks.ClockSkewMax, null, stop);
        if (PayoutsUpTo > 0 && await FindAsync(trial.Hash, stop) is { Error: not null } refused)
            throw new RefusedError(refused.Refusal);

        static RefusedError Unfit(string why) => RefusedError.Invalid("settings", why);
    }

    /// <exception cref="RefusedError">RAIL_UNAVAILABLE, with the reason.</exception>
    public async Task<PayPlace?> PlaceAsync(PlaceWish wish, CancellationToken stop)
    {
        if (!long.TryParse(wish.Units, NumberStyles.None, CultureInfo.InvariantCulture, out var sat) || !IsAmount(sat))
            throw new RefusedError(NoAmount);
        var invoice = await InvoiceAsync(sat, wish.Lifetime, wish.DescriptionHash, stop);
        return new(invoice.Hash, invoice.Text, invoice.ExpiresAt);
    }

    public async Task<Sighted?> WatchAsync(Watch watch, CancellationToken stop) => await _reader.ReadAsync(watch, stop);

    public string? TargetOf(string typed) => TargetOf(typed, network, web);

    public static string? TargetOf(string typed, string network, OutsideWeb web) =>
        LightningTarget.Read(typed) is { } target
        && (target.Service is { } service ? web.MayAsk(service) : target.Invoice!.Network == network)
            ? target.Text
            : null;

    public async Task<Answer<Prepared>> PrepareAsync(SpendWish wish, CancellationToken stop)
    {
        if (!IsAmount(wish.Sat)) return NoAmount;
        if (await FeeFaultAsync(stop) is { } hidden) return hidden;
        var msat = wish.Sat * Bolt11.MsatPerSat;
        var fetched = await LightningTarget.Read(wish.Target)!.FetchAsync(msat, web, stop);
        if (fetched is Answer<Bolt11>.Refused refused) return refused.Refusal;
        var invoice = fetched.OrThrow();
        if (InvoiceChecks.FaultOfTheirs(invoice, network, msat, clock.GetUtcNow()) is { } fault)
            return new Refusal(Codes.Validation, fault);
        // For an invoice that it knows, the wallet would show a preimage although no money leaves.
        var known = await FindAsync(invoice.Hash, stop);
        if (known.Error is null || invoice.Description == mark)
            return new Refusal(Codes.Validation,
                "The payee's invoice was used before, or comes from your own wallet. Ask for a new one.");
        return known.Error == NwcAnswer.NotFound
            ? new Prepared(invoice.Text, invoice.Hash) { Until = invoice.ExpiresAt }
            : known.Refusal;
    }

    public string RequestFor(string invoice, long feeSatMax) =>
        client.Sign(NwcClient.PayInvoice, new { invoice, max_fee = feeSatMax * Bolt11.MsatPerSat }).ToJson();

    public async Task<InvoiceNews> PayAsync(string invoice, string request, CancellationToken stop)
    {
        if (await client.SendAsync(NwcClient.PayInvoice, NostrEvent.Read(request)!, stop) is not { } answer)
            return new(InvoiceState.NotSent, Why: NwcAnswer.NoAnswer);
        if (answer.Error == NwcAnswer.NoAnswer) return new(InvoiceState.Unknown, Why: answer.Error);
        if (answer.Error is not null)
            return new(answer.IsRefusedOutright ? InvoiceState.Refused : InvoiceState.Error, Why: answer.Error);
        var paid = new WalletEntry(answer.Result);
        return paid.Proves(Bolt11.Read(invoice)!.Hash)
            ? new(InvoiceState.Paid, paid.FeeSat ?? (await LookUpAsync(invoice, stop)).FeeSat)
            : new(InvoiceState.PaidWithoutProof, Why: InvoiceNews.WrongPreimage);
    }

    public async Task<InvoiceNews> LookUpAsync(string invoice, CancellationToken stop)
    {
        var hash = Bolt11.Read(invoice)!.Hash;
        var answer = await FindAsync(hash, stop);
        return answer.Error is null
            ? new WalletEntry(answer.Result).AsNewsOf(hash, clock.GetUtcNow())
            : new(InvoiceState.Unknown, Why: answer.Error);
    }

    public void Dispose() => client.Dispose();

    private async Task<Bolt11> InvoiceAsync(long sat, TimeSpan life, string? descriptionHash, CancellationToken stop)
    {
        var amount = sat * Bolt11.MsatPerSat;
        var expiry = (long)Math.Min(life.TotalSeconds, InvoiceChecks.LifetimeMax.TotalSeconds);
        object wish = descriptionHash is null
            ? new { amount, expiry, description = mark }
            : new { amount, expiry, description_hash = descriptionHash };
        var answer = await client.AskAsync(NwcClient.MakeInvoice, wish, stop);
        var invoice = Bolt11.Read(answer.Result.TextOf("invoice")) ?? throw new RefusedError(answer.Refusal);
        return InvoiceChecks.FaultOfOurs(invoice, network, amount, descriptionHash, clock.GetUtcNow()) is { } fault
            ? throw new RefusedError(NwcAnswer.Unavailable(fault))
            : invoice;
    }

    // A wallet may ignore the limit of fees, so it must at least report them.
    private async Task<Refusal?> FeeFaultAsync(CancellationToken stop)
    {
        var listed = await client.AskAsync(NwcClient.ListTransactions, new { limit = 5, type = "outgoing" }, stop);
        if (WalletEntry.PageOf(listed)?.FindAll(one => one.IsOut) is not { } paid) return listed.Refusal;
        return paid is [] || paid.Exists(one => one.FeeSat is not null) ? null : new(
            Codes.RailUnavailable,
            "The Lightning wallet does not report its routing fees. Update it, or connect another.");
    }

    private Task<NwcAnswer> FindAsync(string hash, CancellationToken stop) =>
        client.AskAsync(NwcClient.LookUpInvoice, new { payment_hash = hash }, stop);

    private static bool IsAmount(long sat) => sat is > 0 and <= Bolt11.MsatMax / Bolt11.MsatPerSat;

    private static Refusal NoAmount => new(Codes.Validation, "This amount cannot be paid by Lightning.");

    private const int TrialSat = 1000;
    private static readonly TimeSpan SharedWithin = TimeSpan.FromDays(30);
}
