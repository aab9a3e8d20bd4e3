using System.Collections.Concurrent;
using Akka;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Node.Running;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Jobs;

/// <summary>
/// Decides when each key of each job runs. One actor has them all, so it can tell when nothing is due, even while jobs
/// wake each other. The runs themselves are on the thread pool.
/// </summary>
internal sealed class SchedulerActor : ReceiveActor
{
    private readonly Dictionary<Job, Agenda> _jobs = [];
    private readonly List<IActorRef> _awaitingIdle = [];
    private readonly TimeProvider _clock;
    private readonly ILogger _log;
    private readonly JobPlace _place;
    private readonly ConcurrentDictionary<Job, int> _failing;

    public SchedulerActor(TimeProvider clock, ILogger log, JobPlace place, ConcurrentDictionary<Job, int> failing)
    {
        (_clock, _log, _place, _failing) = (clock, log, place, failing);
        On<Find>(find => Array.ForEach(find.Jobs, job => WakeUp(job, Search.Key)));
        On<Found>(WakeFound);
        On<Wake>(wake => WakeUp(wake.Job, wake.Key));
        On<RunNow>(now => WakeUp(now.Job, now.Key, Sender));
        On<Prioritize>(MoveAhead);
        On<EntitiesGrew>(WakeFor);
        On<Ran>(GoOn);
        On<Due>(EndPause);
        On<RetryFailed>(_ => EndPausesAfterFaults());
        On<Remove>(remove => Drop(remove.Job));
        On<AwaitIdle>(_ => _awaitingIdle.Add(Sender));
        On<AllOpen>(_ => _jobs.Keys.Where(job => job.WaitsForOpening).ToList().ForEach(job => WakeUp(job, Search.Key)));
        On<Arrived>(arrived => _jobs.Keys.ToList().ForEach(job => WakeUp(job, new Search(arrived.Newcomers))));
    }

    protected override void PreStart() => Context.System.EventStream.Subscribe(Self, typeof(EntitiesGrew));

    protected override void PostStop()
    {
        Context.System.EventStream.Unsubscribe(Self);
        _jobs.Keys.ToList().ForEach(Drop);
    }

    private void On<T>(Action<T> handle) => Receive<T>(message =>
    {
        handle(message);
        if (_awaitingIdle.Count > 0 && _jobs.Values.All(agenda => agenda.Running == 0))
            Answer(_awaitingIdle);
    });

    private void WakeFound(Found found)
    {
        // A key that backs off is known to have work, so finding it again must not shorten its pause.
        foreach (var key in found.Keys)
            if (_jobs.GetValueOrDefault(found.Job)?.Entries.GetValueOrDefault(key) is not { Retries: > 0 })
                WakeUp(found.Job, key);
    }

    private void WakeFor(EntitiesGrew grew)
    {
        foreach (var (job, agenda) in _jobs.Where(one => one.Key.Kinds.Count > 0))
            foreach (var id in grew.Entities.Where(id => job.Kinds.Contains(id.Kind)).DistinctBy(id => id.Tenant))
                foreach (var key in job.KeysWokenBy(id.Tenant, agenda.Entries.Keys))
                    WakeUp(job, key);
    }

    private void WakeUp(Job job, object key, IActorRef? caller = null)
    {
        if (job.Stopping.IsCancellationRequested)
            return;
        if (!_jobs.TryGetValue(job, out var agenda))
            (_jobs[job], _failing[job]) = (agenda = new(), 0);
        if (!agenda.Entries.TryGetValue(key, out var entry))
            agenda.Entries[key] = entry = new(job, key);
        if (caller is not null)
            entry.Callers.Add(caller);
        if (entry.Stage == Stage.Paused || (entry.Stage == Stage.Resting && caller is not null))
            Enqueue(entry);
        else
            entry.IsWoken = true;
    }

    // The key may be unknown yet, because the search that finds it is still running.
    private void MoveAhead(Prioritize wish)
    {
        if (_jobs.TryGetValue(wish.Job, out var agenda) && agenda.Awaited.Add(wish.Key)
            && agenda.Entries.TryGetValue(wish.Key, out var entry) && agenda.Queue.Remove(entry))
            Enqueue(entry);
    }

    private void Enqueue(Entry entry)
    {
        entry.Timer?.Dispose();
        (entry.Stage, entry.Turn) = (Stage.Busy, entry.Turn + 1);
        _jobs[entry.Job].Add(entry);
        RunQueued(entry.Job);
    }

    private void RunQueued(Job job)
    {
        var (agenda, self) = (_jobs[job], Self);
        while (agenda.Take(job.KeysAtOnceMax) is { } entry)
        {
            agenda.Running++;
            entry.IsWoken = false;
            var key = entry.Key;
            _ = job.Begin(() => RunAsync(job, key, self))
                .PipeTo(self,
                    success: next => new Ran(entry, next, null),
                    failure: fault => new Ran(entry, Next.After(job.AfterFault), fault));
        }
    }

    private Task<Next> RunAsync(Job job, object key, IActorRef scheduler) =>
        _clock.IsInDoubt && !job.RunsInDoubt ? Task.FromResult(Next.InDoubt)
        : _place.Hold.IsOn && job.SendsMessages ? Task.FromResult(Next.InDoubt)
        : key is Search && job.WaitsForOpening && _place.IsOpening() ? Task.FromResult(Next.Done)
        : key is Search search ? SearchAsync(job, search, scheduler)
        : job.RunKeyAsync(key, _place);

    private static async Task<Next> SearchAsync(Job job, Search search, IActorRef scheduler)
    {
        scheduler.Tell(new Found(job, await job.FindKeysAsync(search.Newcomers)), ActorRefs.NoSender);
        return search.Newcomers is null ? Next.After(job.FindEvery) : Next.Done;
    }

    private void GoOn(Ran ran)
    {
        var (entry, next, fault) = ran;
        if (entry.Job.Stopping.IsCancellationRequested)
            return;
        _jobs[entry.Job].Running--;
        Count(entry, fault);
        entry.Retries = next.Backoff is null ? 0 : entry.Retries + 1;
        var pause = next.PauseOn(_clock, entry.Retries);
        // After a fault or in a rest, only a waiting caller ends the pause. Events would make a busy loop.
        var mayRun = (fault is null && !next.IsRest) || entry.Callers.Count > 0;
        if (pause == TimeSpan.Zero || (entry.IsWoken && mayRun))
            Enqueue(entry);
        else
            Pause(entry, pause, next.IsRest ? Stage.Resting : Stage.Paused);
        RunQueued(entry.Job);
    }

    private void Pause(Entry entry, TimeSpan? pause, Stage stage)
    {
        var (self, due) = (Self, new Due(entry, entry.Turn));
        entry.Stage = stage;
        // After a fault the request still waits.
        if (entry.Faults == 0)
            _jobs[entry.Job].Awaited.Remove(entry.Key);
        if (pause is { } time)
            entry.Timer = _clock.CreateTimer(_ => self.Tell(due, self), null, time, Timeout.InfiniteTimeSpan);
        else
            _jobs[entry.Job].Entries.Remove(entry.Key);
        Answer(entry.Callers);
    }

    private void EndPause(Due due)
    {
        var (entry, turn) = due;
        if (turn != entry.Turn || !_jobs.TryGetValue(entry.Job, out var agenda))
            return;
        if (entry is { Stage: Stage.Resting, IsWoken: false })
            agenda.Entries.Remove(entry.Key);
        else
            Enqueue(entry);
    }

    private void EndPausesAfterFaults() => _jobs.Values.SelectMany(agenda => agenda.Entries.Values)
        .Where(entry => entry is { Faults: > 0, Stage: Stage.Paused }).ToList().ForEach(Enqueue);

    // A lasting fault is logged less and less often, so that it does not crowd out others.
    private void Count(Entry entry, Exception? fault)
    {
        _failing[entry.Job] += (fault is null ? 0 : 1) - Math.Sign(entry.Faults);
        entry.Faults = fault is null ? 0 : entry.Faults + 1;
        if (int.IsPow2(entry.Faults))
            _log.LogWarning(fault, "The job {Job} failed for {Key} at try {Count}, and is tried again",
                entry.Job.Name, entry.Key, entry.Faults);
    }

    private void Drop(Job job)
    {
        if (!_jobs.Remove(job, out var agenda))
            return;
        _failing.TryRemove(job, out _);
        foreach (var entry in agenda.Entries.Values)
            entry.Timer?.Dispose();
    }

    private static void Answer(List<IActorRef> callers)
    {
        callers.ForEach(caller => caller.Tell(Done.Instance));
        callers.Clear();
    }

    internal sealed record Find(Job[] Jobs) : INoSerializationVerificationNeeded;

    internal sealed record Wake(Job Job, object Key) : INoSerializationVerificationNeeded;

    internal sealed record RunNow(Job Job, object Key) : INoSerializationVerificationNeeded;

    internal sealed record Prioritize(Job Job, object Key) : INoSerializationVerificationNeeded;

    internal sealed record RetryFailed : INoSerializationVerificationNeeded;

    internal sealed record Remove(Job Job) : INoSerializationVerificationNeeded;

    internal sealed record AwaitIdle : INoSerializationVerificationNeeded;

    internal sealed record AllOpen : INoSerializationVerificationNeeded;

    internal sealed record Arrived(IReadOnlySet<TenantId> Newcomers) : INoSerializationVerificationNeeded;

    private sealed record Found(Job Job, object[] Keys) : INoSerializationVerificationNeeded;

    private sealed record Ran(Entry Entry, Next Next, Exception? Fault) : INoSerializationVerificationNeeded;

    private sealed record Due(Entry Entry, long Turn) : INoSerializationVerificationNeeded;

    /// <summary>Every job has such keys besides its own. Their runs find the others.</summary>
    /// <param name="newcomers">Null for the regular search, which is for all organizations.</param>
    private sealed class Search(IReadOnlySet<TenantId>? newcomers)
    {
        public static readonly Search Key = new(null);

        public IReadOnlySet<TenantId>? Newcomers => newcomers;

        public override string ToString() => "its search for work";
    }

    private enum Stage { Paused, Resting, Busy }

    private sealed class Agenda
    {
        private readonly Queue<Entry> _ahead = [];

        public Dictionary<object, Entry> Entries { get; } = [];
        public LinkedList<Entry> Queue { get; } = [];

        /// <summary>The keys for which a request waits.</summary>
        public HashSet<object> Awaited { get; } = [];
        public int Running { get; set; }

        public void Add(Entry entry)
        {
            if (Awaited.Contains(entry.Key))
                _ahead.Enqueue(entry);
            else
                Queue.AddLast(entry);
        }

        /// <summary>Awaited keys have as many places again, so that long runs of others do not hold them up.</summary>
        public Entry? Take(int atOnceMax)
        {
            if (Running / 2 < atOnceMax && _ahead.TryDequeue(out var awaited))
                return awaited;
            if (Running >= atOnceMax || Queue.First is not { } first)
                return null;
            Queue.RemoveFirst();
            return first.Value;
        }
    }

    private sealed class Entry(Job job, object key)
    {
        public Job Job => job;
        public object Key => key;
        public List<IActorRef> Callers { get; } = [];
        public Stage Stage { get; set; }
        public bool IsWoken { get; set; }
        public ITimer? Timer { get; set; }

        /// <summary>Counts the runs, so that the timer of an earlier pause is ignored.</summary>
        public long Turn { get; set; }
        public int Retries { get; set; }
        public int Faults { get; set; }
    }
}
