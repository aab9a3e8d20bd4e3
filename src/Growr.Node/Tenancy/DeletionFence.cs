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
                Close(database, Names, owner);
    }

    /// <summary>Refuses only events, because a moved organization still gets letters and audit entries.</summary>
    public void CloseJournal(TenantId moved)
    {
        var guard = Journal with { List = MovedNames, Message = "The organization has moved." };
        tables.Events.Change(Locks.Deletions, connection =>
        {
            connection.Run($"CREATE TABLE IF NOT EXISTS {MovedNames} (name text PRIMARY KEY)");
            Install(connection, tables.Events.IsFile, guard);
        });
        Close(tables.Events, MovedNames, moved.Value);
    }

    public IEnumerable<TenantId> WithClosedJournal() => tables.Events.Use(connection => connection.Has(MovedNames)
        ? connection.Rows($"SELECT name FROM {MovedNames}", row => new TenantId(row.GetString(0)))
        : []);

    public static void OpenJournal(DbConnection events, TenantId tenant)
    {
        if (events.Has(MovedNames))
            events.Run($"DELETE FROM {MovedNames} WHERE name = @p1", tenant.Value);
    }

    /// <summary>Lets the caller's transaction alone add events to a journal that stays closed.</summary>
    public static void AddDespite(DbConnection events, TenantId tenant, Action add)
    {
        OpenJournal(events, tenant);
        add();
        if (events.Has(MovedNames))
            events.Run($"INSERT INTO {MovedNames} VALUES (@p1) ON CONFLICT DO NOTHING", tenant.Value);
    }

    private static void Close(Database database, string list, string owner) =>
        database.Change(Locks.Deletions, connection =>
        {
            connection.Lock(new(Locks.Closed, owner));
            connection.Run($"INSERT INTO {list} VALUES (@p1) ON CONFLICT DO NOTHING", owner);
        });

    private Guard Journal => new("journal", tables.OwnerOf("NEW.persistence_id"));

    private Guard[] Guards =>
    [
        Journal,
        new("book_commit", "encode(NEW.core, 'hex')"),
        new("growr_document", "NEW.tenant"),
        .. from table in tables.OfFeatures
           where table.Owner.Column is not null
           select new Guard(table.Name, $"NEW.\"{table.Owner.Column}\"", table.Owner.InsteadOfRefusal),
    ];

    private static void Install(DbConnection connection, bool isFile, Guard guard)
    {
        var name = $"{guard.List}_{guard.Table}";
        var isClosed = $"EXISTS (SELECT 1 FROM {guard.List} WHERE name = {guard.Owner})";
        if (isFile)
        {
            connection.Run($"""
                CREATE TRIGGER IF NOT EXISTS {name} AFTER INSERT ON {guard.Table} WHEN {isClosed}
                BEGIN {guard.Instead ?? $"SELECT RAISE(ABORT, '{guard.Message}')"}; END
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
                    {guard.Instead ?? $"RAISE check_violation USING MESSAGE = '{guard.Message}'"};
                END IF;
                RETURN NULL;
            END $$
            """);
        connection.Run($"CREATE TRIGGER {name} AFTER INSERT ON {guard.Table} FOR EACH ROW EXECUTE FUNCTION {name}()");
    }

    /// <param name="Table">Which is guarded.</param>
    /// <param name="Owner">Whose a new row is, in SQL.</param>
    /// <param name="Instead">What is done instead of a refusal.</param>
    private sealed record Guard(string Table, string Owner, string? Instead = null)
    {
        public string List { get; init; } = Names;
        public string Message { get; init; } = "The organization was deleted.";
    }

    private const string MovedNames = "growr_moved";
    private const string FindTrigger = "SELECT FROM pg_trigger WHERE tgname = @p1 AND tgrelid = to_regclass(@p2)";
}
