using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.GuaranteeEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// After the payout, a new guarantor can only take the place of another. Her guarantee begins when that one is
/// released, and has the same base, so nobody's share rises.
/// </summary>
internal static class Replacing
{
    public static Refusal? Fault(Loan loan, Guarantee earlier) =>
        earlier is not { Status: GuaranteeStatus.Running or GuaranteeStatus.Released, Base: not null }
        || loan.Guarantees.Exists(other =>
            other.Named.Replaces == earlier.Number && other.Status != GuaranteeStatus.Withdrawn)
            ? Refuse(Codes.IllegalState, "Only a running or released guarantee can be replaced, and only once.")
            : LoanFault(loan);

    /// <summary>Nobody takes over arrears that she cannot see.</summary>
    public static Refusal? LoanFault(Loan loan) =>
        loan.Status is LoanStatus.Disbursed or LoanStatus.Defaulted && GuaranteedDebt.Of(loan.Account!).Overdue.IsZero
            ? null
            : Refuse(Codes.IllegalState, "A guarantor can only be replaced while the loan runs and nothing is late.");

    public static IGuaranteeEvent? Next(Loan loan, Guarantee waiting, bool hasNewPlan, EventMeta meta)
    {
        var earlier = Guaranteeing.Find(loan, waiting.Named.Replaces)!;
        if (loan is { Status: LoanStatus.Approved, MisenteredPayout: not null })
            return null;
        if (loan.Account?.Sum(row => row.Outstanding).IsPositive != true)
            return new GuaranteeEnded(meta, loan.Key, waiting.Number, GuaranteeStatus.Withdrawn);
        if (hasNewPlan && waiting.Status != GuaranteeStatus.Asked)
            return new GuarantorAskedAgain(meta, loan.Key, waiting.Number, Proposal: null);
        return waiting.Status == GuaranteeStatus.Signed && earlier.Status == GuaranteeStatus.Released
            ? new GuaranteeBegun(meta, loan.Key, waiting.Number, earlier.Base!.Value)
            : null;
    }

    /// <summary>What was paid in her place before her. That share is not asked for again.</summary>
    public static Money PaidBefore(Loan loan, Guarantee guarantee) =>
        Guaranteeing.Find(loan, guarantee.Named.Replaces) is { } earlier
            ? earlier.StakeIn(loan) + PaidBefore(loan, earlier)
            : loan.Account!.Zero;
}
