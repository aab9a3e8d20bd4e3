using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// The parts of a loan's running principal that guarantors and collateral stand for. Only <see cref="SecuredShares"/>
/// read them: no provision and no share at risk does.
/// </summary>
public sealed record SecuredPrincipal(Money Guaranteed, Money Pledged)
{
    /// <summary>Null unless the loan runs, and something secures it.</summary>
    public static SecuredPrincipal? Of(Loan loan)
    {
        if (loan is not { Application.Security: not null, Account: { IsStopped: false, IsRepaid: false } account })
            return null;
        var principal = account.PrincipalOn(account.AsOf);
        var guaranteed = loan.Guarantees
            .Where(given => given is { Status: GuaranteeStatus.Running, IsLate: false, IsOnPaper: false })
            .Aggregate(account.Zero, (sum, given) => sum + Money.Min(
                Liability.Part(principal, given.AmountIn(loan), given.Base!.Value),
                Money.Max(account.Zero, given.AmountIn(loan) - given.PaidIn(loan))));
        var secured = new SecuredPrincipal(
            Money.Min(principal, guaranteed), Money.Min(principal, Collateral.CoverOf(loan)));
        return (secured.Guaranteed + secured.Pledged).IsPositive ? secured : null;
    }
}
