using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Funding;

/// <summary>What all junior capital of a project had earned when some of it came or went.</summary>
/// <param name="Profit">Since the project began, with the yield that was paid; below zero for a loss.</param>
/// <param name="Lost">Principal that was written off, and that neither recoveries nor deposits covered.</param>
/// <param name="ImportedBack">Principal of imported loans that had come back.</param>
/// <param name="Version">Version of the project's account at that moment.</param>
public sealed record JuniorResult(Money Profit, Money Lost, Money ImportedBack, long Version)
{
    public static JuniorResult Of(FundingView account, LoanSums loans)
    {
        var (none, day) = (Money.Zero(account.Currency), RepaymentPlan.LastDay(account, loans.On));
        var parts = RepaymentPlan.AtBookValue(account, day, loans).Waterfall;
        var claims = InvestorClaim.Of(account, day).FindAll(claim => claim.Tranche == Tranche.Junior);
        var unpaid = claims.Aggregate(
            parts.JuniorPrincipal + parts.JuniorYield - parts.ShortfallSenior, (rest, claim) => rest - claim.Principal);
        if (!RepaymentPlan.ShowsLosses(account, loans))
            unpaid = Money.Max(none, unpaid);
        return new(claims.Aggregate(unpaid, (sum, claim) => sum + claim.YieldPaid), loans.Lost - loans.DepositsUsed,
            account.ImportedBack ?? none, account.Version);
    }

    /// <summary>
    /// Gives a new entry of junior capital its result. A refund that was held keeps that of its order, and an entry
    /// that replaces a wrong one of the same day takes that one's place.
    /// </summary>
    internal static FundingRow Stamp(FundingAccount account, FundingRow row, LoanSums? loans)
    {
        var last = account.Rows.All.FindLast(one => one.Status == FundingRowStatus.Confirmed
            && (one.Row.FundingId, one.Row.IntentId, one.Row.Kind, one.Row.ValueDate)
                == (row.FundingId, row.IntentId, row.Kind, row.ValueDate))?.Row;
        var wrong = last?.Reverts is { } key ? account.Rows.Find(key)!.Row : null;
        var earlier = HeldRefunds.Behind(account, row.Key)
            ?? (wrong?.ValueDate == row.ValueDate && wrong.PaymentType == row.PaymentType ? wrong : null);
        var isJunior = row is { Tranche: Tranche.Junior, Kind: not FundingKind.Donation };
        return row with { JuniorResult = !isJunior ? null : earlier is null ? loans?.Junior : earlier.JuniorResult };
    }
}
