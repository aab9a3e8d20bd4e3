using System.Collections.Concurrent;
using System.Collections.Immutable;
using Growr.Actors.Accounting;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Features.Accounting;

namespace Growr.Features.Funding;

/// <summary>
/// Reads a project's <see cref="SharingDays"/> from the journal, on any member of a cluster. It keeps them in memory,
/// and then replays only the loans that have changed.
/// </summary>
/// <remarks>LIMIT: a start, a closing and a new day of junior capital replay all loans of the project.</remarks>
internal sealed class SharingHistory(GrowrNode node, Months months)
{
    private readonly ConcurrentDictionary<(TenantId, ProjectKey), Reading> _kept = [];

    /// <returns>Null unless the project shares by time.</returns>
    public async Task<ImmutableArray<PastSums>?> OfAsync(
        TenantId tenant, FundingView account, ProjectCapital loans, DateOnly today)
    {
        if (SharingDays.Of(account) is not { } shared)
            return null;
        var (project, closings) = (account.ProjectKey, await months.PeriodsAsync(tenant));
        var closed = closings is [.., var last] ? (last.Until, last.Offset) : default;
        var kept = _kept.GetValueOrDefault((tenant, project));
        if (kept is null || kept.Closed != closed || !kept.Shared.Days.SequenceEqual(shared.Days))
            kept = null;
        var (changed, offset) = kept is null
            ? (loans.Keys.Select(key => LendingGateway.IdOf(tenant, key)).ToHashSet(), loans.Offset)
            : LoanReplay.ChangedAfter(node.Journal, tenant, kept.Offset);
        shared = kept?.Shared ?? shared;
        if (changed.Count > 0)
        {
            var calendar = new BookingCalendar(
                PastLoans.DaysUntil(offset, node.Journal, tenant, today), closings, await months.TableAsync(tenant));
            foreach (var life in changed.Chunk(PastLoans.LoansPerRead)
                .SelectMany(some => node.Journal.ReadOf(some, offset).GroupBy(one => one.Entity)))
            {
                var events = life.Select(one => (one.Offset, Event: (ILoanEvent)one.Event)).ToList();
                if (Loan.Empty(life.Key).Apply(events[0].Event).Application?.ProjectKey != project)
                    continue;
                var before = BookedEvent.Of(events.Where(one => one.Offset <= kept?.Offset), calendar);
                shared = shared.Plus(life.Key, before, calendar, sign: -1)
                    .Plus(life.Key, BookedEvent.Of(events, calendar), calendar);
            }
        }
        _kept[(tenant, project)] = new(shared, offset, closed);
        return shared.Sums;
    }

    private sealed record Reading(SharingDays Shared, long Offset, (DateOnly Until, long Offset) Closed);
}
