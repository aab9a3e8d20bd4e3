using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Node.Running;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Jobs;

/// <summary>
/// Runs all background work of a node, on the node's clock. It stores nothing: after a restart each job finds its keys
/// in its own tables.
/// <para>
/// Jobs share one actor, so a test can move time and learn when nothing is due. Deadlines of sockets and databases, the
/// cluster's leases and an entity's retry of a step stay in real time, because what they wait for does too.
/// </para>
/// </summary>
internal sealed class Scheduler
{
    private readonly IActorRef _actor;

    public Scheduler(ActorSystem actors, TimeProvider clock, ILogger log, Meter meter, JobPlace place)
    {
        var failing = new ConcurrentDictionary<Job, int>();
        _actor = actors.ActorOf(Props.Create(() => new SchedulerActor(clock, log, place, failing)));
        meter.CreateObservableGauge(
            "growr.jobs.failing",
            () => failing.GroupBy(job => job.Key.Name, job => job.Value).Select(named =>
                new Measurement<int>(named.Sum(), new KeyValuePair<string, object?>("name", named.Key))),
            description: "Organizations or items for which the last run of a background job failed, by name.");
    }

    /// <summary>Starts those jobs that are on.</summary>
    /// <returns>Stops them when it is disposed.</returns>
    public IAsyncDisposable Start(params IReadOnlyList<Job> jobs)
    {
        // All can be woken before the first one runs.
        Job[] on = [.. jobs.Where(job => job.IsOn)];
        foreach (var job in on)
            job.Scheduler = _actor;
        _actor.Tell(new SchedulerActor.Find(on), ActorRefs.NoSender);
        return new Started(jobs);
    }

    /// <summary>Each job searches once for the work of organizations that have moved here.</summary>
    public void FindWorkOf(IReadOnlySet<TenantId> newcomers) =>
        _actor.Tell(new SchedulerActor.Arrived(newcomers), ActorRefs.NoSender);

    /// <summary>The jobs search that have waited for <see cref="JobPlace.IsOpening"/> to end.</summary>
    public void EndOpening() => _actor.Tell(new SchedulerActor.AllOpen(), ActorRefs.NoSender);

    /// <summary>Ends the pauses after faults, because their cause may have passed.</summary>
    public void RetryFailed() => _actor.Tell(new SchedulerActor.RetryFailed(), ActorRefs.NoSender);

    /// <summary>Ends when no key is running or due.</summary>
    public Task IdleAsync() => _actor.Ask(new SchedulerActor.AwaitIdle());

    private sealed class Started(IReadOnlyList<Job> jobs) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync() => await Task.WhenAll(jobs.Select(job => job.StopAsync()));
    }
}

/// <summary>Says which organizations this process works for.</summary>
/// <param name="Serves">Whether an organization is served here.</param>
internal sealed record JobPlace(Func<TenantId, bool> Serves)
{
    public SendingHold Hold { get; init; } = new();

    /// <summary>Opens an organization, if it is closed.</summary>
    public Func<TenantId, Task> Open { get; init; } = _ => Task.CompletedTask;

    /// <inheritdoc cref="OpeningJob.IsUnderWay"/>
    public Func<bool> IsOpening { get; init; } = () => false;

    public static JobPlace Of(GrowrNode node) => new(node.Serves)
    {
        Hold = node.Get<SendingHold>(),
        Open = node.OpenAsync,
        IsOpening = () => node.Opening.IsUnderWay,
    };
}
