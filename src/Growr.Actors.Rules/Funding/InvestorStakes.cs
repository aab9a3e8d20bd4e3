using Growr.Actors.Common;

namespace Growr.Actors.Funding;

/// <summary>What the sharing of missing cash must know of a project that has had investors, as it is today.</summary>
/// <param name="AreOwed">Whether an investor is still owed capital, yield or profit.</param>
/// <param name="OwnLoss">What the organization's own capital has lost other than by missing cash.</param>
public sealed record InvestorStakes(bool AreOwed, Money OwnLoss)
{
    public static bool AreIn(FundingView account) => EntriesOf(account).Any();

    public static InvestorStakes Of(FundingView account, LoanSums loans)
    {
        var day = RepaymentPlan.LastDay(account, loans.On);
        var none = Money.Zero(account.Currency);
        var areOwed = RepaymentPlan.AtBookValue(account, day, loans).Lines
            .Any(line => !OwnIncome.IsOwn(line) && (line.Expected + (line.LostCash ?? none)).IsPositive);
        var withAllCash = RepaymentPlan.AtBookValue(account with { Missing = null }, day, loans);
        return new(areOwed, withAllCash.Lines.Where(OwnIncome.IsOwn)
            .Aggregate(none, (sum, line) => sum + line.Principal - line.PrincipalNow));
    }

    /// <summary>The entries of investors that count.</summary>
    internal static IEnumerable<FundingRow> EntriesOf(FundingView account) =>
        account.Rows.Where(InvestorClaim.Counts).Select(entry => entry.Row)
            .Where(row => row.Kind != FundingKind.Donation && !row.IsOwn());
}
