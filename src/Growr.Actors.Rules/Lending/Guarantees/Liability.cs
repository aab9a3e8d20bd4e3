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
        var coin = CashUnit.Of(debt.Currency);
        var shares = stakes.Select(stake => stake.Amount.IsZero
            ? Rational.Zero
            : Money.Min(whole, stake.Base).Exact() * stake.Amount.Exact() / stake.Base.Exact());
        var parts = Rounded(whole, [.. shares.Zip(stakes.Select(stake => stake.Amount))], coin)
            .Zip(stakes, (share, stake) => share - stake.Paid - (stake.PaidBefore ?? none));
        return Within(debt, [.. parts.Select(part => Money.Max(none, part))], coin);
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
        var refunds = Divided(shared, [.. claims.Select(claim => claim.Paid - claim.Overpaid)], coin: 1)
            .Zip(claims, (part, claim) => claim.Overpaid + part - claim.Refunded);
        return Within(credit, [.. refunds.Select(refund => Money.Max(none, refund))], coin: 1);
    }

    /// <summary>Amounts that have shrunk in proportion, rounded so that they add up to their whole.</summary>
    internal static Money[] Shrunken((Rational Exact, Money Most)[] shares) =>
        Rounded(SumOf(shares).RoundTo(shares[0].Most.Currency, RoundingMode.Down), shares, coin: 1);

    private static ImmutableArray<Money> Within(Money most, ImmutableArray<Money> parts, long coin) =>
        parts.Aggregate(most, (left, part) => left - part).MinorUnits >= 0 ? parts : Divided(most, parts, coin);

    private static ImmutableArray<Money> Divided(Money whole, ImmutableArray<Money> weights, long coin)
    {
        var all = weights.Aggregate(Money.Zero(whole.Currency), (sum, weight) => sum + weight);
        var shares = weights.Select(weight => (whole.Exact() * weight.Exact() / all.Exact(), weight));
        return all.IsZero ? weights : [.. Rounded(whole, [.. shares], coin)];
    }

    /// <summary>Rounds down. If the shares reach the whole, those that lose most by it get the odd coins.</summary>
    private static Money[] Rounded(Money whole, (Rational Exact, Money Most)[] shares, long coin)
    {
        var parts = Array.ConvertAll(shares, share => share.Exact.RoundTo(whole.Currency, RoundingMode.Down, coin));
        if (SumOf(shares) < whole.Exact())
            return parts;
        var odd = parts.Aggregate(whole, (left, part) => left - part);
        var order = Enumerable.Range(0, parts.Length).OrderBy(at => parts[at].Exact() - shares[at].Exact).ToList();
        foreach (var at in order)
        {
            var more = Money.Min(Money.Min(odd, new(coin, whole.Currency)), shares[at].Most - parts[at]);
            parts[at] += more;
            odd -= more;
        }
        return parts;
    }

    private static Rational SumOf((Rational Exact, Money Most)[] shares) =>
        shares.Aggregate(Rational.Zero, (sum, share) => sum + share.Exact);

    internal static Money Part(Money whole, Money share, Money all) => share.IsZero
        ? share
        : (whole.Exact() * share.Exact() / all.Exact()).RoundTo(whole.Currency, RoundingMode.Down);
}

/// <param name="Amount">The most that a guarantor pays in all; zero once she is free.</param>
/// <param name="Base">Her share is her amount divided by this.</param>
/// <param name="Paid">Her payments, whatever she has got back.</param>
/// <param name="PaidBefore">What counts as paid in her place before she came.</param>
public readonly record struct Stake(Money Amount, Money Base, Money Paid, Money? PaidBefore = null);

/// <param name="Paid">A guarantor's payments, without what she has forgiven.</param>
/// <param name="Overpaid">The part of them that the loan did not need.</param>
/// <param name="Refunded">What she has got back.</param>
public readonly record struct Recourse(Money Paid, Money Overpaid, Money Refunded)
{
    public Money Open => Paid - Money.Min(Paid, Refunded);
}
