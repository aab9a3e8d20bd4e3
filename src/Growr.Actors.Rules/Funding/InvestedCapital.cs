using Growr.Actors.Common;
using Growr.Actors.Investing;

namespace Growr.Actors.Funding;

/// <summary>What an account says of the money of one investment intent.</summary>
public static class InvestedCapital
{
    /// <param name="account">The project's.</param>
    /// <param name="intent">Whose rows count.</param>
    /// <param name="today">Yield is owed up to this day, or the last movement if that is later.</param>
    /// <param name="loans">Needed only if the project shares junior profit by time.</param>
    /// <returns>Null when no money of the intent ever came or went.</returns>
    public static IntentCapital? Of(FundingView account, IntentId intent, DateOnly today, LoanSums? loans = null)
    {
        var rows = account.Rows.Where(row => row.Row.IntentId == intent.Value && row.Row.Reverts is null).ToList();
        if (rows.Count == 0) return null;
        var counted = rows.Where(row => row.Status == FundingRowStatus.Confirmed).Select(row => row.Row).ToList();
        var asOf = counted.Select(InvestorClaim.DayOf).Append(today).Max();
        var unnamed = account.Rows.Where(one => one is { Status: FundingRowStatus.Confirmed, Row.IntentId: null })
            .Select(one => one.Row.Key).ToHashSet();
        counted.AddRange(InvestorClaim.Of(account, asOf).Where(claim => claim.IntentId == intent.Value)
            .SelectMany(claim => claim.Entries).Where(row => unnamed.Contains(row.Key)));
        var lines = loans is null
            ? RepaymentPlan.Of(account, asOf).Lines
            : RepaymentPlan.AtBookValue(account, asOf, loans).Lines
                .Concat(CostDebt.PlanOf(account, asOf, loans).Lines.Where(line => line.CostDebt is not null));
        var isOwed = lines.Any(line => line.IntentId == intent.Value && line.Expected.IsPositive);
        var funded = Sum(FundingDirection.Incoming, FundingKind.Principal);
        return new IntentCapital(account.Version, funded, Sum(FundingDirection.Outgoing, FundingKind.Principal), Sum(FundingDirection.Outgoing, FundingKind.Yield), funded.IsPositive && !isOwed);

        Money Sum(FundingDirection direction, FundingKind kind) =>
            counted.Where(row => row.PaymentType == direction && row.Kind == kind).Aggregate(Money.Zero(account.Currency), (sum, row) => sum + row.Amount);
    }
}
