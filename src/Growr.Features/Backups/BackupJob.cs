using System.Diagnostics.Metrics;
using Growr.Features.Accounts;
using Growr.Features.Backups.Age;
using Growr.Features.Backups.Archives;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Backups;

/// <summary>
/// Makes a backup of the node when one is due. In a cluster the oldest member makes it, and all report the same state.
/// </summary>
internal sealed class BackupJob : Job<WholeNode>
{
    // A node must start while its place is away. The first listing that succeeds then counts as its start.
    private static readonly TimeSpan StartWaitMax = TimeSpan.FromSeconds(10);

    private readonly GrowrNode _node;
    private readonly BackupStore _store;
    private readonly ILogger _log;
    private volatile BackupState _known = new();
    private volatile string? _progress;
    private DateTimeOffset _toldAt;
    private bool _hasAskedForKey;
    private string[] _loggedAlerts = [];

    public BackupJob(GrowrNode node, BackupStore store, IMeterFactory meters, ILogger<BackupJob> log)
        : base("backups")
    {
        (_node, _store, _log) = (node, store, log);
        var meter = meters.Create("Growr.Backups");
        meter.CreateObservableGauge(
            "growr.backup.age", () => _known.LastGoodAt() is { } at ? (int)(node.Now - at).TotalSeconds : -1, "s",
            "Seconds since the last good automatic backup; -1 if there is none.");
        meter.CreateObservableGauge(
            "growr.backup.overdue", () => IsOverdue(_known) ? 1 : 0, null,
            "1 if there is no good automatic backup, or the next is over an hour late.");
        meter.CreateObservableGauge(
            "growr.backup.alerts", () => _known.Alerts().Length + (_known.HasFaultInThinning() ? 1 : 0), null,
            "Problems with the backups that wait for an operator.");
    }

    public BackupSettings? Settings => _node.Settings.Find<BackupSettings>();

    private bool HasPlace => Settings?.Place is not null;

    /// <summary>Payments are taken while the date is in doubt, so they must be saved too.</summary>
    public override bool RunsInDoubt => true;

    /// <summary>The newest archive of each other node that was in the place at the start.</summary>
    public IReadOnlyList<string> OfOtherNodes { get; private set; } = [];

    public bool IsOnDataDisk => Settings?.Place?.IsLostWith(_node.Settings.DataFolder) == true;

    private BackupKeeper Keeper => field ??= new(Settings!.Place!,
        _node.Keys.Writer("identity").KeyPair.PublicKey.ToHex()[..BackupName.IdChars], _node.Settings.Clock,
        _store.ChangeStateAsync);

    /// <summary>Looks for a newer backup before any request or job can send something.</summary>
    public async Task CompareAtStartAsync()
    {
        if (!HasPlace) return;
        if (_node.Gossip?.IsOldest != false && await ListAtStartAsync() is { } files)
        {
            await Keeper.CompareAsync(files);
            OfOtherNodes = [.. BackupSet.AllIn(files).Select(set => set.Backups[0])
                .Where(backup => backup.Node != Keeper.Node).Select(backup => backup.Archive)];
            if (OfOtherNodes is [var other, ..] && Keeper.State.Kept is [] && _node.Organizations is [])
                _log.LogWarning("This node is new, but {Place} has backups of another, such as {Backup}. If you "
                    + "expected that node, stop this one, and connect its data or run growr restore.",
                    Settings!.Place!.Name, other);
        }
        if (Settings!.ResolvedAlert is { } id && !await ResolveAsync(id))
            _log.LogWarning("There is no alert {Alert}. Remove or correct --resolve-backup-alert.", id);
        Note((await _store.ReadAsync()).State);
    }

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        if (!HasPlace) return Next.Done;
        var (row, before) = await _store.ReadAsync();
        Note(before);
        if (RecipientOf(row) is null && !Interlocked.Exchange(ref _hasAskedForKey, true))
            _log.LogWarning("No backup is made until an operator has printed the recovery key under Backups, or "
                + "--backup-recipient names one.");
        if (_node.Gossip?.IsOldest == false)
        {
            Keeper.IsStart = false;
            return Next.Done;
        }
        if (RecipientOf(row) is null || before.History.IsHeld) return Next.Done;
        if (Due(row, before) is not { } wish) return Next.At(before.TriedAt + before.Pause(Settings!.Every));
        _toldAt = _node.Now;
        await _store.ChangeStateAsync(state =>
            state with { Wish = wish, TriedAt = _toldAt, Stage = BackupStage.Begun });
        var run = new BackupRun(_node, Settings!.Place!, Keeper, wish, Tell, stop);
        var after = await run.RunAsync(isRequested: wish != before.Wish);
        _progress = null;
        Report(before, after, run.Unthinned);
        Note(after);
        return Next.At(after.TriedAt + after.Pause(Settings.Every));
    }

    /// <summary>Asks for a backup outside the schedule, and does not wait for it.</summary>
    public async Task RequestAsync()
    {
        if (HasPlace) await _store.ChangeAsync(row => row.Requests++);
        Wake(default);
    }

    public async Task EncryptToAsync(AgeRecipient recipient, Call? command = null)
    {
        await _store.SetRecipientAsync($"{recipient}", command);
        Wake(default);
    }

    /// <returns>False if there is no such alert.</returns>
    public async Task<bool> ResolveAsync(string id)
    {
        if ((await StatusAsync()).Alerts.FirstOrDefault(open => open.Id == id) is not { } alert) return false;
        if (alert.Kind == BackupAlertKind.Damage) NodeKeys.AcceptDamage(_node.PersonKeys.Custody, alert.Subjects[0]);
        await _store.ChangeStateAsync(state => state.Resolving(alert));
        await RequestAsync();
        return true;
    }

    public async Task<BackupStatus> StatusAsync()
    {
        var (row, state) = await _store.ReadAsync();
        var isHeld = HasPlace && state.History.IsHeld;
        var isDue = !isHeld && (state.Stage == BackupStage.Begun || Due(row, state) is not null);
        var alerts = HasPlace ? state.Alerts() : [];
        return new(Settings?.Place?.Name, RecipientOf(row), state.LastGoodAt(), IsOverdue(state), isDue, _progress,
            (isHeld ? null : state.Fault) ?? alerts.FirstOrDefault()?.Message, [.. state.Kept])
        {
            Alerts = alerts,
            Notes = state.Notes(),
            IsOnDataDisk = IsOnDataDisk,
            RotatedSince = RotatedSince(state),
        };
    }

    private ILookup<string, string?> RotatedSince(BackupState state) => (
        from backup in state.Kept
        where backup.PersonalDataUntil is not null
        from id in state.Series.RotatedAfter(BackupName.Parse(backup.Name)!)
        let owner = _node.FindOrganization(new TenantId(id))?.Name
        where owner is not null || id == UserAccounts.NodeTenant.Value
        orderby owner
        select (backup.Name, Owner: owner)).ToLookup(pair => pair.Name, string? (pair) => pair.Owner);

    private async Task<Dictionary<string, long>?> ListAtStartAsync()
    {
        try { return await Task.Run(() => Settings!.Place!.ListAsync(Stopping)).WaitAsync(StartWaitMax); }
        catch (Exception fault) when (fault is UserError or TimeoutException)
        {
            _log.LogWarning("The node starts without looking for a newer backup. {Reason}", fault.Message);
            return null;
        }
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

    private void Note(BackupState state)
    {
        _known = state;
        // LIMIT: after the alert is resolved, other members of a cluster can hold for another minute.
        _node.Get<SendingHold>().IsOn = state.History.IsHeld;
        foreach (var alert in state.Alerts().ExceptBy(_loggedAlerts, alert => alert.Id))
            _log.LogWarning("{BackupFault} Without pages, use --resolve-backup-alert {Alert}.", alert.Message,
                alert.Id);
        _loggedAlerts = [.. state.Alerts().Select(alert => alert.Id)];
    }

    private void Report(BackupState before, BackupState after, IReadOnlyList<StoredBackup>? unthinned)
    {
        if (after.Fault is { } fault) _log.LogWarning("{BackupFault}", fault);
        foreach (var note in new[] { after.Unread, after.Unaborted }.OfType<string>().Except(before.Notes()))
            _log.LogWarning("{BackupFault}", note);
        if (unthinned is not [var made, ..]) return;
        if (after.Fault is null)
            _log.LogInformation("The backup {Backup} is in {Place}.", made.Name, after.Wish!.Place);
        foreach (var gap in made.Needs is null ? after.Unchecked : []) _log.LogWarning("{BackupFault}", gap);
        if (unthinned.Where(backup => backup.OpensUntil is not null).Except(before.Kept).FirstOrDefault() is { } last)
            _log.LogWarning("A key was changed, so {Backup} and all older backups stop opening by {Day:yyyy-MM-dd}.",
                last.Name, last.OpensUntil);
    }
}
