using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Node.Documents;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Growr.Node.Upgrades;
using Npgsql;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Adds the organization of a copy to a stopped node, or replaces one that has moved. Until every row has found its
/// place, all changes are in open transactions. From the first commit on, an <see cref="UnfinishedArrival"/> lets the
/// next start undo them.
/// </summary>
/// <remarks>
/// If a crash interrupts the commits, an organization that the copy replaces is gone until it is loaded again.
/// </remarks>
internal sealed class OrganizationRestore(
    NodeFeatures features, StagedCopy copy, NodeFolder host, Progress progress, DateTimeOffset now)
{
    private readonly TenantTables _tables = new(host.Journal, host.Path, features.All<FeatureTable>());

    /// <returns>What was in the copy.</returns>
    /// <exception cref="UserError">It was not added.</exception>
    public static BackupNote Add(
        NodeFeatures features, BackupSource backup, NodeKeys keys, NodePlace into, Progress progress,
        bool acceptsDamage = false, TimeProvider? clock = null)
    {
        var ofNode = NoteOf(into, clock);
        using var host = OpenStopped(into);
        try
        {
            var check = new ArchiveCheck(features, backup, keys, progress, acceptsDamage);
            var note = OpenCopy(check, into, acceptsDamage);
            UnfinishedArrival.Clear(host, features);
            using var copy = StagedCopy.Load(features, check, note, into.In(UnfinishedArrival.ScratchName));
            using (var store = AccountsStore.Of(features, into.Folder, into.Database))
                store.MigrateAlone();
            // Investors' accounts are sealed with the node's own data key.
            host.PersonKeys.Ring.NewestOf(MembershipRules.Node);
            CopyClashes.RequireArrival(features, copy, into, ofNode);
            new OrganizationRestore(features, copy, host, progress, ofNode.At).Run();
            return note;
        }
        catch (Exception fault) when (Explained(fault) is { } explained) { throw explained; }
        finally { host.Journal.Close(); }
    }

    /// <summary>Makes all checks of <see cref="Add"/>, and stores nothing. The node may be running.</summary>
    /// <returns>What was in the copy.</returns>
    /// <exception cref="UserError">It could not be added.</exception>
    public static BackupNote Rehearse(
        NodeFeatures features, BackupSource backup, NodeKeys keys, NodePlace at, Progress progress, bool acceptsDamage,
        bool isLive = false)
    {
        var ofNode = NoteOf(at, clock: null);
        try
        {
            var check = new ArchiveCheck(features, backup, keys, progress, acceptsDamage);
            var note = OpenCopy(check, at, acceptsDamage);
            var scratch = at.In(UnfinishedArrival.ScratchName);
            PrivateFile.RemoveFolder(scratch);
            using var copy = StagedCopy.Load(features, check, note, scratch);
            CopyClashes.RequireArrival(features, copy, at, ofNode, isLive);
            return note with { OrganizationName = copy.Organization.Label };
        }
        catch (Exception fault) when (Explained(fault) is { } explained) { throw explained; }
    }

    /// <exception cref="UserError">There is no node.</exception>
    public static BackupNote NoteOf(NodePlace node, TimeProvider? clock)
    {
        using var secret = NodeArchive.SecretOf(node);
        return new()
        {
            Format = BackupNote.WholeFormat,
            Growr = $"{Releases.Present}",
            At = (clock ?? TimeProvider.System).GetUtcNow(),
            Node = secret.Writer("identity").KeyPair.PublicKey.ToHex(),
        };
    }

    public static BackupNote OpenCopy(ArchiveCheck check, NodePlace node, bool acceptsDamage)
    {
        var note = ArchiveCheck.Open(check.Backup, check.Keys, check.Progress, acceptsDamage);
        if (note.Organization is null)
            throw new UserError($"{check.Backup.Name} is the backup of a whole node. Restore it into an empty folder, "
                + "and copy one organization from there with growr backup --organization.");
        if (check.Keys.IsOfDrill && !DrillMark.IsIn(node.Folder))
            throw new UserError($"{check.Backup.Name} is the copy of a drill, so it cannot join a real node.");
        return note;
    }

    private static NodeFolder OpenStopped(NodePlace node)
    {
        var keyFile = NodeFolder.KeyFileOf(node.Folder, node.KeyFile);
        try { return new NodeFolder(node.Folder, node.Database, null, node.KeysDatabase, keyFile, mayUpgrade: false); }
        catch (StorageLockedException)
        {
            throw new UserError($"Another growr process is using {node.Folder}. Add --live to hand the copy to the "
                + "running node, or stop it first.");
        }
    }

    private static UserError? Explained(Exception fault) =>
        NodeRestore.Explained(fault is StorageException { InnerException: NpgsqlException cause } ? cause : fault);

    private void Run()
    {
        var custody = host.PersonKeys.Custody;
        var replaced = host.Organizations.Find(copy.Tenant);
        var loaders = new Dictionary<Database, TableLoader>();
        try
        {
            // A node that lends to nobody accepts any date.
            var lends = host.Organizations.Read().Any(other => !other.IsSandbox);
            var accepted = lends ? host.Journal.NewestInstant() : null;
            foreach (var database in _tables.All) loaders[database] = new(database);
            Fill(loaders, accepted ?? now);
            Commit(loaders);
        }
        finally
        {
            foreach (var loader in loaders.Values) loader.Dispose();
        }
        progress.Tell("Storing its documents.");
        foreach (var row in copy.Documents().SelectMany(batch => batch.Rows)) Keep((string)row[0]!, (byte[])row[1]!);
        if (!copy.HasCanonicalProofs) File.Delete(Path.Combine(host.Path, ProofForms.MarkName));
        copy.GiveListsTo(custody);
        progress.Tell("Listing the organization.");
        // The editions of a replaced organization name the books that its deletion will have to remove.
        host.Organizations.Add(copy.Organization with
        {
            BookEditions = [.. (replaced?.BookEditions ?? []).Union(copy.Organization.BookEditions!.Value)],
            Quota = replaced?.Quota,
        });
        UnfinishedArrival.End(custody);
    }

    private void Fill(Dictionary<Database, TableLoader> loaders, DateTimeOffset accepted)
    {
        var events = loaders[_tables.Events];
        var accounts = loaders[_tables.Accounts];
        if (!events.Connection.Has(RowBatch.Events)) JournalTable.Make(events.Connection);
        DeletionFence.OpenJournal(events.Connection, copy.Tenant);
        var offsetsUsed = JournalTable.OffsetsUsed(events.Connection);
        foreach (var (database, loader) in loaders)
            new RowPurge(_tables).RunAtOnce(database, loader.Connection, copy.Tenant);
        progress.Tell("Adding its events and rows.");
        foreach (var batch in progress.UntilStopped(copy.EventsAfter(offsetsUsed))) events.Add(batch);
        foreach (var batch in progress.UntilStopped(copy.Rows())) accounts.Add(batch);
        JournalTable.Finish(events.Connection, offsetsUsed);
        // The node takes its accepted date from the newest row, and an old copy must not put that date in doubt.
        events.Connection.SetNewestInstant(accepted);
    }

    private void Commit(Dictionary<Database, TableLoader> loaders)
    {
        var arrival = copy.Arrival();
        arrival.Begin(host.PersonKeys.Custody);
        host.Organizations.Remove(copy.Tenant, _ => true);
        Departures.Unlist(host.PersonKeys.Custody, copy.Tenant);
        foreach (var loader in loaders.Values) loader.Commit();
        progress.Tell("Storing its keys.");
        arrival.RemoveFiles(host);
        copy.GiveKeysTo(host.PersonKeys);
    }

    private void Keep(string hash, byte[] file) =>
        host.Documents.Restore(copy.Tenant, hash, DocumentStore.Parse(file, hash));
}
