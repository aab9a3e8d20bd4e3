using System.Collections.Immutable;

namespace Growr.Actors.Accounting;

/// <summary>
/// Gives what was stored its day in the accounts. It goes by offsets of the journal, so no clock or time zone can move
/// an entry into a month that was closed before it.
/// </summary>
/// <param name="Days">Each business date with the offset at which it began, in order; at least one.</param>
/// <param name="Closings">In order.</param>
/// <param name="Table">For the days that are open.</param>
public sealed record BookingCalendar(
    ImmutableArray<(long Offset, DateOnly On)> Days, ImmutableArray<ClosedPeriod> Closings, ProvisionTable Table)
{
    public DateOnly Today => Days[^1].On;

    public DateOnly FirstOpenOn => Closings.IsEmpty ? DateOnly.MinValue : Closings[^1].Until.AddDays(1);

    /// <summary>Release 1.2.0 closed the days before this one, so they are posted and valued by its rules.</summary>
    public DateOnly PresentRulesFrom =>
        Closings.LastOrDefault(closing => closing.HasEarlierRules)?.Until.AddDays(1) ?? DateOnly.MinValue;

    /// <summary>
    /// A release before 2.0.0 closed the days before this one. Their files show corrected mistakes, and no guarantors.
    /// </summary>
    public DateOnly PresentJournalFrom =>
        Closings.LastOrDefault(closing => closing.HasEarlierJournal)?.Until.AddDays(1) ?? DateOnly.MinValue;

    public static DateOnly EndOfMonth(DateOnly day) =>
        new(day.Year, day.Month, DateTime.DaysInMonth(day.Year, day.Month));

    /// <summary>The business date on which an event was stored. Only days that are over can be closed.</summary>
    public DateOnly EnteredOn(long offset) =>
        Days[Math.Max(0, ~Days.BinarySearch((offset, DateOnly.MaxValue)) - 1)].On;

    /// <summary>The value date, unless that was closed when the event came: then <see cref="LateOn"/>.</summary>
    public DateOnly BookedOn(DateOnly valueDate, long offset) =>
        WasClosed(valueDate, offset) ? LateOn(offset) : valueDate;

    /// <summary>
    /// The day of an entry for a closed day. It stays in the first open month, which may have the reversal that it
    /// corrects. Months that a release before 1.4.0 has closed took no entry of a later month.
    /// </summary>
    public DateOnly LateOn(long offset)
    {
        var enteredOn = EnteredOn(offset);
        var closed = Closings.LastOrDefault(closing => closing.Offset < offset || !closing.RetainsEarnings);
        var lastOn = closed is null ? enteredOn : EndOfMonth(closed.Until.AddDays(1));
        return enteredOn < lastOn ? enteredOn : lastOn;
    }

    public bool WasClosed(DateOnly day, long offset) => ClosingOf(day)?.Offset < offset;

    public ProvisionTable TableOn(DateOnly day) => ClosingOf(day)?.Table ?? Table;

    /// <summary>The last day whose results are retained earnings in a period that begins on a day.</summary>
    /// <returns>Null if the period begins in a month that was closed without them, or before all business.</returns>
    public DateOnly? RetainedUntil(DateOnly from) =>
        from.Year > 1 && ClosingOf(from) is not { RetainsEarnings: false } ? new(from.Year - 1, 12, 31) : null;

    /// <summary>The offset up to which events are posted and valued as they were with other closings.</summary>
    /// <returns>Null if provisions or the rules of a release differ, which can change any loan.</returns>
    public long? AgreesUntil(ImmutableArray<ClosedPeriod> closings, ProvisionTable table)
    {
        var shared = Closings.Zip(closings, (own, other) => own.IsSameAs(other)).TakeWhile(isSame => isSame).Count();
        ClosedPeriod[] differing = [.. Closings[shared..], .. closings[shared..]];
        var isValuedAlike = Table.IsSameAs(table)
            && differing.All(closing =>
                closing is { RetainsEarnings: true, HasEarlierJournal: false } && closing.Table.IsSameAs(table));
        return isValuedAlike ? differing.Select(closing => closing.Offset).Append(long.MaxValue).Min() : null;
    }

    /// <returns>Null for a day that is open.</returns>
    public ClosedPeriod? ClosingOf(DateOnly day) => Closings.FirstOrDefault(closing => day <= closing.Until);
}

/// <summary>The days up to the end of a month, since the closing before it.</summary>
/// <param name="Until">The last day.</param>
/// <param name="Offset">The last event that counts for them.</param>
/// <param name="FundingBlocks">How long the book of capital was then.</param>
/// <param name="Table">As it was then.</param>
public sealed record ClosedPeriod(DateOnly Until, long Offset, long FundingBlocks, ProvisionTable Table)
{
    /// <summary>True if release 1.2.0 has fixed its figures.</summary>
    public bool HasEarlierRules { get; init; }

    /// <summary>False if a release before 1.4.0 has fixed its figures.</summary>
    public bool RetainsEarnings { get; init; }

    /// <summary>True if a release before 2.0.0 has fixed its figures.</summary>
    public bool HasEarlierJournal { get; init; }

    internal bool IsSameAs(ClosedPeriod other) => Table.IsSameAs(other.Table) && this == other with { Table = Table };
}
