using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

public interface IBusinessDayCommand : IEntityCommand;

/// <summary>Entity: <c>tenant/days/calendar</c>, one per tenant. Schedules and ageing follow it, not the clock.</summary>
public static class BusinessDayCommands
{
    /// <summary>Sets the first business date. ILLEGAL_STATE when another one was set.</summary>
    public sealed record OpenDays(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On) : IBusinessDayCommand;

    /// <summary>
    /// Ends the given day and all open days before it, in order. A day that is closed already changes nothing.
    /// VALIDATION for more than <see cref="BusinessDay.CatchUpDaysMax"/> days at once.
    /// </summary>
    public sealed record CloseDay(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly On) : IBusinessDayCommand;

    /// <summary>
    /// Says up to where the days of a sandbox are to be closed. VALIDATION for a day that is over, or is more than
    /// <see cref="BusinessDay.CatchUpDaysMax"/> days away.
    /// </summary>
    public sealed record MoveDays(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly To)
        : IBusinessDayCommand;

    /// <summary>Records the hash of a closed month. A month that is not after the last one changes nothing.</summary>
    public sealed record RecordMonth(EntityId EntityId, CommandId CommandId, ActorId By, DateOnly Month, string Hash)
        : IBusinessDayCommand;
}

public interface IBusinessDayEvent : IDomainEvent;

public static class BusinessDayEvents
{
    public sealed record DaysOpened(EventMeta Meta, DateOnly On) : IBusinessDayEvent;

    /// <summary>The day is over; the next one is the business date.</summary>
    public sealed record DayClosed(EventMeta Meta, DateOnly On) : IBusinessDayEvent
    {
        /// <summary>Whether the figures of a month that ends have bands for the shares that are kept back.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool WithBands { get; init; }

        /// <summary>
        /// Whether public months have the share at risk and measure their rates against each loan's first plan, and
        /// whether they and the investors' books leave out interest that is still to be capitalised.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool WithRisk { get; init; }

        /// <summary>Whether a project that has ended and is owed nothing publishes only months that differ.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool OmitsEnded { get; init; }

        /// <summary>Whether the public sums of repayments leave out what was paid too much.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool OmitsCredit { get; init; }
    }

    /// <summary>The days before this one are to be closed, whatever the calendar says.</summary>
    public sealed record DaysMoved(EventMeta Meta, DateOnly To) : IBusinessDayEvent;

    /// <summary>The admins have closed the month that begins on this day, with figures that have this hash.</summary>
    public sealed record MonthRecorded(EventMeta Meta, DateOnly Month, string Hash) : IBusinessDayEvent;
}

public static class BusinessDayQueries
{
    /// <summary>Answered with <see cref="BusinessDayView"/> or <see cref="Replies.Absent"/>.</summary>
    public sealed record GetBusinessDay(EntityId EntityId) : IEntityQuery;
}

/// <summary>The tenant's business date.</summary>
public sealed record BusinessDayView(DateOnly On) : IWire
{
    /// <inheritdoc cref="BusinessDay.MovesTo"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? MovesTo { get; init; }

    /// <summary>When each day of a sandbox ended, in order; null where no date was ever moved.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableList<DayEnd>? Ends { get; init; }

    /// <inheritdoc cref="BusinessDay.RecordedMonth"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? RecordedMonth { get; init; }

    /// <summary>What the business date was at an instant, for a sandbox.</summary>
    public DateOnly DayAt(DateTimeOffset at) => Ends is not [var first, ..] ? On
        : Ends.FindLast(end => end.At <= at)?.On.AddDays(1) ?? first.On;

    /// <summary>When a day of a sandbox ended; null for one that has not, or was before its first.</summary>
    public DateTimeOffset? EndOf(DateOnly on) => Ends?.Find(end => end.On == on)?.At;
}

/// <summary>A business day that is over, and when it was closed.</summary>
public sealed record DayEnd(DateOnly On, DateTimeOffset At);
