using System.Collections.Concurrent;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Node.Running;

/// <summary>The business dates of a node's organizations, beside the calendar of where each is.</summary>
public sealed class BusinessDates(EntityGateway entities, TimeProvider clock)
{
    private readonly ConcurrentDictionary<TenantId, TaskCompletionSource> _behind = [];
    private readonly ConcurrentDictionary<TenantId, DateOnly> _reached = [];
    private int _caughtUp;

    /// <summary>The business date by which something new is dated. Waits while days that passed before the node was there are closed.</summary>
    /// <exception cref="AskTimeoutException">They still are; ask again.</exception>
    /// <exception cref="RefusedError">The organization was stopped meanwhile, so they stay open.</exception>
    public async Task<DateOnly?> TodayAsync(TenantId tenant)
    {
        while (!clock.IsInDoubt)
        {
            if (_behind.TryGetValue(tenant, out var closed))
            {
                Hurry(tenant);
                var isClosed = await IsClosedInTimeAsync(closed.Task);
                Guard?.RequireRunning(tenant);
                if (!isClosed)
                    throw new AskTimeoutException("The days that passed meanwhile are being closed.");
            }
            if (await OfAsync(tenant) is var on && Closing?.NoticeMissedDays(tenant, on) != true)
                return on;
        }
        // Only readers get here: the gate refuses changes, and jobs wait.
        return await OfAsync(tenant);
    }

    /// <summary>While other organizations are catching up, this one may only be waiting for its turn.</summary>
    private async Task<bool> IsClosedInTimeAsync(Task closed)
    {
        var before = _caughtUp;
        var endOfQueue = Task.Delay(QueueTime, clock);
        return await Task.WhenAny(closed, Task.Delay(ClosingTime, clock)) == closed
            || (_caughtUp != before && await Task.WhenAny(closed, endOfQueue) == closed);
    }

    internal OrganizationGuard? Guard { private get; init; }

    /// <summary>Hears that somebody waits for an organization's date.</summary>
    internal Action<TenantId> Hurry { private get; set; } = _ => { };

    /// <summary>Null on a node whose days do not close by themselves, such as a demo.</summary>
    internal EndOfDayJob? Closing { get; set; }

    /// <summary>An organization's business date; null before its first one was set.</summary>
    public async Task<DateOnly?> OfAsync(TenantId tenant) => (await FindAsync(tenant))?.On;

    /// <summary>
    /// Whether an organization has a day to close, or has no date yet. A date never goes back, so an idle organization
    /// is asked once a day.
    /// </summary>
    internal async Task<bool> IsDueAsync(Organization organization)
    {
        var today = DayAt(organization);
        if (_reached.GetValueOrDefault(organization.Id) >= today) return false;
        return (_reached[organization.Id] = await OfAsync(organization.Id) ?? default) < today;
    }

    /// <summary>An organization has gone back to a backup, and its date with it.</summary>
    internal void Forget(TenantId tenant)
    {
        _reached.TryRemove(tenant, out _);
        Closing?.ForgetDays(tenant);
    }

    /// <summary>How far the date was behind the calendar at the last look; negative if it is ahead.</summary>
    internal int DaysBehind(Organization organization) =>
        _reached.GetValueOrDefault(organization.Id) is { DayNumber: > 0 } on
            ? DayAt(organization).DayNumber - on.DayNumber
            : 0;

    /// <summary>The date, and where a sandbox's is on its way to.</summary>
    internal Task<BusinessDayView?> FindAsync(TenantId tenant) =>
        entities.Query<BusinessDayView>(new BusinessDayQueries.GetBusinessDay(BusinessDay.IdOf(tenant)));

    /// <summary>Makes the day it is where an organization is its first business date.</summary>
    public Task<CommandReply> OpenAsync(Organization organization, CommandId command, ActorId by) =>
        entities.Send(new BusinessDayCommands.OpenDays(BusinessDay.IdOf(organization.Id), command, by, DayAt(organization)));

    /// <summary>Why the last try to close a day failed, for each organization where it did.</summary>
    internal ConcurrentDictionary<TenantId, string> Faults { get; } = [];

    /// <summary>From now on <see cref="TodayAsync"/> waits for an organization until <see cref="CaughtUp"/>.</summary>
    internal void FallBehind(TenantId tenant) => _behind.TryAdd(tenant, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));

    internal void CaughtUp(TenantId tenant)
    {
        if (!_behind.TryRemove(tenant, out var closed)) return;
        Interlocked.Increment(ref _caughtUp);
        closed.SetResult();
    }

    /// <summary>What the calendar says where an organization is.</summary>
    public DateOnly DayAt(Organization organization) => DayAt(organization, clock.GetUtcNow());

    /// <summary>Tells on which day of an organization something happened: by the calendar where it is, in a sandbox by
    /// its date at that time.</summary>
    public async Task<Func<DateTimeOffset, DateOnly>> DaysOfAsync(Organization organization) =>
        organization.IsSandbox && await FindAsync(organization.Id) is { } moved ? moved.DayAt
            : at => DayAt(organization, at);

    private static DateOnly DayAt(Organization organization, DateTimeOffset at) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(at, TimeZoneInfo.FindSystemTimeZoneById(organization.TimeZone)).DateTime);

    private static readonly TimeSpan ClosingTime = TimeSpan.FromSeconds(10);

    // Less than a request may take.
    private static readonly TimeSpan QueueTime = TimeSpan.FromSeconds(25);
}
