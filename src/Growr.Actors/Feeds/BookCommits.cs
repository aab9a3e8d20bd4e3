using System.Data;
using System.Data.Common;
using Growr.Actors.Common;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>
/// The changes of all books of a cluster, in PostgreSQL. What is in here is what a book says; the folders of the
/// members are copies. A change is added only behind the one that its writer knows, and only by the home of the
/// organization. Safe for many threads.
/// </summary>
/// <param name="database">The PostgreSQL of the cluster.</param>
/// <param name="homes">Whose books this member may write.</param>
public sealed class BookCommits(Database database, HomeFence homes) : IDisposable
{
    // Feeds wait for it, and whoever waits for them gives up after 30 s. The same few statements come again and again.
    private readonly Database _database = database.With(new()
    {
        Pooling = Pooling.Own,
        TimeoutSeconds = 8,
        Parameters = "Timeout=5;Max Auto Prepare=200",
        Setup = $"{HomeFence.Guard}; {CompressQuickly}",
    });

    /// <summary>Makes the table where there is none.</summary>
    public static void MakeTable(DbConnection connection)
    {
        connection.Run(
            """
            CREATE TABLE IF NOT EXISTS book_commit (
                core bytea NOT NULL, number bigint NOT NULL, length bigint NOT NULL, tree_hash bytea NOT NULL,
                signature bytea NOT NULL, blocks bytea[] NOT NULL, names text[] NOT NULL, data bytea[] NOT NULL,
                conflict bytea, changed bigint NOT NULL, PRIMARY KEY (core, number))
            """
        );
        connection.MakeIndex("book_commit_changed", "book_commit (changed)");
        // Restored into another server, whose transactions have other numbers, old rows would be news for years.
        connection.Run("UPDATE book_commit SET changed = 0 WHERE changed > txid_current()");
    }

    /// <summary>Adds changes of a core, all or none.</summary>
    /// <param name="core">The core.</param>
    /// <param name="slot">Whose home this member must be; null for evidence, which anybody may add.</param>
    /// <param name="after">The head before.</param>
    /// <param name="commits">The changes, in order.</param>
    /// <returns>False when the core is not as it was before.</returns>
    /// <exception cref="IOException">
    /// The database is away, or another member is the home. Nobody knows whether it was added.
    /// </exception>
    internal bool TryAdd(CoreKey core, int? slot, LogHead after, IEnumerable<AgreedCommit> commits) =>
        Using(connection =>
        {
            using var transaction = connection.BeginTransaction();
            if (slot is { } home)
                homes.Enter(connection, [home]);
            // No home waits for this one, and a whole book must not begin again because its disk stood still.
            else
                connection.Run("SET LOCAL idle_in_transaction_session_timeout = '1min'");
            var (length, hash) = (after.LengthBlocks, after.TreeHash);
            foreach (var commit in commits)
            {
                if (!TryAdd(connection, core, length, hash, commit))
                    return false;
                (length, hash) = (commit.LengthBlocks, commit.TreeHash);
            }
            StandbyWait.Commit(transaction, _database.Options.TimeoutSeconds);
            return true;
        });

    /// <summary>
    /// The changes of a core from a number on, as many as make a few megabytes. The first one, which is known, is
    /// without its data, and those within the length that the caller has are without their blocks.
    /// </summary>
    /// <returns>The changes, and whether later ones may have been left out.</returns>
    /// <exception cref="IOException">The database is away.</exception>
    internal (List<AgreedCommit> Commits, bool HasMore) From(CoreKey core, long number, ulong heldBlocks) =>
        ChangesIn(Using(connection => connection.Rows(
            Changes("@p1", "@p2", "@p3"), ReadCounted, core.Span.ToArray(), number, (long)heldBlocks)));

    /// <summary>The same for several cores in one statement, in their order.</summary>
    /// <exception cref="IOException">The database is away.</exception>
    internal List<(List<AgreedCommit> Commits, bool HasMore)> From(
        IReadOnlyList<(CoreKey Core, long Number, ulong HeldBlocks)> wanted)
    {
        var rows = Using(connection => connection.Rows(
            $"""
            SELECT changes.*, wanted.place
            FROM unnest(@p1, @p2, @p3) WITH ORDINALITY AS wanted(key, known, held, place),
                LATERAL ({Changes("wanted.key", "wanted.known", "wanted.held")}) AS changes
            ORDER BY wanted.place, changes.number
            """,
            row => (Place: row.GetInt64(9) - 1, Change: ReadCounted(row)),
            wanted.Select(one => one.Core.Span.ToArray()).ToArray(),
            wanted.Select(one => one.Number).ToArray(),
            wanted.Select(one => (long)one.HeldBlocks).ToArray())).ToLookup(row => row.Place, row => row.Change);
        return [.. wanted.Select((_, place) => ChangesIn([.. rows[place]]))];
    }

    /// <summary>The agreed length of each core, in their order; 0 before its first change.</summary>
    /// <exception cref="IOException">The database is away.</exception>
    internal List<ulong> LengthsOf(IReadOnlyList<CoreKey> cores) => Using(connection => LengthsIn(connection, cores));

    /// <summary>The same without a running member.</summary>
    public static List<ulong> LengthsIn(DbConnection connection, IReadOnlyList<CoreKey> cores) => connection.Rows(
        """
        SELECT COALESCE((SELECT length FROM book_commit WHERE core = wanted.key ORDER BY number DESC LIMIT 1), 0)
        FROM unnest(@p1) WITH ORDINALITY AS wanted(key, place) ORDER BY wanted.place
        """,
        row => (ulong)row.GetInt64(0),
        (object)cores.Select(core => core.Span.ToArray()).ToArray());

    /// <summary>The last change of a core, whole; null before the first one.</summary>
    /// <exception cref="IOException">The database is away.</exception>
    internal AgreedCommit? Newest(CoreKey core) =>
        Using(connection =>
            connection
                .Rows(
                    """
                    SELECT number, length, tree_hash, signature, blocks, names, data, conflict
                    FROM book_commit WHERE core = @p1 ORDER BY number DESC LIMIT 1
                    """,
                    Read,
                    core.Span.ToArray()
                )
                .FirstOrDefault()
        );

    /// <summary>
    /// One look at all cores: which were changed, with their newest numbers. Of a core that was told before, nothing is
    /// read again, and of one that nobody writes nothing at all.
    /// </summary>
    /// <param name="moment">What the last look gave as its moment; the largest number to learn only that.</param>
    /// <returns>The moment of this look, from which on the next one has to look.</returns>
    /// <exception cref="IOException">The database is away.</exception>
    internal (long Moment, IReadOnlyList<(CoreKey Core, long Number)> Changed) ChangedSince(long moment)
    {
        // A transaction that began earlier may end later, so numbers of rows would not do: what the oldest one that is
        // still open at this moment writes must be news to the next look.
        var rows = Using(connection =>
            connection.Rows(
                """
                SELECT txid_snapshot_xmin(txid_current_snapshot()), core, number
                FROM (SELECT) AS always LEFT JOIN
                    (SELECT core, MAX(number) AS number FROM book_commit WHERE changed >= @p1 GROUP BY core) AS news
                    ON TRUE
                """,
                row =>
                    (
                        Moment: row.GetInt64(0),
                        Changed: row.IsDBNull(1)
                            ? ((CoreKey, long)?)null
                            : (new CoreKey((byte[])row.GetValue(1)), row.GetInt64(2))
                    ),
                moment
            )
        );
        return (rows[0].Moment, [.. rows.Select(row => row.Changed).OfType<(CoreKey, long)>()]);
    }

    /// <summary>Lets go of the connections.</summary>
    public void Dispose() => _database.Dispose();

    private static bool TryAdd(DbConnection connection, CoreKey core, ulong length, Hash hash, AgreedCommit commit) =>
        connection
            .Rows(
                """
                INSERT INTO book_commit
                    (core, number, length, tree_hash, signature, blocks, names, data, conflict, changed)
                SELECT @p1, @p2, @p3, @p4, @p5, @p6, @p7, @p8, @p9::bytea, txid_current()
                WHERE @p2 = 1 OR EXISTS (SELECT FROM book_commit
                    WHERE core = @p1 AND number = @p2 - 1 AND length = @p10 AND tree_hash = @p11)
                ON CONFLICT DO NOTHING RETURNING number
                """,
                row => row.GetInt64(0),
                core.Span.ToArray(),
                commit.Number,
                (long)commit.LengthBlocks,
                commit.TreeHash.Span.ToArray(),
                commit.Signature.ToArray(),
                commit.Blocks.Select(block => block.ToArray()).ToArray(),
                commit.UserData.Keys.ToArray(),
                commit.UserData.Values.Select(value => value.ToArray()).ToArray(),
                commit.Conflict?.Encode() ?? (object)DBNull.Value,
                (long)length,
                hash.Span.ToArray()
            )
            .Count > 0;

    private static string Changes(string core, string number, string held) => $"""
        SELECT number, length, tree_hash, signature, CASE WHEN is_needed THEN blocks ELSE '{EmptyArray}' END,
            CASE WHEN number > {number} THEN names ELSE '{EmptyArray}' END,
            CASE WHEN number > {number} THEN data ELSE '{EmptyArray}' END, conflict, found
        FROM (
            SELECT *, COUNT(*) OVER () AS found, SUM(pg_column_size(blocks)) FILTER (WHERE is_needed)
                OVER (ORDER BY number ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS bytes_before
            FROM (
                SELECT *, number > {number} AND length > {held} AS is_needed
                FROM book_commit WHERE core = {core} AND number >= {number} ORDER BY number LIMIT {RowsMax}) AS next
            ) AS counted
        WHERE COALESCE(bytes_before, 0) < {StoredBytesMax} ORDER BY number
        """;

    private static (List<AgreedCommit>, bool) ChangesIn(List<(AgreedCommit Commit, long Found)> rows) =>
        (rows.ConvertAll(row => row.Commit), rows.Count == RowsMax || rows.Exists(row => row.Found > rows.Count));

    private static (AgreedCommit Commit, long Found) ReadCounted(IDataRecord row) => (Read(row), row.GetInt64(8));

    private static AgreedCommit Read(IDataRecord row)
    {
        var (names, data) = ((string[])row.GetValue(5), (byte[][])row.GetValue(6));
        return new AgreedCommit
        {
            Number = row.GetInt64(0),
            LengthBlocks = (ulong)row.GetInt64(1),
            TreeHash = new Hash((byte[])row.GetValue(2)),
            Signature = (byte[])row.GetValue(3),
            Blocks = [.. ((byte[][])row.GetValue(4)).Select(block => (ReadOnlyMemory<byte>)block)],
            UserData = names
                .Zip(data, (name, value) => KeyValuePair.Create(name, (ReadOnlyMemory<byte>)value))
                .ToDictionary(),
            Conflict = row.IsDBNull(7) ? null
                : CoreConflict.TryDecode((byte[])row.GetValue(7), out var conflict) ? conflict
                : throw new ArgumentException("The evidence of a conflict is damaged."),
        };
    }

    private T Using<T>(Func<DbConnection, T> use)
    {
        try
        {
            return _database.UseNow(use);
        }
        catch (FencedException cause)
        {
            throw new IOException($"Nothing was written: {cause.Message}", cause);
        }
        catch (DbException cause)
        {
            throw new IOException("The database of the books does not answer, or refuses.", cause);
        }
    }

    private const int RowsMax = 64;
    private const int StoredBytesMax = 2 << 20;
    private const string EmptyArray = "{}";

    // Most blocks are encrypted, and the default method takes long to find out that they do not shrink.
    private const string CompressQuickly = """
        SELECT set_config(name, 'lz4', false) FROM pg_settings
        WHERE name = 'default_toast_compression' AND 'lz4' = ANY (enumvals)
        """;
}
