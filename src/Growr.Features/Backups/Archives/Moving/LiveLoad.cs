using System.Data.Common;
using Growr.Actors.Tenancy;
using Growr.Node.Documents;
using Growr.Node.Tenancy;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Stores a checked copy in a running node, and lists its organization last. What nobody reads comes first, and the
/// rows through which requests and jobs find the organization come at once. If it throws, an
/// <see cref="UnfinishedArrival"/> names what must be removed.
/// </summary>
/// <remarks>
/// On PostgreSQL, one transaction holds <c>Locks.Arrival</c> while the data is stored, so a member that starts
/// meanwhile removes nothing. In a cluster that transaction also has the documents and the listing. If the member
/// crashes or the database fails over, either the whole organization is left, or only its keys, which the next start or
/// copy removes. If the member is cut off, further copies wait until the server ends its transaction, within an hour.
/// </remarks>
/// <param name="node">Goes on working.</param>
/// <param name="copy">Has passed <see cref="CopyClashes"/>.</param>
/// <param name="nodeKey">The node's newest data key before the copy's investors were sealed.</param>
/// <param name="stop">Ends it between two batches.</param>
internal sealed class LiveLoad(GrowrNode node, StagedCopy copy, string nodeKey, CancellationToken stop)
{
    // About a megabyte.
    private const int BatchesPerTurn = 32;

    // A writer that finds a file of SQLite locked looks again after 150 ms.
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    private NodeFolder Host => node.Folder;

    private TenantTables Tables => node.Tenancy.Tables;

    private OrganizationRows? Shared => Host.Organizations as OrganizationRows;

    private static UserError Overtaken => new("Another member has begun to take in a copy. Repeat the command.");

    /// <exception cref="UserError">The node cannot take it now.</exception>
    public void Run()
    {
        if (Host.Journal.IsFile) StoreInFiles();
        else if (!UnfinishedArrival.TryInTurn(Host.Journal, StoreInServer)) throw Overtaken;
        if (Shared is { } listed)
            listed.Stored?.Invoke();
        else
        {
            RequireSameKey();
            Host.Organizations.Add(copy.Organization);
        }
    }

    /// <summary>
    /// Replaces the data of an organization that has stopped. In a cluster one transaction also has its step. Elsewhere
    /// it is repeated from the beginning until it succeeds.
    /// </summary>
    /// <exception cref="RefusedError">It was cancelled meanwhile.</exception>
    public void Replace(GoingBackStep.Load step)
    {
        var present = copy.Present!;
        if (Shared is null) Take(new GoingBackStep.Store(step.Id, step.KeptIn) { Command = new(Ids.NewRandom()) });
        // Neither changes what the present data means.
        Host.PersonKeys.AdoptPeople(copy.Keys, copy.Tenant, person => !present.Keys.AreSound(copy.Tenant, person));
        copy.GiveListsTo(Host.PersonKeys.Custody);
        if (Shared is null)
        {
            new UnfinishedArrival(copy.Tenant, []).RemoveDocuments(Host);
            StoreDocuments();
        }
        if (Host.Journal.IsFile) ReplaceInFiles();
        else Host.Journal.With(PostgresDatabase.Unlimited).ChangeNow(null, server => ReplaceInServer(server, step));
        if (Shared is { } listed) listed.Stored?.Invoke();
        else Take(step);
        foreach (var person in present.Keys.PeopleOf(copy.Tenant).Except(copy.Keys.PeopleOf(copy.Tenant)))
            Host.PersonKeys.DestroyOf(copy.Tenant, person);

        void Take(GoingBackStep next) => node.ChangeOrganization(copy.Tenant, next).OrThrow();
    }

    private bool ReplaceInServer(DbConnection server, GoingBackStep.Load step)
    {
        // A member that is cut off must not keep the rows locked for ever.
        server.Run("SET LOCAL idle_in_transaction_session_timeout = '1min'");
        new RowPurge(Tables).RunAtOnce(Tables.Events, server, copy.Tenant, copy.Present!.UntouchedTable);
        if (Shared is not null)
            foreach (var (hash, document) in Documents()) DocumentRows.Write(server, copy.Tenant.Value, hash, document);
        var offsets = JournalTable.Reserve(server, JournalTable.Count(copy.Journal));
        DeletionFence.AddDespite(server, copy.Tenant, () => Add(server, copy.EventsAt(offsets)));
        Add(server, ReplacingRows());
        EndIn(server, offsets);
        Shared?.ChangeIn(server, copy.Tenant, step, node.Now);
        return true;
    }

    private void ReplaceInFiles()
    {
        var purge = new RowPurge(Tables);
        foreach (var file in Tables.All.Except([Tables.Accounts]))
            foreach (var pause in purge.DeletingIn(file, copy.Tenant))
                if (stop.WaitHandle.WaitOne(pause)) stop.ThrowIfCancellationRequested();
        var count = JournalTable.Count(copy.Journal);
        var offsets = Tables.Events.Change(null, events => JournalTable.Reserve(events, count));
        AddInTurns(Tables.Events, copy.EventsAt(offsets));
        var open = JournalTable.WithOpenStep(copy.Journal);
        Tables.Events.Change(events => JournalTable.NoteAdded(events, offsets, open, node.Now));
        // At once, because the rows that outlast it are in no copy.
        Tables.Accounts.Change(accounts =>
        {
            purge.RunAtOnce(Tables.Accounts, accounts, copy.Tenant, copy.Present!.UntouchedTable);
            Add(accounts, ReplacingRows());
        });
    }

    private IEnumerable<RowBatch> ReplacingRows() => copy.Rows(table => table != copy.Present!.UntouchedTable);

    // Nobody waits for new rows in PostgreSQL, so one transaction has them all. Other members see everything at once.
    private void StoreInServer(DbConnection server)
    {
        Shared?.Refresh();
        if (UnfinishedArrival.In(Host.PersonKeys.Custody) is not null || node.FindOrganization(copy.Tenant) is not null
            || node.Tenancy.Deletions.Has(copy.Tenant))
            throw Overtaken;
        StoreKeys();
        if (Shared is null) StoreDocuments();
        else
            foreach (var (hash, document) in Documents()) DocumentRows.Write(server, copy.Tenant.Value, hash, document);
        var offsets = Reserve(server);
        Add(server, copy.EventsAt(offsets).Concat(copy.Rows()));
        EndIn(server, offsets);
        Shared?.AddIn(server, copy.Organization);
    }

    private void EndIn(DbConnection server, List<long> offsets)
    {
        var open = JournalTable.WithOpenStep(copy.Journal);
        // Others wait for the locks that follow.
        server.Run("SET LOCAL idle_in_transaction_session_timeout = '5s'");
        JournalTable.NoteAdded(server, offsets, open, node.Now);
        if (Host.Journal.Holder is { } holder && $"{server.Scalar(PostgresDatabase.HolderQuery)}" != holder)
            throw new UserError("Another process has taken the database.");
        if (Shared is null) return;
        server.Lock(Locks.Sealing with { IsShared = true });
        RequireSameKey();
    }

    private void StoreInFiles()
    {
        StoreKeys();
        StoreDocuments();
        var offsets = Tables.Events.Change(null, Reserve);
        AddInTurns(Tables.Events, copy.EventsAt(offsets));
        var open = JournalTable.WithOpenStep(copy.Journal);
        Tables.Events.Change(events => JournalTable.NoteAdded(events, offsets, open, node.Now));
        AddInTurns(Tables.Accounts, copy.Rows(IsLarge));
        // LIMIT: the others' changes wait for this transaction, which grows with the organization's people and notes.
        Tables.Accounts.Change(accounts => Add(accounts, copy.Rows(table => !IsLarge(table))));

        static bool IsLarge(string table) => table is GrowingTable.Audit or MemberFiles.AttachmentRow.Table;
    }

    private void StoreKeys()
    {
        var custody = Host.PersonKeys.Custody;
        // In a cluster, its home serves it only after opening it.
        if (node.Homes is null) node.Guard.HoldArriving(copy.Tenant);
        // In a cluster no row is stored before the listing, so an investor who is found came with another copy.
        var arrival = Shared is null ? copy.Arrival() : new UnfinishedArrival(copy.Tenant, []);
        arrival.Begin(custody);
        Departures.Unlist(custody, copy.Tenant);
        arrival.RemoveFiles(Host);
        copy.GiveKeysTo(Host.PersonKeys);
        copy.GiveListsTo(custody);
    }

    private void StoreDocuments()
    {
        foreach (var (hash, document) in Documents()) Host.Documents.Restore(copy.Tenant, hash, document);
    }

    private IEnumerable<(string Hash, SignedDocument Document)> Documents() =>
        from batch in UntilStopped(copy.Documents())
        from row in batch.Rows
        let hash = (string)row[0]!
        select (hash, DocumentStore.Parse((byte[])row[1]!, hash));

    private List<long> Reserve(DbConnection events)
    {
        DeletionFence.OpenJournal(events, copy.Tenant);
        return JournalTable.Reserve(events, JournalTable.Count(copy.Journal));
    }

    private void AddInTurns(Database file, IEnumerable<RowBatch> batches)
    {
        var room = DiskRoom.In(Host.Path, Host.Path);
        foreach (var some in batches.Chunk(BatchesPerTurn))
        {
            room.Require(bytes: 0);
            file.Change(connection =>
            {
                if (copy.Present is null) Add(connection, some);
                else DeletionFence.AddDespite(connection, copy.Tenant, () => Add(connection, some));
            });
            stop.WaitHandle.WaitOne(Pause);
        }
    }

    private void Add(DbConnection connection, IEnumerable<RowBatch> batches)
    {
        var loader = new TableLoader(connection);
        foreach (var batch in UntilStopped(batches)) loader.Add(batch);
    }

    private IEnumerable<RowBatch> UntilStopped(IEnumerable<RowBatch> batches) =>
        new Progress(_ => { }, stop).UntilStopped(batches);

    // A rotation seals again only the rows that it sees, and then destroys the old key.
    private void RequireSameKey()
    {
        Host.PersonKeys.Ring.Refresh();
        if (Host.PersonKeys.Ring.NewestOf(MembershipRules.Node) != nodeKey)
            throw new UserError("The node's data key was replaced meanwhile. Repeat the command.");
    }
}
