using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// The table of an agreement is for one day of payout. On another, its interest may change only a little.
/// </summary>
internal static class SignedTable
{
    /// <summary>
    /// The interest of the table, if a payout on a day would cost more than a little above it: a twentieth of it, or
    /// the interest of three days, by which months differ.
    /// </summary>
    public static Money? InterestIfExceeded(Loan loan, DateOnly on)
    {
        var (contract, tableOn) = (loan.Contract!, loan.PlannedOn ?? loan.Application!.On);
        if (on == tableOn)
            return null;
        var signed = InterestOn(tableOn);
        var rise = (InterestOn(on) - signed).Exact();
        var ofDays = contract.Principal.Exact() * contract.Terms.InterestRate.Fraction * new Rational(3, 360);
        return rise > signed.Exact() / 20 && rise > ofDays + contract.Terms.CurrencyMultiple ? signed : null;

        Money InterestOn(DateOnly day)
        {
            var plan = RepaymentSchedule.Of(contract, day);
            return plan.Total - plan.Fees - contract.Principal;
        }
    }

    /// <summary>The contract of a payout; with a limit, it asks for no more interest than that.</summary>
    public static LoanContract Within(LoanContract contract, Money? limit) =>
        limit is null ? contract : contract with { InterestLimit = limit, HasEarlierRules = false };
}
