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
/// <remarks>LIMIT: without a month's checkpoint that has the project's investors, a start, a closing and a new day of
/// junior capital replay all loans of the project.</remarks>
internal sealed class SharingHistory(GrowrNode node, Months months, MonthCheckpoints checkpoints)
{
    private readonly ConcurrentDictionary<(TenantId, ProjectKey), Reading> _kept = [];

    public void Forget(TenantId tenant)
    {
        foreach (var key in _kept.Keys.Where(one => one.Item1 == tenant)) _kept.TryRemove(key, out _);
    }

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
            shared = (kept is null ? Resume(tenant, shared, project, changed, offset, calendar) : null)
                ?? Replay(shared, project, changed, (kept?.Offset, offset), calendar);
        }
        _kept[(tenant, project)] = new(shared, offset, closed);
        return shared.Sums;
    }

    /// <summary>A project's account and loans at the end of a past day. It replays all its loans.</summary>
    public async Task<(FundingView Account, LoanSums Loans)> AtEndOfAsync(
        TenantId tenant, FundingView account, DateOnly day)
    {
        var (loans, today) =
            (await ProjectCapital.OfAsync(node, tenant, account.ProjectKey), await node.TodayAsync(tenant));
        var shared = SharingDays.Of(account)?.Days.Where(one => one <= day).ToList() ?? [];
        var days = shared.Append(day).Distinct().ToList();
        var past = Replay(new(account.Currency, days, new LoanFunds[days.Count]), account.ProjectKey,
            loans.Keys.Select(key => LendingGateway.IdOf(tenant, key)), (null, loans.Offset),
            new(PastLoans.DaysUntil(loans.Offset, node.Journal, tenant, today), await months.PeriodsAsync(tenant),
                await months.TableAsync(tenant))).Sums;
        var (then, sums) = past[^1].Rewind(account);
        return (then, sums with { Past = shared is [] ? null : past });
    }

    /// <summary>Takes the ended loans from a checkpoint, and replays the others; null if none fits.</summary>
    private SharingDays? Resume(
        TenantId tenant, SharingDays empty, ProjectKey project, HashSet<EntityId> loans, long offset,
        BookingCalendar calendar)
    {
        if (checkpoints.Find(tenant, calendar.Today)?.Ended is not { } ended
            || ended.ValidUntil(calendar, offset) is not { } valid
            || ended.FundsOn(project, empty.Days) is not { } funds)
            return null;
        var active = loans.Where(loan => ended.ActiveKeys.Contains(new(loan.Key))).ToList();
        var reopened = LoanReplay.ChangedAfter(node.Journal, tenant, valid).Loans.Intersect(loans).Except(active)
            .ToList();
        var was = Replay(empty, project, reopened, (null, ended.Offset), calendar with { Closings = ended.Closings });
        var unchanged = empty with { Funds = [.. funds.Zip(was.Funds, (all, part) => all.Plus(part, sign: -1))] };
        return Replay(unchanged, project, active.Concat(reopened), (null, offset), calendar);
    }

    private SharingDays Replay(
        SharingDays shared, ProjectKey project, IEnumerable<EntityId> changed, (long? Known, long Until) offsets,
        BookingCalendar calendar)
    {
        foreach (var life in changed.Chunk(PastLoans.LoansPerRead)
            .SelectMany(some => node.Journal.ReadOf(some, offsets.Until).GroupBy(one => one.Entity)))
        {
            var events = life.Select(one => (one.Offset, Event: (ILoanEvent)one.Event)).ToList();
            if (Loan.Empty(life.Key).Apply(events[0].Event).Application?.ProjectKey != project)
                continue;
            var before = BookedEvent.Of(events.Where(one => one.Offset <= offsets.Known), calendar);
            shared = shared.Plus(life.Key, before, calendar, sign: -1)
                .Plus(life.Key, BookedEvent.Of(events, calendar), calendar);
        }
        return shared;
    }

    private sealed record Reading(SharingDays Shared, long Offset, (DateOnly Until, long Offset) Closed);
}
