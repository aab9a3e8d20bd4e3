namespace Growr.Actors.Common;

/// <summary>What every aggregate shell is given by the node.</summary>
public sealed record AggregateSettings(TimeProvider Clock, IEntityRouter Router)
{
    /// <summary>Hears why an entity could not be loaded from its events.</summary>
    public Action<EntityId, Exception> Unreadable { get; init; } = (_, _) => { };

    /// <summary>How long an entity may stand idle before it leaves memory.</summary>
    public TimeSpan IdleUntilPassivated { get; init; } = 2 * Sleep.After;

    /// <summary>The same for a short entity that wakes beside more than <see cref="AwakeMax"/> others.</summary>
    public TimeSpan IdleWhenCrowded { get; init; } = TimeSpan.FromSeconds(2);

    public int AwakeMax { get; init; } = 2_000;

    /// <summary>How many events, or answers that rest on them, end a write. Later messages wait undecided.</summary>
    public int BatchMax { get; init; } = 256;

    /// <summary>For the <see cref="Checkpoints.CheckpointPace"/> of a long entity.</summary>
    public int EventsPerCheckpoint { get; init; } = 500;

    /// <summary>How long one try of a process step may take.</summary>
    public TimeSpan StepDeadline { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The wait after a step's first failed try; it doubles with each further one.</summary>
    public TimeSpan StepBackoffMin { get; init; } = TimeSpan.FromMilliseconds(200);

    public TimeSpan StepBackoffMax { get; init; } = TimeSpan.FromSeconds(30);
}
