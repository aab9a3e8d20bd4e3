using System.Data.Common;
using System.Text.Json.Nodes;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Node.Custody;
using Growr.Node.Documents;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Adds the organization of a copy to a stopped node, or replaces one that has moved. Until every row has found its
/// place, all changes are in open transactions. From the first commit on, an <see cref="UnfinishedArrival"/> lets the
/// next start undo them.
/// </summary>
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
        NodeArchive.SecretOf(into).Dispose();
        var check = new ArchiveCheck(features, backup, keys, progress, acceptsDamage);
        var keyFile = NodeFolder.KeyFileOf(into.Folder, into.KeyFile);
        using var host = new NodeFolder(into.Folder, into.Database, member: null, into.KeysDatabase, keyFile);
        try
        {
            var note = ArchiveCheck.Open(backup, keys, progress, acceptsDamage);
            if (note.Organization is null)
                throw new UserError($"{backup.Name} is the backup of a whole node. Restore it into an empty folder, "
                    + "and copy one organization from there with growr backup --organization.");
            if (keys.IsOfDrill && !DrillMark.IsIn(into.Folder))
                throw new UserError($"{backup.Name} is the copy of a drill, so it cannot join a real node.");
            UnfinishedArrival.Clear(host, features);
            using var copy = StagedCopy.Load(features, check, note, into.In(UnfinishedArrival.ScratchName));
            CopyClashes.RequireNone(copy, CopyClashes.OfIdentity(copy, host));
            using (var store = AccountsStore.Of(features, into.Folder, into.Database))
                store.MigrateAlone();
            new OrganizationRestore(features, copy, host, progress, (clock ?? TimeProvider.System).GetUtcNow())
                .Run(new(note.At, note.Node, new() { [KeyStore.FileName] = File.ReadAllBytes(keyFile) }));
            return note;
        }
        catch (Exception fault) when (NodeRestore.Explained(fault) is { } explained) { throw explained; }
        finally { host.Journal.Close(); }
    }

    private void Run(NodeKeys trialKeys)
    {
        var custody = host.PersonKeys.Custody;
        var replaced = host.Organizations.Find(copy.Tenant);
        // Investors' accounts are sealed with the node's own data key.
        host.PersonKeys.Ring.NewestOf(MembershipRules.Node);
        ((ICustodyChange)trialKeys).Write(KeyRing.Name, custody.Read<JsonNode>(KeyRing.Name)!.Content);
        var loaders = new Dictionary<Database, TableLoader>();
        try
        {
            // A node that lends to nobody accepts any date.
            var lends = host.Organizations.Read().Any(other => !other.IsSandbox);
            var accepted = lends ? host.Journal.NewestInstant() : null;
            foreach (var database in _tables.All) loaders[database] = new(database);
            Fill(loaders, trialKeys, accepted ?? now);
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

    private void Fill(Dictionary<Database, TableLoader> loaders, NodeKeys trialKeys, DateTimeOffset accepted)
    {
        var events = loaders[_tables.Events];
        var accounts = loaders[_tables.Accounts];
        if (!events.Connection.Has(RowBatch.Events)) JournalTable.Make(events.Connection);
        DeletionFence.OpenJournal(events.Connection, copy.Tenant);
        var offsetsUsed = JournalTable.OffsetsUsed(events.Connection);
        var clashes = copy.Arrive(trialKeys, accounts.Connection, now);
        foreach (var (database, loader) in loaders)
            new RowPurge(_tables).RunAtOnce(database, loader.Connection, copy.Tenant);
        CopyClashes.RequireNone(copy, clashes.Concat(CopyClashes.OfProjects(copy, host, events.Connection))
            .Concat(CopyClashes.OfHolders(copy, host, accounts.Connection))
            .Concat(CopyClashes.OfRows(copy, features, accounts.Connection)));
        progress.Tell("Adding its events and rows.");
        foreach (var batch in progress.UntilStopped(copy.EventsAfter(offsetsUsed))) events.Add(batch);
        foreach (var batch in progress.UntilStopped(copy.Rows())) accounts.Add(batch);
        JournalTable.Finish(events.Connection, offsetsUsed);
        KeepDate(events.Connection, accepted);
    }

    private void Commit(Dictionary<Database, TableLoader> loaders)
    {
        var investors = copy.Tables.Rows(
            """SELECT "Id" FROM users WHERE "TenantId" <> @p1""", row => row.GetString(0), copy.Tenant.Value);
        var arrival = new UnfinishedArrival(copy.Tenant, [.. investors]);
        arrival.Begin(host.PersonKeys.Custody);
        host.Organizations.Remove(copy.Tenant, _ => true);
        Departures.Unlist(host.PersonKeys.Custody, copy.Tenant);
        foreach (var loader in loaders.Values) loader.Commit();
        host.Release.Require(Releases.Fifth);
        progress.Tell("Storing its keys.");
        arrival.RemoveFiles(host);
        copy.GiveKeysTo(host.PersonKeys);
    }

    // The node takes its accepted date from the newest row, and an old copy must not put that date in doubt.
    private static void KeepDate(DbConnection journal, DateTimeOffset accepted) => journal.Run(
        "UPDATE journal SET created = @p1 WHERE ordering = (SELECT MAX(ordering) FROM journal)", accepted.UtcTicks);

    private void Keep(string hash, byte[] file) =>
        host.Documents.Restore(copy.Tenant, hash, DocumentStore.Parse(file, hash));
}
