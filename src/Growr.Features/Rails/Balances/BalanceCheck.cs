using System.Numerics;

namespace Growr.Features.Rails.Balances;

/// <summary>The sums of the transactions that the node has listed for one token.</summary>
/// <param name="In">What has come.</param>
/// <param name="Out">What has left, with fees.</param>
/// <param name="UnderWay">Open payouts, which the wallet may or may not have deducted.</param>
/// <param name="Rounding">The most that the wallet can have gained because amounts were rounded to satoshis.</param>
internal readonly record struct ListedSums(BigInteger In, BigInteger Out, BigInteger UnderWay, BigInteger Rounding);

/// <summary>
/// The part of a balance that no listed transaction explains. It must stay what it was at the first reading. Money
/// moves while a balance is read, so each reading gives a range, and only ranges that do not overlap show a difference.
/// </summary>
internal sealed record BalanceCheck(BigInteger Least, BigInteger Most, BigInteger Rounding)
{
    /// <summary>Kept apart from <see cref="Surplus"/>, so that a later deposit does not hide a loss.</summary>
    public BigInteger Shortfall { get; init; }

    public BigInteger Surplus { get; init; }

    /// <summary>True after one reading that differed. A wallet's list may be a moment behind its balance.</summary>
    public bool IsInDoubt { get; init; }

    /// <summary>One reading, with the sums from before it and from after the next poll.</summary>
    public static BalanceCheck Of(BigInteger balance, ListedSums before, ListedSums after)
    {
        var underWay = BigInteger.Max(before.UnderWay, after.UnderWay);
        return new(
            balance - BigInteger.Max(before.In, after.In) + BigInteger.Min(before.Out, after.Out) - underWay,
            balance - BigInteger.Min(before.In, after.In) + BigInteger.Max(before.Out, after.Out) + underWay,
            after.Rounding);
    }

    public BalanceCheck After(BalanceCheck read)
    {
        var most = Most + BigInteger.Max(0, read.Rounding - Rounding);
        var (lost, gained) = (BigInteger.Max(0, Least - read.Most), BigInteger.Max(0, read.Least - most));
        if (lost + gained > 0 && !IsInDoubt)
            return this with { IsInDoubt = true };
        // It moves only as far as it must. If the difference is larger, a later reading counts the rest.
        return new(BigInteger.Clamp(Least, read.Least, read.Most), BigInteger.Clamp(most, read.Least, read.Most),
            read.Rounding)
        {
            Shortfall = Shortfall + lost,
            Surplus = Surplus + gained,
        };
    }

    /// <summary>A new baseline, which keeps the differences that no admin has reviewed.</summary>
    public BalanceCheck From(BalanceCheck read) => read with { Shortfall = Shortfall, Surplus = Surplus };
}
