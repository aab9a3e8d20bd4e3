using System.Diagnostics.Metrics;
using System.Text.Json;
using Growr.Features.Backups.Age;
using Growr.Features.Core.Store;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Backups;

/// <summary>
/// Makes a backup when one is due. In a cluster the oldest member makes it, and all report the same state.
/// </summary>
internal sealed class BackupJob : Job<WholeNode>
{
    private readonly GrowrNode _node;
    private readonly AccountsStore _store;
    private readonly ILogger _log;
    private volatile BackupState _known = new();
    private volatile string? _progress;
    private DateTimeOffset _toldAt;
    private bool _hasAskedForKey;

    public BackupJob(GrowrNode node, AccountsStore store, IMeterFactory meters, ILogger<BackupJob> log)
        : base("backups")
    {
        (_node, _store, _log) = (node, store, log);
        var meter = meters.Create("Growr.Backups");
        meter.CreateObservableGauge(
            "growr.backup.age", () => _known.LastGoodAt() is { } at ? (int)(node.Now - at).TotalSeconds : -1, "s",
            "Age of the last good backup; -1 if there is none.");
        meter.CreateObservableGauge(
            "growr.backup.overdue", () => IsOverdue(_known) ? 1 : 0, null, "1 if there is no recent good backup.");
    }

    public BackupSettings? Settings => _node.Settings.Find<BackupSettings>();

    public override bool IsOn => Settings?.Place is not null;

    /// <summary>Payments are taken while the date is in doubt, so they must be saved too.</summary>
    public override bool RunsInDoubt => true;

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        var (row, before) = await ReadAsync();
        _known = before;
        if (RecipientOf(row) is null && !Interlocked.Exchange(ref _hasAskedForKey, true))
            _log.LogInformation("No backup is made until an operator has printed the recovery key under Backups, or "
                + "--backup-recipient names one.");
        if (_node.Gossip?.IsOldest == false || RecipientOf(row) is null) return Next.Done;
        if (Due(row, before) is not { } wish) return Next.At(before.TriedAt + before.Pause(Settings!.Every));
        var begun = before with { Wish = wish, TriedAt = _toldAt = _node.Now, Stage = BackupStage.Begun };
        await SaveAsync(begun);
        var run = new BackupRun(_node, Settings!, begun, Tell, stop);
        var after = await run.RunAsync();
        _progress = null;
        Report(after, (run.Unthinned ?? after.Kept).Except(before.Kept));
        await SaveAsync(after);
        return Next.At(after.TriedAt + after.Pause(Settings!.Every));
    }

    /// <summary>Asks for a backup outside the schedule, and does not wait for it.</summary>
    public async Task RequestAsync()
    {
        if (IsOn) await ChangeAsync(row => row.Requests++);
        Wake(default);
    }

    public async Task EncryptToAsync(AgeRecipient recipient)
    {
        await ChangeAsync(row => row.Recipient = $"{recipient}");
        Wake(default);
    }

    public async Task<BackupStatus> StatusAsync()
    {
        var (row, state) = await ReadAsync();
        var isDue = state.Stage == BackupStage.Begun || Due(row, state) is not null;
        return new(Settings?.Place?.Name, RecipientOf(row), state.LastGoodAt(), IsOverdue(state), isDue, _progress,
            state.Fault, [.. state.Kept]);
    }

    private BackupWish? Due(BackupRow row, BackupState state) =>
        Settings is { Place: { } place, Every: var every } && RecipientOf(row) is { } recipient
        && new BackupWish(place.Name, recipient, row.Requests) is var wish && state.IsDue(wish, every, _node.Now)
            ? wish
            : null;

    private bool IsOverdue(BackupState state) => Settings is { } settings && state.IsOverdue(settings.Every, _node.Now);

    private string? RecipientOf(BackupRow row) => Settings?.Recipient?.ToString() ?? row.Recipient;

    private void Tell(string progress)
    {
        _progress = progress;
        if (_node.Now - _toldAt < TimeSpan.FromMinutes(1)) return;
        _toldAt = _node.Now;
        _log.LogInformation("A backup is being made. {Progress}", progress);
    }

    private void Report(BackupState after, IEnumerable<StoredBackup> changed)
    {
        if (after.Fault is { } fault) _log.LogWarning("{BackupFault}", fault);
        else _log.LogInformation("The backup {Backup} is in {Place}.", after.Kept[0].Name, after.Wish!.Place);
        if (changed.FirstOrDefault(one => one is { IsDamaged: false, OpensUntil: not null }) is not { } last) return;
        if (after.Skipped.Contains(BackupName.Parse(last.Name)!.Number))
            _log.LogWarning("A restore has skipped the backups up to {Backup}. They stop opening by {Day:yyyy-MM-dd}.",
                last.Name, last.OpensUntil);
        else
            _log.LogWarning("A key was changed, so {Backup} and all older backups stop opening by {Day:yyyy-MM-dd}.",
                last.Name, last.OpensUntil);
    }

    private async Task<(BackupRow Row, BackupState State)> ReadAsync()
    {
        var row = await _store.DoAsync(db => db.FindAsync<BackupRow>(BackupRow.OnlyId).AsTask()) ?? new();
        var state = JsonSerializer.Deserialize<BackupState>(row.State)!;
        // Backups in a former place do not count.
        return (row, state.Wish?.Place == Settings?.Place?.Name
            ? state
            : new() { Series = state.Series, RestoredFrom = state.RestoredFrom });
    }

    private Task<bool> SaveAsync(BackupState state)
    {
        _known = state;
        return ChangeAsync(row => row.State = JsonSerializer.Serialize(state));
    }

    private Task<bool> ChangeAsync(Action<BackupRow> change) => _store.DoAsync(async db =>
    {
        change(await db.FindAsync<BackupRow>(BackupRow.OnlyId) ?? db.Add(new BackupRow()).Entity);
        return true;
    });
}
