using Growr.Actors.Funding;

namespace Growr.Features.Funding;

/// <summary>One investor's part of the lines of a repayment plan.</summary>
internal sealed class InvestorShare(FundingView account, RepaymentPlan plan, ActorId investor)
{
    private readonly List<FundingRowView> _entries = InvestorEntries.Of(account, investor.Value);
    private readonly HashSet<string?> _intents = [.. account.IntentsOf(investor)];

    public Money Of(Func<RepaymentLine, Money> part) =>
        Total(plan.Lines.Select(line => Of(line.SourceId, line.IntentId, part(line))));

    /// <summary>Capital that came without an intent has one line for all who paid it, and each has their part.
    /// </summary>
    public Money Of(string source, string? intent, Money whole)
    {
        if (intent is not null) return _intents.Contains(intent) ? whole : None;
        var all = plan.Lines.FirstOrDefault(line => line.SourceId == source && line.IntentId is null)?.Principal;
        var own = Total(
            from one in _entries
            where one.Status == FundingRowStatus.Confirmed && one.Row.FundingId == source
                && one.Row is { IntentId: null, Reverts: null, Kind: FundingKind.Principal }
            select one.Row.PaymentType == FundingDirection.Incoming ? one.Row.Amount : -one.Row.Amount);
        return all is { IsPositive: true } inPlace
            ? (whole.Exact() * Money.Min(own, inPlace).Exact() / inPlace.Exact())
                .RoundTo(account.Currency, RoundingMode.Down)
            : None;
    }

    private Money None => Money.Zero(account.Currency);

    private Money Total(IEnumerable<Money> amounts) => amounts.Aggregate(None, (sum, one) => sum + one);
}
