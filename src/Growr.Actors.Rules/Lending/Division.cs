using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>What becomes of the money that a payer sends for one member. Its amounts add up to that money.</summary>
/// <param name="Parts">At most one for each loan, in the order of their keys.</param>
/// <param name="Held">What no loan asks for.</param>
public sealed record Division(ImmutableArray<LoanShare> Parts, Money Held)
{
    /// <summary>
    /// Money that names a loan pays it up to its payoff. The rest pays what is due on all loans, the oldest debt first.
    /// </summary>
    /// <param name="amount">All of the member's money, at least zero.</param>
    /// <param name="loans">The member's loans, in any order.</param>
    /// <param name="named">How much of the money is meant for some of them.</param>
    public static Division Of(Money amount, IEnumerable<LoanDebts> loans, IReadOnlyDictionary<LoanKey, Money> named)
    {
        var none = Money.Zero(amount.Currency);
        var ordered = loans.OrderBy(loan => loan.Key.Value, StringComparer.Ordinal).ToList();
        var paid = ordered.ToDictionary(loan => loan.Key, _ => none);
        var asked = new Dictionary<LoanKey, Money>(paid);
        foreach (var loan in ordered)
            PayUpTo(loan, named.GetValueOrDefault(loan.Key, none));
        foreach (var (loan, debt) in
            from loan in ordered from debt in loan.Due orderby debt.Since select (loan, debt.Amount))
            PayUpTo(loan, asked[loan.Key] += debt);
        var parts = ordered.Select(loan => new LoanShare(loan.Key, paid[loan.Key]));
        return new([.. parts.Where(part => part.Amount.IsPositive)], amount);

        void PayUpTo(LoanDebts loan, Money level)
        {
            var more = Money.Max(none, Money.Min(amount, Money.Min(level, loan.Payoff) - paid[loan.Key]));
            paid[loan.Key] += more;
            amount -= more;
        }
    }
}

/// <summary>What one loan gets of a member's money.</summary>
public sealed record LoanShare(LoanKey LoanKey, Money Amount);
