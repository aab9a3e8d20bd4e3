using Growr.Features.Accounts;
using Growr.Features.Backups.Age;
using Growr.Features.Backups.Archives;
using Growr.Features.Backups.Places;
using Growr.Node.Telemetry;

namespace Growr.Features.Backups;

/// <summary>One try to write a backup, send it, and check and thin out older ones. Drafts are encrypted too.</summary>
internal sealed class BackupRun(
    GrowrNode node, IBackupPlace place, BackupKeeper keeper, BackupWish wish, Action<string> tell,
        CancellationToken stop)
{
    public const string DraftFolder = "backup.unfinished", CopyDraftFolder = "copies.unfinished";

    private readonly NodePlace _data = NodePlace.Of(node.Settings);
    private readonly Progress _progress = new(tell, stop);

    /// <summary>The organization whose copy is made; null for a backup of the node.</summary>
    public TenantId? Organization { get; init; }

    /// <summary>Is held while the archive is written, but not while it is sent.</summary>
    public SemaphoreSlim? Writing { get; init; }

    /// <summary>What the place contained before it was thinned out; null if no backup has arrived.</summary>
    public IReadOnlyList<StoredBackup>? Unthinned { get; private set; }

    /// <param name="isRequested">Whether to store a backup even if nothing has changed.</param>
    /// <returns>The state afterwards, which names any fault.</returns>
    public async Task<BackupState> RunAsync(bool isRequested)
    {
        var stage = BackupStage.Failed;
        try
        {
            // Listing comes first, so a place that is away costs no archive.
            await keeper.CompareAsync(stop);
            if (keeper.State.History.IsHeld) return await EndAsync(stage, fault: null);
            await RequireRightPlaceAsync();
            await keeper.DeleteDraftsAsync(stop);
            // Every copy counts as requested, and continues no earlier one.
            await keeper.ReadBackNewestAsync(isRequested && Organization is null, stop);
            await MakeAsync(isRequested);
            stage = BackupStage.Stored;
            await keeper.ReadBackDueAsync(stop);
            if (!node.Settings.Clock.IsInDoubt) await ThinAsync();
            return await EndAsync(stage, fault: null);
        }
        catch (Exception fault) when (!stop.IsCancellationRequested)
        {
            var outcome = stage == BackupStage.Stored ? "Old backups were not deleted" : "The backup failed";
            var reason = fault is UserError or IOException ? fault.Message : FaultName.Of(fault);
            return await EndAsync(stage,
                $"{outcome}. {reason}{(fault is NoRoomException ? " Free space on it." : "")}");
        }
        finally { DropDraft(); }
    }

    private async Task RequireRightPlaceAsync()
    {
        // Keys that are written to a bare mount point would stay hidden under the disk for ever.
        if (keeper.HasLostAll && (place.SharesDiskWith(_data.Folder) || place.SharesDiskWith("/")))
            throw new UserError($"All backups in {place.Name} are missing. Mount its disk, or accept the loss.");
        // A node that was started without its data would make a restore choose between two nodes.
        if (keeper.HasOnlyOtherNodes && node.Organizations is [] && !await node.Get<Operators>().AnyAsync())
            throw new UserError($"This node is empty, and {place.Name} has the backups of another. If you expected "
                + "that node, stop this one, and connect its data or restore it. Otherwise finish the setup, or give "
                + "this node a place of its own.");
    }

    private Task<BackupState> EndAsync(BackupStage stage, string? fault)
    {
        DropDraft();
        return keeper.ChangeStateAsync(state => state with
        {
            Stage = stage,
            Fault = stage == BackupStage.Stored && state.Damage is [var finding, ..]
                ? $"The node's data is damaged, and so is its backup. {finding}"
                : fault,
        });
    }

    private async Task MakeAsync(bool isRequested)
    {
        DropDraft();
        var room = DiskRoom.In(_data.Folder, _data.Folder);
        var full = Organization is null ? keeper.FullToContinue(keeper.State.Series.IdFor(wish.Recipient)) : null;
        var written = await WriteInTurnAsync(full, room);
        if (!written.Note.IsDifferential)
            await StoreAsync(written, full: null, room);
        else if (!isRequested && keeper.State is { Current: { } current, Kept: [var newest, ..] }
            && current.Name == newest.Name && current.Fingerprint == written.Fingerprint)
            await keeper.ChangeStateAsync(state => state with { Current = current with { At = written.Note.At } });
        else
            await StoreAsync(written, full, room);
    }

    private async Task<WrittenArchive> WriteInTurnAsync(BackupName? full, DiskRoom room)
    {
        await (Writing?.WaitAsync(stop) ?? Task.CompletedTask);
        try
        {
            // It blocks for a long time, so it must not take a thread from requests.
            return await Task.Factory.StartNew(
                () => Write(full, room), stop, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        }
        finally { Writing?.Release(); }
    }

    private WrittenArchive Write(BackupName? full, DiskRoom room)
    {
        var index = full is null ? null : ArchiveIndexFile.Find(_data, full);
        if (index is null) room.Require(keeper.State.Kept.FirstOrDefault(backup => backup.Needs is null)?.Bytes ?? 0);
        Directory.CreateDirectory(Drafts);
        var writer = new NodeArchive(node.Features, _data, Draft("work"), node.Settings.Clock, _progress)
        {
            Room = room,
            Organization = Organization,
        };
        var written = (index is null ? null : writer.WriteAfter(index, Archive)) ?? writer.Write(Archive);
        using (var file = Encrypted("keys")) written.Keys.Write(file);
        return written;

        Stream Archive() => Encrypted("archive");

        Stream Encrypted(string name) => new AgeWriter(File.Create(Draft(name)), AgeRecipient.Parse(wish.Recipient)!);
    }

    private async Task StoreAsync(WrittenArchive written, BackupName? full, DiskRoom room)
    {
        var note = written.Note;
        var series = keeper.State.Series.With(note.DataKeys);
        await using var archive = File.OpenRead(Draft("archive"));
        await using var keys = File.OpenRead(Draft("keys"));
        if (place.SharesDiskWith(_data.Folder)) room.Require(archive.Length + keys.Length);
        var unnumbered = new BackupName(keeper.Node, Number: 0, note.At, series.IdFor(wish.Recipient), note.IsDamaged);
        var name = await keeper.StoreAsync(unnumbered, full, archive, keys, ReadsBack(note), tell, stop);
        Unthinned = keeper.State.Kept;
        await keeper.ChangeStateAsync(state => (full is null ? state.AfterFull(name, _progress.Warnings) : state) with
        {
            Series = series.StoredIn(name, state.Series),
            Damage = note.Damage,
            Current = new(name.Archive, written.Fingerprint, Unthinned[0].At),
        });
        if (full is null && Organization is null) ArchiveIndexFile.Write(_data, name, written.Index, room);
    }

    // Each hourly copy is a full one, and its organization pays for downloads.
    private bool ReadsBack(BackupNote note) => Organization is null || wish.MovedVersion is not null
        || keeper.State.Kept is not [var newest, ..] || newest.At.UtcDateTime.Date != note.At.UtcDateTime.Date;

    private async Task ThinAsync()
    {
        await keeper.ThinAsync(stop);
        // Keys are deleted after one lifetime, and a bucket's rule for old versions gets another.
        var versions = await place.ListDeletedAsync($"growr-{keeper.Node}-", stop);
        if (versions.FirstOrDefault(IsOverdue) is { } file)
            throw new UserError($"{place.Name} keeps the deleted {file} as an old version, and so the keys of erased "
                + "people. Add a rule that expires old versions after 14 days.");

        bool IsOverdue(string version) => BackupName.Parse(version) is { } backup && version == backup.Keys
            && node.Now - backup.At > 2 * BackupSet.KeysLifetime;
    }

    private string Drafts =>
        Organization is { } tenant ? Path.Combine(_data.In(CopyDraftFolder), tenant.Value) : _data.In(DraftFolder);

    private string Draft(string name) => Path.Combine(Drafts, name);

    private void DropDraft() => PrivateFile.RemoveFolder(Drafts);
}
