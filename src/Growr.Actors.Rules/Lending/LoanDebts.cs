using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>What a loan asks of money that comes on one day.</summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Due">Oldest first.</param>
/// <param name="Payoff">The most that it takes. Before its last due date, that can be less than what is due.</param>
public sealed record LoanDebts(LoanKey Key, ImmutableArray<(DateOnly Since, Money Amount)> Due, Money Payoff)
{
    public Money AllDue => Due.Aggregate(Money.Zero(Payoff.Currency), (sum, debt) => sum + debt.Amount);

    /// <param name="loan">A loan in any status.</param>
    /// <param name="day">The value date of the money. Later payments and late charges are left out.</param>
    /// <param name="dueBy">Instalments until this day count as due.</param>
    /// <param name="except">A payment that is left out, because it is a part of the same money.</param>
    /// <returns>Null if the loan had not begun on that day, or is repaid.</returns>
    public static LoanDebts? Of(Loan loan, DateOnly day, DateOnly dueBy, PaymentKey? except = null)
    {
        if (loan.Account is not { } account || account.BeganOn > day || loan.Status == LoanStatus.Cancelled)
            return null;
        if (except is { } payment)
            account = account.Reverse(payment);
        if (account.IsRepaid)
            return null;
        var then = account.AsItWasOn(day).AdvanceTo(day);
        var due = then.Instalments.Where(one => one.PayBy <= dueBy).Select(one => (one.PayBy, one.Outstanding))
            .Append((dueBy, LoanViews.DueBesideInstalments(then, dueBy)));
        var payoff = Money.Min(then.PayoffOn(day), account.PayoffOn(account.AsOf > day ? account.AsOf : day));
        return new(loan.Key, [.. due.Where(debt => debt.Item2.IsPositive)], payoff);
    }
}
