using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Tenancy.BusinessDayCommands;
using static Growr.Actors.Tenancy.BusinessDayEvents;

namespace Growr.Actors.Tenancy;

/// <summary>The business date of one tenant. It only moves forward, a day at a time; whoever ages loans follows its events.</summary>
public sealed record BusinessDay(EntityId Id, DateOnly? On) : IAggregate<BusinessDay, IBusinessDayCommand, IBusinessDayEvent>
{
    public const int CatchUpDaysMax = 366;

    /// <summary>How far an admin has moved the date; days up to there may still be open. Null where the calendar moves
    /// it.</summary>
    public DateOnly? MovesTo { get; init; }

    /// <summary>The first day of the last closed month whose hash is recorded.</summary>
    public DateOnly? RecordedMonth { get; init; }

    /// <summary>When each day ended that an admin has moved the date over: these have no length of their own.</summary>
    private ImmutableList<DayEnd>? Ends { get; init; }

    public static EntityId IdOf(TenantId tenant) => EntityId.Of(tenant, EntityKinds.Days, "calendar");

    public static BusinessDay Empty(EntityId id) => new(id, null);

    public Decision<IBusinessDayEvent> Decide(IBusinessDayCommand command, EventMeta meta) => command switch
    {
        OpenDays open when On is null => Accept<IBusinessDayEvent>(new DaysOpened(meta, open.On)),
        OpenDays open when On == open.On => AlreadyDone<IBusinessDayEvent>(),
        OpenDays =>
            Refuse(Codes.IllegalState, $"The business date is {On:yyyy-MM-dd} and moves on only when a day is closed."),
        _ when On is null => Refuse(Codes.NotFound, "The organization's first business day has not been opened yet."),
        MoveDays move => Move(move, On.Value, meta),
        RecordMonth month when month.Month <= RecordedMonth => AlreadyDone<IBusinessDayEvent>(),
        RecordMonth month => Accept<IBusinessDayEvent>(new MonthRecorded(meta, month.Month, month.Hash)),
        CloseDay close when close.On < On => AlreadyDone<IBusinessDayEvent>(),
        CloseDay close when close.On.DayNumber - On.Value.DayNumber >= CatchUpDaysMax =>
            Refuse(Codes.Validation, $"{close.On:yyyy-MM-dd} is too far from the business date, {On:yyyy-MM-dd}. "
                + $"Close at most {CatchUpDaysMax} days at once."),
        CloseDay close => Accept<IBusinessDayEvent>(
            [.. Days(On.Value, close.On).Select(day => Closed(day, meta))]),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public BusinessDay Apply(IBusinessDayEvent @event) => @event switch
    {
        DaysOpened opened => this with { On = opened.On },
        DayClosed closed => this with
        {
            On = closed.On.AddDays(1), Ends = Ends?.Add(new DayEnd(closed.On, closed.Meta.At)),
        },
        MonthRecorded recorded => this with { RecordedMonth = recorded.Month },
        DaysMoved moved => this with { MovesTo = moved.To, Ends = Ends ?? [] },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    public IWire Answer(IEntityQuery query) => query switch
    {
        BusinessDayQueries.GetBusinessDay => On is { } on
            ? new BusinessDayView(on) { MovesTo = MovesTo, Ends = Ends, RecordedMonth = RecordedMonth }
            : new Replies.Absent(Id),
        _ => new Replies.NotUnderstood(Id, query.GetType().Name),
    };

    /// <summary>Two who move the date at once get the later day; who wants an earlier one is told so.</summary>
    private Decision<IBusinessDayEvent> Move(MoveDays move, DateOnly on, EventMeta meta)
    {
        var (reached, last) = (MovesTo > on ? MovesTo.Value : on, on.AddDays(CatchUpDaysMax));
        if (move.To == reached) return AlreadyDone<IBusinessDayEvent>();
        if (move.To < reached)
            return Wrong($"{move.To:yyyy-MM-dd} is over: the business date is {reached:yyyy-MM-dd} and only moves "
                + $"forward. Name a later day, such as {reached.AddDays(1):yyyy-MM-dd}.");
        return move.To <= last ? Accept<IBusinessDayEvent>(new DaysMoved(meta, move.To))
            : Wrong($"{move.To:yyyy-MM-dd} is too far from the business date, {on:yyyy-MM-dd}: "
                + $"at most {CatchUpDaysMax} days at once. Move to {last:yyyy-MM-dd} first, and go on from there.");

        static Refusal Wrong(Phrase message) => Refusal.Invalid("to", message);
    }

    private static DayClosed Closed(DateOnly day, EventMeta meta) =>
        new(meta, day) { WithBands = true, WithRisk = true, OmitsEnded = true, OmitsCredit = true };

    private static IEnumerable<DateOnly> Days(DateOnly first, DateOnly last)
    {
        for (var day = first; day <= last; day = day.AddDays(1)) yield return day;
    }
}
