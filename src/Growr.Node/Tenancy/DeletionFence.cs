using System.Data.Common;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;

namespace Growr.Node.Tenancy;

/// <summary>
/// Has the database refuse new rows of deleted organizations, whoever sends them: a request that was under way, or a
/// member that has not heard of the deletion. The triggers come with the first deletion, so other nodes pay nothing.
/// </summary>
internal sealed class DeletionFence(TenantTables tables)
{
    /// <summary>The table of those whose rows are refused.</summary>
    public const string Names = CheckpointTables.ClosedTable;

    public static void MakeTable(DbConnection connection) =>
        connection.Run($"CREATE TABLE IF NOT EXISTS {Names} (name text PRIMARY KEY)");

    /// <summary>Makes the triggers that are missing. Backups do not contain them.</summary>
    public void Install()
    {
        foreach (var database in tables.All)
        {
            database.Change(Locks.Deletions, MakeTable);
            foreach (var guard in Guards.Where(guard => database.Has(guard.Table)))
                database.Change(Locks.Deletions, connection => Install(connection, database.IsFile, guard));
        }
    }

    /// <summary>When it returns, all rows that will ever have these owners are there to be deleted.</summary>
    /// <param name="owners">The ID of an organization, and the keys of its books in hex.</param>
    public void Close(IReadOnlyList<string> owners)
    {
        foreach (var database in tables.All)
            foreach (var owner in owners)
                database.Change(Locks.Deletions, connection =>
                {
                    connection.Lock(new(Locks.Closed, owner));
                    connection.Run($"INSERT INTO {Names} VALUES (@p1) ON CONFLICT DO NOTHING", owner);
                });
    }

    private Guard[] Guards =>
    [
        new("journal", tables.OwnerOf("NEW.persistence_id")),
        new("book_commit", "encode(NEW.core, 'hex')"),
        new("growr_document", "NEW.tenant"),
        .. from table in tables.OfFeatures
           where table.Owner.Column is not null
           select new Guard(table.Name, $"NEW.\"{table.Owner.Column}\"", table.Owner.InsteadOfRefusal),
    ];

    private static void Install(DbConnection connection, bool isFile, Guard guard)
    {
        var (name, isClosed) = ($"{Names}_{guard.Table}", $"EXISTS (SELECT 1 FROM {Names} WHERE name = {guard.Owner})");
        if (isFile)
        {
            connection.Run($"""
                CREATE TRIGGER IF NOT EXISTS {name} AFTER INSERT ON {guard.Table} WHEN {isClosed}
                BEGIN {guard.Instead ?? $"SELECT RAISE(ABORT, '{Message}')"}; END
                """);
            return;
        }
        if (connection.Rows(FindTrigger, _ => true, name, guard.Table).Count > 0)
            return;
        // Writers of the table wait behind this lock.
        connection.Run("SET LOCAL lock_timeout = '2s'");
        connection.Run($"""
            CREATE OR REPLACE FUNCTION {name}() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                PERFORM pg_advisory_xact_lock_shared({Locks.Closed}, hashtext({guard.Owner}));
                IF {isClosed} THEN
                    {guard.Instead ?? $"RAISE check_violation USING MESSAGE = '{Message}'"};
                END IF;
                RETURN NULL;
            END $$
            """);
        connection.Run($"CREATE TRIGGER {name} AFTER INSERT ON {guard.Table} FOR EACH ROW EXECUTE FUNCTION {name}()");
    }

    /// <param name="Table">Which is guarded.</param>
    /// <param name="Owner">Whose a new row is, in SQL.</param>
    /// <param name="Instead">What is done instead of a refusal.</param>
    private sealed record Guard(string Table, string Owner, string? Instead = null);

    private const string Message = "The organization was deleted.";
    private const string FindTrigger = "SELECT FROM pg_trigger WHERE tgname = @p1 AND tgrelid = to_regclass(@p2)";
}
