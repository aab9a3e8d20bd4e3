using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>The arithmetic between the guarantors of one loan: what each can be asked for, and gets back.</summary>
public static class Liability
{
    /// <summary>
    /// Each guarantor's part of a debt, in whole coins. Their payments are added back first, so that what one has paid
    /// does not lower the part of another.
    /// </summary>
    public static ImmutableArray<Money> PartsOf(Money debt, IReadOnlyList<Stake> stakes)
    {
        var none = Money.Zero(debt.Currency);
        var whole = stakes.Aggregate(debt, (sum, stake) => sum + stake.Paid);
        var parts = stakes.Select(stake =>
            Money.Min(stake.Amount, Part(whole, stake.Amount, stake.Base)) - stake.Paid - (stake.PaidBefore ?? none));
        return
        [
            .. Within(debt, [.. parts.Select(part => Money.Max(none, part))])
                .Select(part => part.Exact().RoundTo(debt.Currency, RoundingMode.Down, CashUnit.Of(debt.Currency))),
        ];
    }

    /// <summary>
    /// Whose the credit of a loan is. What a guarantor has overpaid is hers alone, and the rest is shared by what they
    /// have paid. Earlier refunds are added back first, so that it does not matter who collects first.
    /// </summary>
    public static ImmutableArray<Money> RefundsOf(Money credit, IReadOnlyList<Recourse> claims)
    {
        var none = Money.Zero(credit.Currency);
        var lent = claims.Aggregate(none, (sum, claim) => sum + claim.Paid - claim.Overpaid);
        var shared = claims.Aggregate(
            credit, (sum, claim) => sum + Money.Min(claim.Refunded, claim.Paid) - claim.Overpaid);
        shared = Money.Min(lent, Money.Max(none, shared));
        var refunds = claims.Select(claim =>
            claim.Overpaid + Part(shared, claim.Paid - claim.Overpaid, lent) - claim.Refunded);
        return Within(credit, [.. refunds.Select(refund => Money.Max(none, refund))]);
    }

    private static ImmutableArray<Money> Within(Money most, ImmutableArray<Money> parts)
    {
        var sum = parts.Aggregate(Money.Zero(most.Currency), (total, part) => total + part);
        return sum <= most ? parts : [.. parts.Select(part => Part(most, part, sum))];
    }

    internal static Money Part(Money whole, Money share, Money all) => share.IsZero
        ? share
        : (whole.Exact() * share.Exact() / all.Exact()).RoundTo(whole.Currency, RoundingMode.Down);
}

/// <param name="Amount">The most that a guarantor pays in all; zero once she is free.</param>
/// <param name="Base">Her share is her amount divided by this.</param>
/// <param name="Paid">Her payments, whatever she has got back.</param>
/// <param name="PaidBefore">The payments of those whom she has replaced.</param>
public readonly record struct Stake(Money Amount, Money Base, Money Paid, Money? PaidBefore = null);

/// <param name="Paid">A guarantor's payments, without what she has forgiven.</param>
/// <param name="Overpaid">The part of them that the loan did not need.</param>
/// <param name="Refunded">What she has got back.</param>
public readonly record struct Recourse(Money Paid, Money Overpaid, Money Refunded)
{
    public Money Open => Paid - Money.Min(Paid, Refunded);
}
