using Akka.Actor;
using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>
/// What the catalog keeps of an open core. Reading needs no actor, so a feed has one only while it gets commands.
/// </summary>
internal sealed class OpenFeed(ICoreStore store, CoreGuard guard)
{
    private volatile bool _isForgotten;

    public ICoreStore Store => store;

    public CoreGuard Guard => guard;

    public GuardedCore Core { get; } = new(store, guard);

    /// <summary>It belongs to the actor while there is one, and otherwise to the catalog.</summary>
    public FeedContinuity Continuity { get; } = new();

    /// <summary>Null while the feed sleeps.</summary>
    public IActorRef? Actor { get; set; }

    /// <summary>Whether it has had a command since the catalog last looked for idle feeds.</summary>
    public bool IsUsed { get; set; }

    /// <summary>What has come since its actor was told to end; null unless it is ending.</summary>
    public List<(object Command, IActorRef Asker)>? Waiting { get; set; }

    /// <summary>Whether the catalog no longer has it. The patrol reads this from its own thread.</summary>
    public bool IsForgotten
    {
        get => _isForgotten;
        set => _isForgotten = value;
    }
}
