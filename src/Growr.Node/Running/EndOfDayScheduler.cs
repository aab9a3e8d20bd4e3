using System.Collections.Concurrent;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Node.Running;

/// <summary>
/// Ends the business days of a node's organizations, each at midnight where it is, one by one and in order. Suspended organizations are
/// still repaid, so their days pass, too. Those of a sandbox pass when its admin says so: of them it finishes what was
/// cut short.
/// </summary>
internal sealed class EndOfDayScheduler : IAsyncDisposable
{
    private readonly GrowrNode _node;
    private readonly TextWriter _log;
    private readonly PeriodicTimer _look;
    private readonly CancellationTokenSource _stopping;
    private readonly Dictionary<TenantId, EndOfDay> _days = [];
    private readonly ConcurrentDictionary<TenantId, string> _faults;
    private readonly ConcurrentDictionary<EntityId, Refusal> _lateInSandboxes = [];
    private readonly TaskCompletionSource _caughtUp = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Task _running = Task.CompletedTask;
    private Task _moving = Task.CompletedTask;
    private Task<bool>? _tick;

    private EndOfDayScheduler(GrowrNode node, TextWriter log, CancellationToken stop)
    {
        (_node, _log, _faults) = (node, log, node.Dates.Faults);
        _look = new PeriodicTimer(BetweenLooks, node.Settings.Clock);
        _stopping = CancellationTokenSource.CreateLinkedTokenSource(stop);
    }

    /// <summary>Makes up for the days that passed while the node stood still, then ends each as it is over. People are answered meanwhile; only what needs a date waits for it.</summary>
    /// <param name="node">Whose organizations.</param>
    /// <param name="log">Hears which days were closed, and what could not be.</param>
    /// <param name="stop">Ends it, also while it makes up for days.</param>
    public static EndOfDayScheduler Start(GrowrNode node, TextWriter log, CancellationToken stop = default)
    {
        var scheduler = new EndOfDayScheduler(node, log, stop);
        foreach (var organization in node.OrganizationsHere) node.Dates.FallBehind(organization.Id);
        scheduler._running = Task.Run(scheduler.RunAsync, CancellationToken.None);
        return scheduler;
    }

    /// <summary>When every day is closed that could be after the start.</summary>
    internal Task CaughtUp => _caughtUp.Task;

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running;
        await _moving;
        _look.Dispose();
        _stopping.Dispose();
    }

    private async Task RunAsync()
    {
        try
        {
            Task arrival;
            do
            {
                arrival = _node.NextArrival;
                // Beside the others, which are not to wait for a sandbox that goes through a year.
                if (_moving.IsCompleted) _moving = Task.Run(FinishMovesAsync);
                await CloseDueAsync();
                _caughtUp.TrySetResult();
            }
            while (await NextLookAsync(arrival));
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested) { }
        finally { _caughtUp.TrySetResult(); }
    }

    /// <summary>Waits for the next minute, or for an organization that comes here from another member of a cluster.</summary>
    private async Task<bool> NextLookAsync(Task arrival)
    {
        _tick ??= _look.WaitForNextTickAsync(_stopping.Token).AsTask();
        if (await Task.WhenAny(_tick, arrival) == arrival) return true;
        var isOver = !await _tick;
        _tick = null;
        return !isOver;
    }

    /// <summary>Some days of each organization in turn, so that one with many does not keep the others waiting.</summary>
    private async Task CloseDueAsync()
    {
        for (IReadOnlyList<Organization> due = [.. _node.OrganizationsHere.Where(one => !one.IsSandbox)]; due.Count > 0;)
        {
            var more = new List<Organization>();
            foreach (var organization in due)
            {
                if (await CloseNextAsync(organization)) more.Add(organization);
                else _node.Dates.CaughtUp(organization.Id);
            }
            due = more;
        }
    }

    private Task FinishMovesAsync() =>
        Task.WhenAll(_node.OrganizationsHere.Where(one => one.IsSandbox).Select(async sandbox =>
    {
        try
        {
            if (await _node.Dates.FindAsync(sandbox.Id) is not { } day)
                await _node.Dates.OpenAsync(sandbox, new CommandId("first-day"), ActorId.System);
            else if (day.MovesTo > day.On)
                await TellAsync(sandbox, $"its date goes on from {day.On:yyyy-MM-dd} to {day.MovesTo:yyyy-MM-dd}.");
            var late = await _node.Sandboxes.FinishAsync(sandbox.Id, _stopping.Token);
            await TellLateAsync(sandbox, [.. late.Where(one => _lateInSandboxes.TryAdd(one.Key, one.Value))]);
            _faults.TryRemove(sandbox.Id, out _);
        }
        catch (Exception fault) { await TellFaultAsync(sandbox, fault); }
    }));

    /// <returns>Whether days were closed; then more may be over.</returns>
    private async Task<bool> CloseNextAsync(Organization organization)
    {
        if (_node.Homes?.IsHome(organization.Id) == false) return false;    // it has moved since the round began
        if (!_days.TryGetValue(organization.Id, out var days)) _days[organization.Id] = days = new EndOfDay(_node, organization.Id);
        try
        {
            var today = _node.Dates.DayAt(organization);
            if (!await _node.Dates.IsDueAsync(organization)) await days.RetryAsync(_stopping.Token);
            else if (await _node.Dates.OfAsync(organization.Id) is not { } on)
                await _node.Dates.OpenAsync(organization, new CommandId("first-day"), ActorId.System);
            else if (on < today)
            {
                var (late, last) = (days.Late.Keys.ToList(), DateOnly.FromDayNumber(Math.Min(today.DayNumber - 1, on.DayNumber + InTurnMax - 1)));
                await days.CloseAsync(on, last, _stopping.Token);
                _faults.TryRemove(organization.Id, out _);
                await TellAsync(organization, last == on ? $"{on:yyyy-MM-dd} is closed." : $"{on:yyyy-MM-dd} to "
                    + $"{last:yyyy-MM-dd} are closed; {today.DayNumber - last.DayNumber - 1} more days follow.");
                if (days.Unread.Count > 0)
                    await TellAsync(organization, "these days are not closed for what is only in books that are out of "
                        + $"service ({string.Join(", ", days.Unread)}); that follows once the books are repaired.");
                await TellLateAsync(organization, [.. days.Late.ExceptBy(late, one => one.Key)]);
                if (last.AddDays(1) == today)
                {
                    _node.Dates.CaughtUp(organization.Id);
                    await days.AgeListsAsync(_stopping.Token);
                }
                return true;
            }
        }
        // Whatever it is, the other organizations have their days, too.
        catch (Exception fault) { await TellFaultAsync(organization, fault); }
        return false;
    }

    private async Task TellFaultAsync(Organization organization, Exception fault)
    {
        if (!_stopping.IsCancellationRequested && _faults.GetValueOrDefault(organization.Id) != fault.Message)
            await TellAsync(organization, "the business day could not be closed, and is tried again every minute: "
                + $"{_faults[organization.Id] = fault.Message}");
    }

    private async Task TellLateAsync(Organization organization, IReadOnlyList<KeyValuePair<EntityId, Refusal>> late)
    {
        foreach (var (id, refusal) in late.Take(ToldMax))
            await TellAsync(organization,
                $"{id} could not close its day, and is tried again every minute: {refusal.Message}");
        if (late.Count > ToldMax)
            await TellAsync(organization, $"{late.Count - ToldMax} others could not close their day either.");
    }

    private Task TellAsync(Organization organization, string what) => _log.WriteLineAsync($"growr: {organization.Label}: {what.ReplaceLineEndings(" ")}");

    private const int ToldMax = 20;
    private const int InTurnMax = 31;

    // Not one wait until midnight: clocks are set, and machines sleep.
    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMinutes(1);
}
