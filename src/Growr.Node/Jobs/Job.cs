using Akka.Actor;
using Growr.Actors.Common;

namespace Growr.Node.Jobs;

/// <summary>What the <see cref="Scheduler"/> knows of a job, whatever the type of its keys.</summary>
/// <param name="name">Names the job in the log and in the gauge of failing jobs. Jobs can share a name.</param>
internal abstract class Job(string name)
{
    private static readonly AsyncLocal<bool> InRun = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<Task<Next>> _runs = [];

    public string Name => name;

    /// <summary>A job that is off when the node starts never runs.</summary>
    public virtual bool IsOn => true;

    /// <summary>Whether it runs while the node's date waits for a confirmation. Other jobs wait with it.</summary>
    public virtual bool RunsInDoubt => false;

    /// <summary>Whether it sends messages, and so waits during a <see cref="SendingHold"/>.</summary>
    public virtual bool SendsMessages => false;

    /// <summary>Whether its search waits while a large node opens its organizations. Woken keys run anyway.</summary>
    public abstract bool WaitsForOpening { get; }

    /// <summary>The kinds of entities whose events wake the keys of their organization.</summary>
    public virtual IReadOnlyCollection<string> Kinds => [];

    /// <summary>How many keys run at the same time. The others wait in the order in which they became due.</summary>
    public virtual int KeysAtOnceMax => int.MaxValue;

    public virtual TimeSpan FindEvery => TimeSpan.FromMinutes(1);

    /// <summary>The pause after a run that has thrown.</summary>
    public virtual TimeSpan AfterFault => TimeSpan.FromSeconds(5);

    public CancellationToken Stopping => _stopping.Token;

    /// <summary>Whether the caller is part of a run of any job.</summary>
    protected static bool IsInBackground => InRun.Value;

    /// <summary>How long the end of the node waits for runs that are under way.</summary>
    protected virtual TimeSpan EndWithin => TimeSpan.FromSeconds(10);

    /// <summary>Nobody until the job has started.</summary>
    internal IActorRef Scheduler { get; set; } = ActorRefs.Nobody;

    /// <summary>Cancels its runs and waits for them. What they leave undone is found after the next start.</summary>
    public async Task StopAsync()
    {
        await _stopping.CancelAsync();
        Scheduler.Tell(new SchedulerActor.Remove(this), ActorRefs.NoSender);
        Task running;
        lock (_runs)
            running = Task.WhenAll(_runs);
        await running.WaitAsync(EndWithin).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    // The job keeps its runs, because it must wait for them even when the actors have ended before it.
    internal Task<Next> Begin(Func<Task<Next>> run)
    {
        lock (_runs)
        {
            _runs.RemoveAll(one => one.IsCompleted);
            _runs.Add(Task.Run(RunMarkedAsync, Stopping));
            return _runs[^1];
        }

        async Task<Next> RunMarkedAsync()
        {
            InRun.Value = true;
            return await run();
        }
    }

    internal abstract Task<Next> RunKeyAsync(object key, JobPlace place);

    internal abstract Task<object[]> FindKeysAsync(IReadOnlySet<TenantId>? newcomers);

    /// <summary>Drops what it keeps in memory of an organization whose data was replaced.</summary>
    internal abstract void ForgetAllOf(TenantId tenant);

    internal abstract object[] KeysWokenBy(TenantId tenant, IEnumerable<object> known);
}
