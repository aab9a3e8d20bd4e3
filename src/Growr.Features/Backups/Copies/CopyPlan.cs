using Growr.Actors.Tenancy;

namespace Growr.Features.Backups;

/// <summary>Decides when an organization's next copy is due, and whether it has one that allows a move.</summary>
internal sealed record CopyPlan(
    Organization Organization, CopyRow Row, CopyDestination Destination, BackupState State, TimeSpan Every)
{
    // The office stands still until its last copy is stored.
    private static readonly TimeSpan LastCopyRetry = TimeSpan.FromSeconds(30);

    public BackupWish Wish => new($"{Destination.Address()}", Destination.Recipient, Row.Requests)
    {
        MovedVersion = Organization.Move is null ? null : Organization.Version,
    };

    public MoveStage Stage => Organization.Move switch
    {
        null => MoveStage.NotMoving,
        { LastCopy: not null } => MoveStage.Ended,
        // The wish shows that this copy was begun after the move.
        _ when State is { Stage: BackupStage.Stored, Damage: [], Current: not null } && State.Wish == Wish =>
            MoveStage.LastCopyStored,
        _ => MoveStage.AwaitsLastCopy,
    };

    public DateTimeOffset NextAt => State.TriedAt + State.Pause(Interval);

    /// <summary>The bucket has a good copy that the present key opens, and the last try has not failed.</summary>
    public bool HasGoodCopy => (State.Fault is null || State.Stage == BackupStage.Stored)
        && State.Kept.FirstOrDefault(copy => !copy.IsDamaged) is { } good
        && KeySeries.ShareRecoveryKey(BackupName.Parse(good.Name)!.Series, State.Series.IdFor(Destination.Recipient));

    /// <summary>Only an operator can repair or accept damage, so for admins it is a fault and no alert.</summary>
    public IEnumerable<BackupAlert> Alerts => HasEnded ? [] : BackupAlert.AllOf(State.History, damage: []);

    private bool HasEnded => Stage == MoveStage.Ended;

    private TimeSpan Interval =>
        Stage == MoveStage.NotMoving || State.Stage == BackupStage.Stored ? Every : LastCopyRetry;

    public bool IsDue(DateTimeOffset now) =>
        Stage is MoveStage.NotMoving or MoveStage.AwaitsLastCopy && State.IsDue(Wish, Interval, now);

    public BackupStatus StatusAt(DateTimeOffset now, string? progress)
    {
        var isAwaited = Stage == MoveStage.NotMoving ? State.Stage != BackupStage.Stored || IsDue(now) : !HasEnded;
        return new(Wish.Place, Wish.Recipient, State.LastGoodAt(), !HasEnded && State.IsOverdue(Every, now), isAwaited,
            progress, State.Fault ?? Alerts.FirstOrDefault()?.Message, [.. State.Kept])
        {
            Alerts = [.. Alerts],
            Notes = State.Notes(),
            Bucket = Destination.Bucket,
            KnowsKeyEnding = Destination.KeyEnding is not null,
        };
    }
}

/// <summary>How far an organization has left this node. At the end, its move names the last copy.</summary>
internal enum MoveStage { NotMoving, AwaitsLastCopy, LastCopyStored, Ended }
