using Akka.Actor;
using Growr.Actors.Common;

namespace Growr.Host.Node;

/// <summary>
/// Work in the background for the organizations that live here, in lines that a <see cref="RoundsActor"/> runs.
/// </summary>
/// <param name="node">Whose organizations.</param>
/// <param name="name">For the log.</param>
/// <param name="round">
/// One round of a line. It says how long until the next, unless something happens; null if the line needs no more.
/// </param>
/// <param name="find">The lines that may have something to do; asked once a minute.</param>
internal sealed class Rounds(
    GrowrNode node, string name, Func<string, CancellationToken, Task<TimeSpan?>> round,
    Func<Task<RoundsActor.Wake[]>> find) : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private IActorRef _actor = ActorRefs.Nobody;

    public string Name => name;

    /// <summary>The kinds of entities whose events wake the lines of their organization.</summary>
    public required string[] Kinds { get; init; }

    /// <summary>True where each organization is one line, which need not be found first.</summary>
    public bool IsForEveryOrganization { get; init; }

    public void Start()
    {
        Func<Task> nextArrival = () => node.NextArrival;
        _actor = node.Actors.ActorOf(Props.Create(() => new RoundsActor(this, nextArrival)));
    }

    public void Wake(string line, TenantId tenant) =>
        _actor.Tell(new RoundsActor.Wake(line, tenant), ActorRefs.NoSender);

    /// <summary>Wakes a line, and ends when it has nothing left that is due.</summary>
    public Task RestAsync(string line, TenantId tenant)
    {
        var rested = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _actor.Tell(new RoundsActor.Rest(new(line, tenant), rested), ActorRefs.NoSender);
        return rested.Task;
    }

    public Task<TimeSpan?> Round(string line) => round(line, _stopping.Token);

    public Task<RoundsActor.Wake[]> Find() => find();

    /// <summary>How long to wait for an instant. Never more than a minute: the clock may be set meanwhile.</summary>
    public static TimeSpan Until(DateTimeOffset due, DateTimeOffset now) =>
        TimeSpan.FromSeconds(Math.Clamp((due - now).TotalSeconds, 0, TimeSpan.SecondsPerMinute));

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        // A member that was removed from its cluster has no actors any more.
        if (!_actor.IsNobody())
            await Task.WhenAny(_actor.Ask(new RoundsActor.End(), EndWithin), node.Actors.WhenTerminated);
        _stopping.Dispose();
    }

    private static readonly TimeSpan EndWithin = TimeSpan.FromSeconds(10);
}
