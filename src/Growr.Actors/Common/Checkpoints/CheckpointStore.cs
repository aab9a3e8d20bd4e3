using System.Collections.Concurrent;
using System.Data.Common;
using System.Diagnostics.Metrics;
using System.Text;
using Akka.Actor;
using Akka.Actor.Setup;

namespace Growr.Actors.Common.Checkpoints;

/// <summary>
/// The rows of all checkpoints. It needs no fence: whoever stores one stores what the journal says, and an owner whose
/// checkpoint was replaced finds that out by the hashes.
/// </summary>
/// <remarks>
/// An entity's checkpoint is one row with its small fields. A large map (<c>Items</c>) is stored in pages that load
/// when a rule reads them. If the page with a certain loan is lost, the project must not conclude that this loan never
/// existed. So the row has the hashes of the top pages, and each page those of the pages below it.
/// </remarks>
public sealed class CheckpointStore(CheckpointTables database) : Setup
{
    /// <summary>Raise it when the same events give other values in the same fields.</summary>
    private const int Form = 1;

    private static readonly Counter<long> Discarded = new Meter("Growr.Books").CreateCounter<long>(
        "growr.checkpoints.discarded", description: "Checkpoints that were damaged or did not fit the journal.");

    private readonly ConcurrentDictionary<EntityId, long> _distrusted = [];

    // Apart, so that the many pages of items do not push out the few above them.
    private readonly Tuple<PageLink, ItemPage>?[] _leaves = new Tuple<PageLink, ItemPage>?[4096];
    private readonly Tuple<PageLink, ItemPage>?[] _branches = new Tuple<PageLink, ItemPage>?[1024];

    public CheckpointTables Database => database;

    /// <summary>The store of a system; null for one that keeps no checkpoints.</summary>
    public static CheckpointStore? In(ActorSystem system) =>
        system.Settings.Setup.Get<CheckpointStore>() is { HasValue: true } found ? found.Value : null;

    /// <summary>A checkpoint before the first event. Storing it replaces whatever the owner had.</summary>
    public Checkpoint Begin(EntityId owner) => new(this, owner, new(JournalMark.Start, 0, [], []), hash: null);

    /// <summary>The stored checkpoint; null if there is none that is whole and fits the journal.</summary>
    /// <exception cref="DbException">The journal's database is away.</exception>
    public Checkpoint? Find(EntityId owner)
    {
        if (HeadOf(owner) is not [var (hash, bytes)]) return null;
        if (_distrusted.TryGetValue(owner, out var distrusted) && distrusted == hash) return null;
        if (hash == HashOf(owner, bytes) && HeadForm.FromBytes(bytes) is CheckpointHead head
            && head.Mark != JournalMark.Start && head.Mark.Fits(database.Journal))
            return new(this, owner, head, hash);
        Distrust(owner, hash);
        return null;
    }

    internal void Distrust(EntityId owner, long hash)
    {
        _distrusted[owner] = hash;
        Discarded.Add(1);
    }

    internal ItemPage Read(EntityId owner, PageLink link)
    {
        if (Place(_branches, link) is { } branch && branch.Item1 == link) return branch.Item2;
        if (Place(_leaves, link) is { } leaf && leaf.Item1 == link) return leaf.Item2;
        try
        {
            var found = database.Read(
                new(PageQuery, owner.Tenant.Value, NameOf(owner), link.Number), row => row.GetValue(0) as byte[]);
            if (found is not [{ } bytes] || PageLink.HashOf(bytes) != link.Hash)
                throw new CheckpointException("A page of the checkpoint is missing or damaged.");
            var page = new ItemPage(bytes);
            Place(page.Level == 0 ? _leaves : _branches, link) = new(link, page);
            return page;
        }
        catch (DbException fault) { throw new CheckpointException("The checkpoint cannot be read.", fault); }
    }

    /// <returns>The hash of the new head.</returns>
    internal long Replace(EntityId owner, long? before, CheckpointHead head, PageChanges pages)
    {
        MakeTables();
        var (tenant, name, bytes) = (owner.Tenant.Value, NameOf(owner), HeadForm.ToBytes(head));
        var hash = HashOf(owner, bytes);
        database.Change(owner.Tenant, connection =>
        {
            if (before is null)
            {
                connection.Run("""
                    INSERT INTO checkpoint_head VALUES (@p1, @p2, @p3, @p4)
                    ON CONFLICT (tenant, owner) DO UPDATE SET hash = excluded.hash, data = excluded.data
                    """, tenant, name, hash, bytes);
                connection.Run($"DELETE FROM checkpoint_page WHERE {OfOwner}", tenant, name);
            }
            else if (connection.Rows(
                $"UPDATE checkpoint_head SET hash = @p3, data = @p4 WHERE {OfOwner} AND hash = @p5 RETURNING 1",
                _ => true, tenant, name, hash, bytes, before) is [])
                throw new CheckpointException("The checkpoint was removed or replaced.");
            if (database.IsFile) WriteInTurn(connection, tenant, name, pages);
            else WriteTogether(connection, tenant, name, pages);
        });
        _distrusted.TryRemove(owner, out _);
        return hash;
    }

    private List<(long Hash, byte[] Bytes)> HeadOf(EntityId owner)
    {
        try
        {
            return database.Use(connection => !connection.Has("checkpoint_head") ? [] : connection.Rows(
                $"SELECT hash, data FROM checkpoint_head WHERE {OfOwner}",
                row => (row.GetInt64(0), row.GetValue(1) as byte[] ?? []), owner.Tenant.Value, NameOf(owner)));
        }
        // The journal is another file, and has all that is needed.
        catch (DbException) when (database.IsFile)
        {
            Discarded.Add(1);
            return [];
        }
    }

    private static void WriteInTurn(DbConnection connection, string tenant, string name, PageChanges pages)
    {
        foreach (var number in pages.Removed)
            connection.Run($"DELETE FROM checkpoint_page WHERE {OfOwner} AND page = @p3", tenant, name, number);
        foreach (var (number, bytes) in pages.Added)
            connection.Run("INSERT INTO checkpoint_page VALUES (@p1, @p2, @p3, @p4)", tenant, name, number, bytes);
    }

    private static void WriteTogether(DbConnection connection, string tenant, string name, PageChanges pages)
    {
        connection.Run($"DELETE FROM checkpoint_page WHERE {OfOwner} AND page = ANY(@p3)", tenant, name, pages.Removed);
        foreach (var some in pages.Added.Chunk(500))
            connection.Run("INSERT INTO checkpoint_page SELECT @p1, @p2, * FROM unnest(@p3, @p4)",
                tenant, name, Array.ConvertAll(some, page => page.Number), Array.ConvertAll(some, page => page.Bytes));
    }

    private void MakeTables()
    {
        // PostgreSQL would compress each page.
        var (bytes, options) = database.IsFile ? ("blob", "") : ("bytea", "WITH (toast_tuple_target = 8160)");
        database.Make("checkpoint_head", $"""
            CREATE TABLE checkpoint_head (tenant text NOT NULL, owner text NOT NULL, hash bigint NOT NULL,
                data {bytes} NOT NULL, PRIMARY KEY (tenant, owner))
            """);
        database.Make("checkpoint_page", $"""
            CREATE TABLE checkpoint_page (tenant text NOT NULL, owner text NOT NULL, page bigint NOT NULL,
                data {bytes} NOT NULL, PRIMARY KEY (tenant, owner, page)) {options}
            """);
    }

    private static ref T Place<T>(T[] cache, PageLink link) => ref cache[link.Hash & (cache.Length - 1)];

    private static long HashOf(EntityId owner, byte[] head) =>
        PageLink.HashOf([.. Encoding.UTF8.GetBytes($"{Form} {HeadForm.Shape} {owner} "), .. head]);

    private static string NameOf(EntityId owner) => $"{owner.Kind}/{owner.Key}";

    private static StoredForm HeadForm => StoredForm.Of(typeof(CheckpointHead));

    private const string OfOwner = "tenant = @p1 AND owner = @p2";
    private const string PageQuery = $"SELECT data FROM checkpoint_page WHERE {OfOwner} AND page = @p3";
}
