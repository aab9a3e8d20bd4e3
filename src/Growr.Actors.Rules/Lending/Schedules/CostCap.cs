using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// The cap on interest and penalties protects late borrowers. It must leave room for the interest of a borrower who
/// pays on time, so a loan whose schedule it would cut is refused. Only loans that were agreed are ever cut.
/// </summary>
public static class CostCap
{
    public static bool Allows(LoanContract loan, DateOnly on) => Needed(loan, on) is null;

    /// <summary>The lowest cap, in whole percent, that fits a loan paid out on a day; null if its own fits.</summary>
    public static RateE4? Needed(LoanContract loan, DateOnly on)
    {
        try
        {
            var interest = RepaymentSchedule.UncappedInterest(loan, on);
            if (!interest.IsPositive || interest.Exact() <= loan.Amount.Exact() * loan.Terms.TotalCostCap.Fraction)
                return null;
            var percent = (interest.Exact() * 100 / loan.Amount.Exact()).Round(RoundingMode.Up);
            return new((long)(percent * RateE4.FromPercent(1).Value));
        }
        catch (OverflowException)
        {
            // Interest that is too large to be calculated is above every cap.
            return new(long.MaxValue);
        }
    }

    /// <summary>Why a loan cannot be quoted; null if it can.</summary>
    public static Refusal? FaultOf(LoanContract loan, DateOnly on) => Needed(loan, on) is { } needed
        ? new(Codes.LimitExceeded, $"The interest of this loan is above the project's limit of "
            + $"{loan.Terms.TotalCostCap} % of the amount, and would need one of {needed} %. Choose fewer instalments.")
        {
            Field = "duration",
        }
        : null;

    /// <summary>Why the agreement or the new plan that waits cannot be signed today; null if the cap does not cut it.
    /// </summary>
    public static Refusal? SigningFault(Loan loan, DateOnly today)
    {
        var cutsLoan = loan is { Status: LoanStatus.Approved, Signature: null, ApprovedOn: { } approvedOn }
            && !Allows(loan.Contract!, approvedOn);
        var cutsPlan = loan is { Offer.Plan: var plan, Account: { } account } && today >= account.AsOf
            && Replanning.CostFault(account, plan, today) is not null;
        return cutsLoan || cutsPlan
            ? new(Codes.LimitExceeded, "This agreement has more interest than the loan's limit allows, so it cannot "
                + "be signed. Ask the lender for a new offer.")
            : null;
    }
}
