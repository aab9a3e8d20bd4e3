using System.Data.Common;
using Akka.Persistence.Sql.Journal.Types;

namespace Growr.Actors.Common;

/// <summary>Writes the journal in PostgreSQL: fence, events and questions of a commit are one prepared batch.</summary>
internal sealed class ServerSession(DbConnection connection, PostgresDatabase server, HomeFence? homes)
    : JournalSession(connection)
{
    private readonly Dictionary<string, DbCommand> _commands = [];

    public override Dictionary<string, long> Do(JournalRow[] rows, string[] persistenceIds)
    {
        if (_commands.Count == 0) GetReady();
        TenantId[] writers = [.. TenantsOf(rows.Select(row => row.PersistenceId))];
        homes?.EnsureStored(writers);
        // Whoever asks for the newest event is about to read them all: from here on nobody else adds any.
        int[] read = [.. TenantsOf(persistenceIds).Select(EntityExtractor.ShardOf)];
        homes?.Take(Connection, read.Where(slot => !homes.Holds(slot)));
        int[] slots = [.. writers.Select(EntityExtractor.ShardOf).Union(read).Order()];
        object[] asked = [slots, homes?.EpochsOf(slots) ?? [], server.Holder ?? "", persistenceIds];
        try
        {
            if (rows is []) return Run($"{HomeGuard}{Highest}", asked);
            using var receipt = server.BeginReceipt(Connection);
            using var transaction = Connection.BeginTransaction();
            var raising = receipt is null ? "" : RaiseReceipt;
            var numbers = Run(
                $"{HomeGuard}{HolderGuard}{Append}{Orphans}{raising}{(persistenceIds is [] ? "" : Highest)}",
                [.. asked, .. ColumnsOf(rows), receipt?.Lane ?? "", receipt?.Number ?? 0]);
            StandbyWait.Commit(transaction);
            receipt?.Confirm();
            return numbers;
        }
        catch (DbException fault) when (fault.SqlState == DivisionByZero)
        {
            if (homes is null) throw new InvalidOperationException("Another growr process uses this database now.");
            homes.Enter(Connection, slots);     // finds out which one is lost
            throw;
        }
    }

    public override void Dispose()
    {
        foreach (var command in _commands.Values) command.Dispose();
        base.Dispose();
    }

    private void GetReady()
    {
        if (homes is not null) Connection.Run(HomeFence.Guard);
        Connection.Run(PostgresDatabase.TimeLimit(TimeoutSeconds));
        // A plan is kept, and one that was made for an empty journal would read all rows.
        Connection.Run("""
            SET enable_seqscan = off; SET enable_sort = off; SET jit = off; SET plan_cache_mode = force_generic_plan
            """);
    }

    private Dictionary<string, long> Run(string text, object[] values)
    {
        if (!_commands.TryGetValue(text, out var command))
            command = _commands[text] = PlainSql.Command(Connection, text, values);
        for (var i = 0; i < values.Length; i++) command.Parameters[i].Value = values[i];
        command.Prepare();
        using var reader = command.ExecuteReader();
        var numbers = new Dictionary<string, long>();
        do
        {
            while (reader.Read())
                if (reader.FieldCount == 2) numbers[reader.GetString(0)] = reader.GetInt64(1);
                else if (reader.FieldCount == 3) throw Orphan(reader.GetString(0), reader.GetInt64(1));
        }
        while (reader.NextResult());
        return numbers;
    }

    private static FencedException Orphan(string entity, long number) =>
        new($"Event {number} of {entity} was not stored, because the database lacks the one before it.");

    private static object[] ColumnsOf(JournalRow[] rows)
    {
        return
        [
            Of(row => row.Timestamp), Of(row => row.PersistenceId), Of(row => row.SequenceNumber),
            Of(row => row.Message), Of(row => row.Tags), Of(row => row.Manifest), Of(row => row.Identifier),
            Of(row => row.WriterUuid),
        ];

        T[] Of<T>(Converter<JournalRow, T> column) => Array.ConvertAll(rows, column);
    }

    private IEnumerable<TenantId> TenantsOf(IEnumerable<string> persistenceIds) =>
        homes is null ? [] : persistenceIds.Select(id => EntityId.Parse(id).Tenant);

    private string HomeGuard => homes is null ? "" : HomeFence.EnterStatements;

    // Only an error keeps the rest of a batch from running.
    private string HolderGuard => server.Holder is null ? ""
        : $"""SELECT 1 / count(*) FROM ({PostgresDatabase.HolderQuery}) node WHERE "Value" = @p3;""";

    private const string DivisionByZero = "22012";

    private const string Append = $"{Insert} SELECT FALSE, * FROM unnest(@p5, @p6, @p7, @p8, @p9, @p10, @p11, @p12);";

    private static readonly string RaiseReceipt = $"{Receipts.Raising("@p13", "@p14")};";

    // The events that lack their predecessors. Its three columns tell its rows from those of the other statements.
    private const string Orphans = """
        SELECT id, number, NULL FROM unnest(@p6, @p7) added (id, number) WHERE number > 1 AND (
            SELECT persistence_id = id AND sequence_number = number - 1 FROM journal
            WHERE (persistence_id, sequence_number) < (id, number)
            ORDER BY persistence_id DESC, sequence_number DESC LIMIT 1) IS NOT TRUE;
        """;

    // Only the unique index has this order.
    private const string Highest = """
        SELECT id, coalesce((
            SELECT CASE WHEN persistence_id = id THEN sequence_number END FROM journal WHERE persistence_id <= id
            ORDER BY persistence_id DESC, sequence_number DESC LIMIT 1), 0)
        FROM unnest(@p4) id
        """;
}
