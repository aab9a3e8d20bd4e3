using Growr.Actors.Common;

namespace Growr.Actors.Funding;

/// <summary>The entries that change an investor's claim. Every statement, list and notice is made from these.</summary>
public static class InvestorEntries
{
    /// <summary>
    /// What the investor paid in, what else moved for their intents, and their part of each refund that named no
    /// intent; in the order of the account.
    /// </summary>
    public static List<FundingRowView> Of(FundingView account, string investor) =>
        Of(account, ClaimsOf(account), investor);

    /// <summary>
    /// Each investor who has a part in an entry, with that part. The entry need not be stored yet. A refund without an
    /// intent can use up the capital that a later one went to, so their part of that one is listed too.
    /// </summary>
    public static List<(string Investor, FundingRow Part)> PartsOf(FundingView account, FundingRow row)
    {
        if (row.InvestorRef is { } owner) return [(owner, row)];
        if (row.Amount.Currency != account.Currency || account.Sources.All(one => one.Source.Id != row.FundingId))
            return [];
        if (account.Rows.All(one => one.Row.Key != row.Key))
            account = account with
            {
                Rows = [.. account.Rows, new(row, FundingRowStatus.Confirmed, null, null, default)],
            };
        var without = row is { PaymentType: FundingDirection.Outgoing, IntentId: null }
            ? account with { Rows = account.Rows.RemoveAll(one => one.Row.Key == row.Key) }
            : account;
        var (claims, claimsWithout) = (ClaimsOf(account), ClaimsOf(without));
        var candidates = account.Rows.Select(one => one.Row)
            .Where(one => one.FundingId == row.FundingId && (row.IntentId is null || one.IntentId == row.IntentId));
        return
        [
            .. from investor in candidates.Select(one => one.InvestorRef).OfType<string>().Distinct()
               let before = Of(without, claimsWithout, investor).Select(one => one.Row).ToHashSet()
               from entry in Of(account, claims, investor)
               where entry.Row.Key == row.Key || !before.Contains(entry.Row)
               select (investor, entry.Row),
        ];
    }

    private static List<InvestorClaim> ClaimsOf(FundingView account) =>
        InvestorClaim.Of(account, RepaymentPlan.LastDay(account, default));

    private static List<FundingRowView> Of(FundingView account, List<InvestorClaim> claims, string investor)
    {
        var intents = account.Rows.Where(one => one.Row.InvestorRef == investor && one.Row.IntentId is not null)
            .Select(one => one.Row.IntentId).ToHashSet();
        var parts = claims.Where(claim => claim.IntentId is null || intents.Contains(claim.IntentId))
            .SelectMany(claim => claim.IntentId is null ? WithoutIntent(claim, investor) : claim.Entries)
            .ToLookup(row => row.Key);
        return [.. account.Rows.Select(Own).OfType<FundingRowView>()];

        FundingRowView? Own(FundingRowView entry) => entry.Row switch
        {
            { InvestorRef: { } owner } => owner == investor ? entry : null,
            { IntentId: { } intent } => intents.Contains(intent) ? entry : null,
            { Key: var key } when parts.Contains(key) => entry with { Row = parts[key].Aggregate(Add) },
            _ => null,
        };

        static FundingRow Add(FundingRow sum, FundingRow part) =>
            part with { Amount = sum.Amount + part.Amount, WithheldTax = sum.WithheldTax + part.WithheldTax };
    }

    private static IEnumerable<FundingRow> WithoutIntent(InvestorClaim claim, string investor) =>
        from part in RefundsTo(claim, investor)
        select part.WithheldTax is null ? part : part with { WithheldTax = TaxOf(claim, investor, part.Key) };

    /// <summary>The tax is divided like its refund. The rest of both belongs to the organization's own capital.
    /// </summary>
    private static Money TaxOf(InvestorClaim claim, string investor, FundingKey refund)
    {
        var whole = claim.Entries.First(row => row.Key == refund);
        var investors = claim.Entries.Select(row => row.InvestorRef).OfType<string>().Distinct().ToList();
        var parts = investors.ConvertAll(one =>
            RefundsTo(claim, one).Where(part => part.Key == refund).Sum(part => part.Amount.MinorUnits));
        var rest = Math.Max(0, whole.Amount.MinorUnits - parts.Sum());
        return Shares.Split(whole.WithheldTax!.Value, [.. parts, rest])[investors.IndexOf(investor)];
    }

    /// <summary>Capital without an intent has one claim for all. A refund reaches the investor's money last.</summary>
    private static IEnumerable<FundingRow> RefundsTo(InvestorClaim claim, string investor)
    {
        var none = Money.Zero(claim.Principal.Currency);
        var (own, all) = (none, none);
        foreach (var row in claim.Entries.Where(row => row.Kind != FundingKind.Donation))
        {
            var part = none;
            if (row.PaymentType == FundingDirection.Incoming)
                (own, all) = (row.InvestorRef == investor ? own + row.Amount : own, all + row.Amount);
            else if (row.Kind == FundingKind.Principal)
            {
                all = Money.Max(none, all - row.Amount);
                (part, own) = (own - Money.Min(own, all), Money.Min(own, all));
            }
            else if (own.IsPositive)
                part = (row.Amount.Exact() * own.Exact() / all.Exact()).RoundTo(none.Currency, RoundingMode.Down);
            if (part.IsPositive) yield return row with { Amount = part };
        }
    }
}
