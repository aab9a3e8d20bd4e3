using Growr.Actors.Common;

namespace Growr.Node.Lists;

/// <summary>What a sum is about, and what its slot is. The numbers are stored.</summary>
public enum SumKind
{
    /// <summary>All rows; for loans by the month of their payout.</summary>
    All,

    /// <summary>Loans by their next due date, and payments by their value date.</summary>
    ByDay,

    /// <summary>Late loans by their days past due.</summary>
    ByDaysLate,

    /// <summary>What is unpaid of running loans, by due date.</summary>
    Unpaid,

    /// <summary>Instalments, paid or not, by month.</summary>
    DueInMonth,

    /// <summary>Repayments by value date.</summary>
    Paid,

    /// <summary>Repayments by month.</summary>
    PaidInMonth,

    /// <summary>Cash that was taken and given back. The part is the person.</summary>
    Cash,

    /// <summary>Lent, lost, cash-back and shared deposits.</summary>
    Capital,

    /// <summary>Deposits, what went back of them, and the numbers of <see cref="CapitalCheck"/>.</summary>
    Check,

    /// <summary>Interest of days to come that plans list as principal.</summary>
    Unearned,

    /// <summary>What <see cref="ExposureSums"/> keeps, by the day from which it counts.</summary>
    Exposure,

    /// <summary>Principal that was waived, by the month of the payout.</summary>
    Waived,

    /// <summary>What late loans must pay today, with the traits of their loans.</summary>
    Overdue,

    /// <summary>Payouts in slot 0; what the project has collected, less cash-back, in slot 1.</summary>
    Moved,

    /// <summary>The number of loans whose due date a day off would move, by that day.</summary>
    DueDate,

    /// <summary>Tax that was deducted, by the day of the payout.</summary>
    Tax,

    /// <summary>The same for premiums. A refund lowers them from the day after its settlement.</summary>
    Premiums,

    /// <summary>What a project has paid beside its payouts, less premiums that went back, by day.</summary>
    Deducted,

    /// <summary>Running principal that is guaranteed in slot 0, and that is pledged for in slot 1.</summary>
    Secured,
}

/// <summary>Names one sum.</summary>
/// <param name="Kind">What it is about.</param>
/// <param name="Slot">A number, or the number of a day; for a month that of its first day.</param>
/// <param name="Part">Usually the project.</param>
/// <param name="Currency">Code of the amounts' currency.</param>
/// <param name="Traits">What else its rows have in common.</param>
/// <param name="Scope">Empty for the whole organization, or whose rows it counts.</param>
public readonly record struct SumKey(
    SumKind Kind, int Slot, string Part, string Currency, long Traits, string Scope = "");

/// <summary>What one row adds to one sum, in minor units.</summary>
public readonly record struct Share(SumKey Key, params long[] Amounts)
{
    /// <summary>The share in the sum of the organization, and in that of each scope that is not null.</summary>
    public IEnumerable<Share> AlsoFor(params string?[] scopes)
    {
        yield return this;
        foreach (var scope in scopes)
            if (scope is not null)
                yield return this with { Key = Key with { Scope = scope } };
    }
}

/// <summary>Some shares, added up.</summary>
public sealed record RowSum(SumKey Key, int Count, Int128[] Amounts)
{
    public Currency Currency => Currency.Parse(Key.Currency);

    /// <exception cref="OverflowException">It is more than an amount can be.</exception>
    public Money this[int at] => new(checked((long)Amounts[at]), Currency);

    public static RowSum Of(Share share) => new(share.Key, 1, Array.ConvertAll(share.Amounts, one => (Int128)one));
}

/// <summary>Which sums are wanted. They are added up by currency and traits.</summary>
public sealed record SumQuery(
    SumKind Kind, string? Scope = null, string? Part = null, long? From = null, long? Until = null)
{
    public bool IsBySlot { get; init; }

    public bool IsByPart { get; init; }
}

/// <summary>Packs up to seven numbers below 256 into <see cref="SumKey.Traits"/>.</summary>
internal static class Traits
{
    public static long Of(params int[] traits) => traits.Select((trait, at) => (long)trait << (8 * at)).Sum();

    public static int At(long traits, int at) => (int)(traits >> (8 * at) & byte.MaxValue);
}
