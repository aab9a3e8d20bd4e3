using System.Data.Common;
using Growr.Actors.Accounting;
using Growr.Actors.Common.Checkpoints;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Accounting;

/// <summary>
/// The stored counts of an organization's present month, and of the month that it closes next. Each has the
/// <see cref="EndedLoans"/>, and the other sums of its report. Every reader gets its own copy.
/// </summary>
internal sealed class MonthCheckpoints(GrowrNode node, ILogger<MonthCheckpoints> log)
{
    private CheckpointStore? Checkpoints => CheckpointStore.In(node.Actors);

    /// <summary>The latest one that serves a period from a day on; null if there is none.</summary>
    public MonthCheckpoint? Find(TenantId tenant, DateOnly from)
    {
        foreach (var name in Names)
            if (Checkpoints?.Find(OwnerOf(tenant, name)) is { } found
                && found.Read(EndedPart, typeof(EndedLoans)) is EndedLoans ended && ended.Before <= from)
                return new(ended, type => found.Read(SumsPart, type));
        return null;
    }

    /// <summary>Stores the count of a period, if that is one of the two months.</summary>
    public void Keep(PastLoans loans, DateOnly until, EndedLoans ended, object sums)
    {
        if (NameOf(loans.Calendar, ended.Before, until) is { } name)
            Store(OwnerOf(loans.Tenant, name), ended.Offset, new() { [EndedPart] = ended, [SumsPart] = sums });
    }

    public void Discard(TenantId tenant)
    {
        foreach (var name in Names)
            Store(OwnerOf(tenant, name), offset: 0, []);
    }

    private void Store(EntityId owner, long offset, Dictionary<string, object> parts)
    {
        try
        {
            if (Checkpoints is { } store)
                store.Begin(owner).Store(JournalMark.At(store.Database.Journal, offset), parts);
        }
        catch (Exception fault) when (fault is DbException or CheckpointException)
        {
            log.LogWarning(fault, "The checkpoint {Owner} was not stored", owner);
        }
    }

    private static string? NameOf(BookingCalendar calendar, DateOnly from, DateOnly until)
    {
        var present = calendar.Today.AddDays(1 - calendar.Today.Day);
        if (from == present)
            return until == calendar.Today ? Present : null;
        var toClose = calendar.Closings.IsEmpty ? present.AddMonths(-1) : calendar.FirstOpenOn;
        return from == toClose && until == BookingCalendar.EndOfMonth(from) ? ToClose : null;
    }

    private static EntityId OwnerOf(TenantId tenant, string name) => new(tenant, "months", name);

    private const string Present = "present", ToClose = "to-close", SumsPart = "sums";
    private static readonly string[] Names = [Present, ToClose];

    // Another release may post the same events differently in open months.
    private static readonly string EndedPart = $"ended {Releases.Present}";
}

/// <param name="Ended">As they were stored.</param>
/// <param name="ReadSums">Gives null if the type has changed.</param>
internal sealed record MonthCheckpoint(EndedLoans Ended, Func<Type, object?> ReadSums);
