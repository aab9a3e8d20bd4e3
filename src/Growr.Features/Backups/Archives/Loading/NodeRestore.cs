using System.Data.Common;
using System.Text;
using Growr.Actors.Feeds;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Growr.Node.Upgrades;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Growr.Features.Backups.Archives;

/// <summary>Makes a node of a backup and its keys, in either store. Until all of it is there, it does not start.
/// </summary>
internal sealed class NodeRestore(
    NodeFeatures features, BackupSource backup, NodeKeys keys, Progress progress, bool acceptsDamage)
{
    private ArchiveCheck Check => field ??= new(features, backup, keys, progress, acceptsDamage);

    /// <summary>Checks a backup without restoring it. Without keys, it relies on the check that the node has signed.
    /// </summary>
    /// <exception cref="UserError">It is not a good backup, or the keys do not fit.</exception>
    public static BackupNote Verify(NodeFeatures features, BackupSource backup, NodeKeys? keys, Progress progress)
    {
        var note = ArchiveCheck.Open(backup, keys, progress, acceptsDamage: false);
        if (keys is null || note.IsFirstFormat) return note;
        var restore = new NodeRestore(features, backup, keys, progress, acceptsDamage: false);
        if (note.Organization is not null)
        {
            var scratch = Path.Combine(Path.GetTempPath(), $"growr-copy-{Ids.NewRandom()}");
            StagedCopy.Load(features, restore.Check, note, scratch).Dispose();
            return note;
        }
        using var file = new BackupFile(backup);
        var parts = restore.Checked(file.Parts(), note);
        foreach (var _ in progress.Over(parts, "Checking the content")) { }
        return note;
    }

    /// <returns>What was in the backup.</returns>
    /// <exception cref="UserError">Nothing was restored, and nothing is left behind.</exception>
    public static BackupNote Run(
        NodeFeatures features, BackupSource backup, NodeKeys keys, NodePlace into, Progress progress,
        bool acceptsDamage = false, TimeProvider? clock = null)
    {
        var (isNew, isBegun) = (!Directory.Exists(into.Folder), false);
        try
        {
            RequireEmpty(into);
            var note = ArchiveCheck.Open(backup, keys, progress, acceptsDamage);
            isBegun = true;
            PrivateFolder.Protect(FolderFlush.Make(into.Folder));
            PrivateFile.Write(into, new(NodeFolder.RestoreMark, []));
            FolderFlush.Flush(into.Folder);
            var restore = new NodeRestore(features, backup, keys, progress, acceptsDamage);
            if (note.Organization is null) restore.Fill(into, note);
            else restore.LoadCopy(into, note, (clock ?? TimeProvider.System).GetUtcNow());
            File.Delete(into.In(NodeFolder.RestoreMark));
            FolderFlush.Flush(into.Folder);
            return note;
        }
        catch (Exception fault)
        {
            if (isBegun) Clear(into.Folder, isNew);
            if (Explained(fault) is { } explained) throw explained;
            throw;
        }
    }

    private void Fill(NodePlace into, BackupNote note)
    {
        using var file = new BackupFile(backup);
        if (!note.IsFirstFormat) Load(file.Parts(), into, note);
        else if (note.IsPostgreSql) LoadTables(file, into);
        else
        {
            // Its files are a stopped node, which is read like any other.
            var old = new NodePlace(into.In("unpacked"));
            FirstFormat.Extract(progress.Over(file.Parts(), "Unpacking"), old);
            var books = BookHeads.Read(old, Directory.CreateDirectory(old.In("scratch")).FullName, Check.Findings);
            using (var snapshot = new NodeSnapshot(old, Check.Findings))
                Load(books.Parts.Concat(snapshot.Parts(features, progress)), into,
                    snapshot.Take(note with { OldestRelease = books.OldestRelease }));
            PrivateFile.RemoveFolder(old.Folder);
        }
    }

    private void Load(IEnumerable<ArchivePart> parts, NodePlace into, BackupNote note)
    {
        using var loader = new NodeLoader(features, into, note);
        loader.Begin();
        foreach (var part in progress.Over(Checked(parts, note), "Restoring")) loader.Add(part);
        loader.Finish();
        Finish(into, loader.Tables, note);
        // Last, because a database that is filled is not emptied again.
        loader.Commit();
    }

    private void LoadTables(BackupFile file, NodePlace into)
    {
        using var loader = new TableLoader(new PostgresDatabase(into.Database ?? throw new UserError(
            $"{backup.Name} was made from PostgreSQL before release 1.3.0. Name an empty database with "
            + $"--database or {NodeSettings.DatabaseVariable}. A backup of the restored node can then go "
            + "into files.")));
        FirstFormat.Extract(progress.Over(file.Parts(), "Unpacking"), into);
        FirstFormat.Load(loader.Connection, into.In(FirstFormat.TablesName));
        using var snapshot = new NodeSnapshot(into, Check.Findings, loader.Connection);
        var parts = Checked(snapshot.Parts(features, progress), file.Note);
        foreach (var _ in progress.Over(parts, "Checking the content")) { }
        AccountsDb.UpgradeTables(features, loader.Connection);
        Finish(into, loader.Connection, file.Note);
        loader.Commit();
    }

    /// <summary>A copy makes a new node, with a secret of its own and this one organization.</summary>
    private void LoadCopy(NodePlace into, BackupNote note, DateTimeOffset now)
    {
        using var copy = StagedCopy.Load(features, Check, note, into.In(UnfinishedArrival.ScratchName));
        var own = CopyKeys.NewSecret(note);
        using var secret = own.OpenSecret();
        using var loader = new NodeLoader(features, into, note with
        {
            Node = secret.Writer("identity").KeyPair.PublicKey.ToHex(),
            IsCluster = false,
            OffsetsUsed = 0,
        });
        loader.Begin();
        CopyClashes.RequireNone(copy, copy.Arrive(own, loader.Tables, now));
        foreach (var batch in progress.UntilStopped(copy.EventsAfter(0).Concat(copy.Rows()).Concat(copy.Documents())))
            loader.Add(batch);
        loader.Add(CopyContent.EntryOf(copy.Organization));
        if (copy.HasCanonicalProofs) loader.Add(new ArchivePart(ProofForms.MarkName, []));
        loader.Finish();
        copy.GiveListsTo(own);
        if (keys.IsOfDrill) own.MarkAsDrill();
        StoreKeys(into, own);
        loader.Commit();
    }

    private IEnumerable<ArchivePart> Checked(IEnumerable<ArchivePart> parts, BackupNote note) =>
        Check.Over(Check.Readable(parts, note), note);

    private void Finish(NodePlace into, DbConnection tables, BackupNote note)
    {
        RestoredTables.Prepare(features, tables, note.Events);
        BackupStore.NoteRestore(tables, backup.Origin);
        // A backup that was made soon after another restore has it already, from then.
        if (!File.Exists(into.In(NodeFolder.RestoredName)))
            PrivateFile.Write(into, new(NodeFolder.RestoredName, Encoding.ASCII.GetBytes($"{note.Events}")));
        StoreKeys(into, Check.Restored);
    }

    private void StoreKeys(NodePlace into, NodeKeys restored)
    {
        var files = restored.Files.Select(file => new ArchivePart(file.Key, file.Value));
        foreach (var file in progress.Over(files, "Restoring the keys")) PrivateFile.Write(into, file);
        foreach (var entry in Entries(into.Folder).Where(Directory.Exists))
            foreach (var folder in Directory.EnumerateDirectories(entry, "*", SearchOption.AllDirectories)
                .Append(entry))
                FolderFlush.Flush(folder);
        FolderFlush.Flush(into.Folder);
    }

    public static UserError? Explained(Exception fault) => fault switch
    {
        OperationCanceledException => new("Nothing was restored, because the command was stopped.", UserError.Stopped),
        NpgsqlException refused => DatabaseClaim.Unusable(refused),
        IOException or UnauthorizedAccessException or SqliteException => new(
            $"Nothing was restored: {fault.Message.TrimEnd('.')}. Free space, or choose another folder with --data."),
        _ => null,
    };

    private static void RequireEmpty(NodePlace into)
    {
        var folder = into.Folder;
        if (File.Exists(folder)) throw new UserError($"{folder} is a file. Name an empty or new folder with --data.");
        if (Directory.Exists(folder) && Entries(folder).Any())
            throw new UserError($"{folder} is not empty. Name an empty or new folder with --data."
                + (Directory.Exists(into.In(NodeFolder.CoresName)) ? " To add a copy to its node, use --add." : ""));
        using var server = into.Database is null ? null : TableSnapshot.OfServer(into.Database, new());
        if (server?.Tables is [var first, ..])
            throw new UserError($"The database is not empty: it has a table {first}. Make a new one with createdb, "
                + "and name it with --database.");
    }

    private static void Clear(string folder, bool isNew)
    {
        if (!Directory.Exists(folder)) return;
        foreach (var entry in Entries(folder).ToList())
            if (Directory.Exists(entry)) Directory.Delete(entry, recursive: true);
            else File.Delete(entry);
        if (isNew) Directory.Delete(folder);
    }

    // A disk of its own has lost+found from the beginning.
    private static IEnumerable<string> Entries(string folder) => Directory.EnumerateFileSystemEntries(folder)
        .Where(entry => Path.GetFileName(entry) != "lost+found");
}
