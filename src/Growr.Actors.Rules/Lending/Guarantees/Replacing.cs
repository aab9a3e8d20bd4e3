using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;

namespace Growr.Actors.Lending;

/// <summary>
/// After the payout, a new guarantor can take the place of another. If admins have proposed her, her signature releases
/// that one. Otherwise she waits for the release.
/// </summary>
internal static class Replacing
{
    public static Refusal? Fault(Loan loan, Guarantee earlier) =>
        earlier is not { Status: GuaranteeStatus.Running or GuaranteeStatus.Released, Base: not null }
        || loan.Guarantees.Exists(other =>
            other.Named.Replaces == earlier.Number && other.Status != GuaranteeStatus.Withdrawn)
            ? Refuse(Codes.IllegalState, "Only a running or released guarantee can be replaced, and only once.")
            : Joining.LoanFault(loan.Status);

    public static bool IsReplaced(Loan loan, Guarantee earlier) =>
        loan.Guarantees.Exists(other => other.Named.Replaces == earlier.Number && other.Base is not null);

    /// <summary>What was paid in her place before her. That share is not asked for again.</summary>
    public static Money PaidBefore(Loan loan, Guarantee guarantee) =>
        Guaranteeing.Find(loan, guarantee.Named.Replaces) is { } earlier
            ? earlier.StakeIn(loan) + PaidBefore(loan, earlier)
            : loan.Account!.Zero;
}
