using System.Numerics;

namespace Growr.Features.Rails.Balances;

/// <summary>The sums of the transactions that the node has listed for one token.</summary>
/// <param name="In">What has come.</param>
/// <param name="Out">What has left, with fees.</param>
/// <param name="UnderWay">What the wallet may or may not have deducted: open payouts and possible copies.</param>
/// <param name="Rounding">The most that the wallet can have gained because amounts were rounded to satoshis.</param>
internal readonly record struct ListedSums(BigInteger In, BigInteger Out, BigInteger UnderWay, BigInteger Rounding)
{
    /// <summary>The part of <see cref="Out"/> that open Lightning payouts make up.</summary>
    public BigInteger InFlight { get; init; }

    /// <summary>The most that a provider can have taken in fees that it does not report.</summary>
    public BigInteger Fees { get; init; }
}

/// <summary>One balance of one token.</summary>
/// <param name="Balance">In units.</param>
/// <param name="At">When the reading began.</param>
/// <param name="Before">What was listed then.</param>
/// <param name="After">What was listed once the rail had been read again.</param>
/// <param name="ListedLate">What had come before the previous reading, and was listed after it.</param>
internal sealed record BalanceReading(
    BigInteger Balance, DateTimeOffset At, ListedSums Before, ListedSums After, BigInteger ListedLate = default);

/// <summary>
/// The part of a balance that no listed transaction explains. It must stay what it was at the first reading. Money
/// moves while a balance is read, so each reading gives a range, and only ranges that do not overlap show a difference.
/// </summary>
internal sealed record BalanceCheck(BigInteger Least, BigInteger Most, BigInteger Rounding)
{
    /// <summary>Kept apart from <see cref="Surplus"/>, so that a later deposit does not hide a loss.</summary>
    public BigInteger Shortfall { get; init; }

    public BigInteger Surplus { get; init; }

    /// <inheritdoc cref="ListedSums.Fees"/>
    public BigInteger Fees { get; init; }

    /// <summary>True after one reading that differed. A wallet's list may be a moment behind its balance.</summary>
    public bool IsInDoubt { get; init; }

    /// <summary>One reading, with the sums from before it and from after the next poll.</summary>
    public static BalanceCheck Of(BigInteger balance, ListedSums before, ListedSums after)
    {
        var underWay = BigInteger.Max(before.UnderWay, after.UnderWay);
        var newFees = BigInteger.Max(0, after.Fees - before.Fees);
        return new(
            LeastOf(balance, before, after) - underWay - newFees,
            balance - BigInteger.Min(before.In, after.In) + BigInteger.Max(before.Out, after.Out) + underWay,
            after.Rounding)
        {
            Fees = after.Fees,
        };
    }

    public BalanceCheck After(BalanceCheck read)
    {
        var least = Least - BigInteger.Max(0, read.Fees - Fees);
        var most = Most + BigInteger.Max(0, read.Rounding - Rounding);
        var (lost, gained) = (BigInteger.Max(0, least - read.Most), BigInteger.Max(0, read.Least - most));
        if (lost + gained > 0 && !IsInDoubt)
            return this with { IsInDoubt = true };
        // It moves only as far as it must. If the difference is larger, a later reading counts the rest.
        return new(BigInteger.Clamp(least, read.Least, read.Most), BigInteger.Clamp(most, read.Least, read.Most),
            read.Rounding)
        {
            Fees = read.Fees,
            Shortfall = Shortfall + lost,
            Surplus = Surplus + gained,
        };
    }

    /// <summary>Money that was listed only after an earlier balance had shown it takes its surplus back.</summary>
    public BalanceCheck Explained(BigInteger listedLate, BalanceCheck read)
    {
        var found = BigInteger.Clamp(Least - read.Most, 0, listedLate);
        return this with { Least = Least - found, Most = Most - found, Surplus = BigInteger.Max(0, Surplus - found) };
    }

    /// <summary>Whether a balance includes the money of all payouts that were seen on their way.</summary>
    public bool HasPayoutsBack(BigInteger balance, ListedSums before, ListedSums after) =>
        after.InFlight > 0 && before.InFlight == after.InFlight
        && LeastOf(balance, before, after) - Most >= after.InFlight - BigInteger.Min(RoundedSatMax, after.InFlight / 2);

    /// <summary>A new baseline, which keeps the differences that no admin has reviewed.</summary>
    public BalanceCheck From(BalanceCheck read) => read with { Shortfall = Shortfall, Surplus = Surplus };

    private static BigInteger LeastOf(BigInteger balance, ListedSums before, ListedSums after) =>
        balance - BigInteger.Max(before.In, after.In) + BigInteger.Min(before.Out, after.Out);

    // While a payout is open, each transaction widens the range by its rounding.
    private const int RoundedSatMax = 100;
}
