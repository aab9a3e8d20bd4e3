using System.Collections.Immutable;
using Growr.Features.Backups;

namespace Growr.Host.Tests.Backup.Scheduled;

/// <summary>A node without data around the real keeper. It notes which backups lead to it, apart from the keeper.
/// </summary>
internal sealed record ModelNode(MemoryPlace Place)
{
    public const string Id = "0a0a0a0a";

    private BackupKeeper _keeper = null!;

    public BackupState State { get; set; } = new();
    public string Recipient { get; set; } = "first";
    public int DataKey { get; set; } = 1;
    public bool HasRoomToCheck { get; set; } = true;
    public ImmutableHashSet<BackupName> Line { get; private set; } = [];

    /// <summary>The node that each backup contains. All copies of a node share it.</summary>
    public Dictionary<BackupName, ModelNode> Saved { get; } = [];

    public IEnumerable<BackupAlertKind> Alerts => State.Alerts().Select(alert => alert.Kind);

    public async Task<ModelNode> StartAsync()
    {
        _keeper = new(Place, Id, Place.Clock, change => Task.FromResult(State = change(State)));
        await _keeper.CompareAsync(CancellationToken.None);
        return this;
    }

    public async Task<BackupName> BackUpAsync(int afterHours = 1, bool isDamaged = false, bool isRequested = false)
    {
        Place.Clock.Advance(TimeSpan.FromHours(afterHours));
        await _keeper.CompareAsync(CancellationToken.None);
        await _keeper.ReadBackNewestAsync(isRequested, CancellationToken.None);
        var series = KeySeries.First.With([$"sandbox/dk-{DataKey}"]).IdFor(Recipient);
        var backup = new BackupName(Id, Number: 0, Place.Clock.GetUtcNow(), series, isDamaged);
        var saved = this with { };
        var before = Place.Files.Keys.ToList();
        try
        {
            await _keeper.StoreAsync(backup, isDamaged ? null : _keeper.FullToContinue(series),
                new MemoryStream([1, 2]), new MemoryStream([1, 2]), readsBack: true, _ => { }, CancellationToken.None);
        }
        finally
        {
            backup = BackupName.Parse(Place.Files.Keys.Except(before).First())!;
            saved.Line = Line = Line.Add(backup);
            Saved[backup] = saved;
        }
        if (backup.Step == 0)
            State = State.AfterFull(backup, HasRoomToCheck ? [] : ["There was no room to compare."]);
        await _keeper.ReadBackDueAsync(CancellationToken.None);
        await _keeper.ThinAsync(CancellationToken.None);
        return backup;
    }

    /// <summary>A node that is restored, and not started yet.</summary>
    public ModelNode Restore(BackupName backup) => Saved[backup] with
    {
        State = new() { History = Saved[backup].State.History.Restored(new(backup, Place.Set.All)) },
    };

    public void Resolve(BackupAlertKind alert) => State = State with { History = State.History.Resolving(alert) };
}
