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
        // Without the odd cents of a lower offer, because books have these figures.
        var guaranteed = loan.Guarantees
            .Where(given => given is { Status: GuaranteeStatus.Running, IsLate: false, IsOnPaper: false })
            .Select(given => (Given: given, Amount: given.ShrunkTo(loan.Contract!.Amount, RoundingMode.Down)))
            .Aggregate(account.Zero, (sum, one) => sum + Money.Min(
                Liability.Part(principal, one.Amount, one.Given.Base!.Value),
                Money.Max(account.Zero, one.Amount - one.Given.PaidIn(loan))));
        var secured = new SecuredPrincipal(
            Money.Min(principal, guaranteed), Money.Min(principal, Collateral.CoverOf(loan)));
        return (secured.Guaranteed + secured.Pledged).IsPositive ? secured : null;
    }
}
