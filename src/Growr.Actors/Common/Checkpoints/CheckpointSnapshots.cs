using Akka.Persistence;
using Akka.Persistence.Snapshot;

namespace Growr.Actors.Common.Checkpoints;

/// <summary>Akka's store of snapshots. An entity has one, and it is its <see cref="Checkpoint"/>.</summary>
public sealed class CheckpointSnapshots : SnapshotStore
{
    internal const string PluginId = "akka.persistence.snapshot-store.checkpoints";
    internal const string VersionName = "version";

    // The first checkpoint of a long history takes its time, and one that fails must not keep others from being read.
    internal static readonly string Hocon = $$"""
        {{PluginId}} {
          class = "{{typeof(CheckpointSnapshots).FullName}}, {{typeof(CheckpointSnapshots).Assembly.GetName().Name}}"
          plugin-dispatcher = akka.actor.default-dispatcher
          circuit-breaker { max-failures = {{int.MaxValue}}, call-timeout = 10m }
        }
        """;

    private readonly CheckpointStore _store = CheckpointStore.In(Context.System)!;

    protected override Task<SelectedSnapshot?> LoadAsync(
        string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken) => Task.Run(() =>
        _store.Find(EntityId.Parse(persistenceId)) is { } found && found.Read(VersionName, typeof(long)) is long version
            ? new SelectedSnapshot(new SnapshotMetadata(persistenceId, version, DateTime.UnixEpoch), found)
            : null, cancellationToken);

    protected override Task SaveAsync(SnapshotMetadata metadata, object snapshot, CancellationToken cancellationToken)
    {
        var (checkpoint, values) = (Next)snapshot;
        return Task.Run(() => checkpoint.Store(
            JournalMark.Of(_store.Database.Journal, metadata.PersistenceId, metadata.SequenceNr), values),
            cancellationToken);
    }

    // Akka asks for this after a failed save, which is one transaction and has left nothing.
    protected override Task DeleteAsync(SnapshotMetadata metadata, CancellationToken cancellationToken) =>
        Task.CompletedTask;

    protected override Task DeleteAsync(
        string persistenceId, SnapshotSelectionCriteria criteria, CancellationToken cancellationToken) =>
        throw new NotSupportedException("Each checkpoint replaces the one before.");

    /// <summary>What an entity saves.</summary>
    internal sealed record Next(Checkpoint Checkpoint, IReadOnlyDictionary<string, object> Values);
}
