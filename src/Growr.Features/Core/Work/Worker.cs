using Akka.Actor;
using Microsoft.Extensions.Hosting;

namespace Growr.Features.Core.Work;

/// <summary>
/// Work in the background, in lines that a <see cref="WorkerActor"/> runs one round at a time. It begins when the node
/// takes requests, and ends when the last one is answered.
/// </summary>
/// <param name="actors">Of the node.</param>
/// <param name="name">For the log.</param>
internal abstract class Worker(ActorSystem actors, string name) : IHostedLifecycleService, IDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly List<Task<TimeSpan?>> _rounds = [];
    private IActorRef _actor = ActorRefs.Nobody;

    /// <summary>For work whose lines belong to the organizations that live here.</summary>
    protected Worker(GrowrNode node, string name) : this(node.Actors, name) => NextArrival = () => node.NextArrival;

    public string Name => name;

    /// <summary>The kinds of entities whose events wake the lines of their organization.</summary>
    public virtual IReadOnlyCollection<string> Kinds => [];

    /// <summary>True where each organization is one line, which need not be found first.</summary>
    public virtual bool IsForEveryOrganization => false;

    /// <summary>Ends when another organization has come here.</summary>
    public Func<Task> NextArrival { get; } = () => NodeFolder.Never.Task;

    protected CancellationToken Stopping => _stopping.Token;

    /// <summary>How long the end of the node waits for rounds that are running.</summary>
    protected virtual TimeSpan EndWithin => TimeSpan.FromSeconds(10);

    /// <summary>One round of a line.</summary>
    /// <returns>How long until the next, unless something happens; null if the line needs no more.</returns>
    protected abstract Task<TimeSpan?> RunAsync(string line, CancellationToken stop);

    /// <summary>The lines that may have something to do. It is asked at the start, and then once a minute.</summary>
    public abstract Task<WorkerActor.Wake[]> FindAsync();

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public virtual Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public virtual Task StartedAsync(CancellationToken cancellationToken)
    {
        _actor = actors.ActorOf(Props.Create(() => new WorkerActor(this)));
        return Task.CompletedTask;
    }

    public void Wake(string line, TenantId? tenant = null) =>
        _actor.Tell(new WorkerActor.Wake(line, tenant), ActorRefs.NoSender);

    /// <summary>Wakes a line, and ends when it has nothing left that is due.</summary>
    public Task RestAsync(string line, TenantId? tenant = null)
    {
        var rested = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _actor.Tell(new WorkerActor.Rest(new(line, tenant), rested), ActorRefs.NoSender);
        return rested.Task;
    }

    public Task<TimeSpan?> Round(string line)
    {
        lock (_rounds)
        {
            if (_stopping.IsCancellationRequested)
                return Task.FromResult<TimeSpan?>(null);
            var stop = Stopping;
            _rounds.RemoveAll(round => round.IsCompleted);
            _rounds.Add(Task.Run(() => RunAsync(line, stop)));
            return _rounds[^1];
        }
    }

    /// <summary>How long to wait for an instant. Never more than a minute: the clock may be set meanwhile.</summary>
    public static TimeSpan Until(DateTimeOffset due, DateTimeOffset now) =>
        TimeSpan.FromSeconds(Math.Clamp((due - now).TotalSeconds, 0, TimeSpan.SecondsPerMinute));

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public virtual async Task StopAsync(CancellationToken cancellationToken)
    {
        _actor.Tell(PoisonPill.Instance, ActorRefs.NoSender);
        await _stopping.CancelAsync();
        Task running;
        lock (_rounds)
            running = Task.WhenAll(_rounds);
        // What a round leaves undone is still in the tables, and is done after the next start.
        await running.WaitAsync(EndWithin, CancellationToken.None)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public virtual void Dispose() => _stopping.Dispose();
}
