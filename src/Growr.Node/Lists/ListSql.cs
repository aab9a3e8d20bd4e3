using System.Data;
using System.Data.Common;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Growr.Node.Lists;

/// <summary>One organization's use of a connection to the tables. Statements get its ID as <c>@p1</c>.</summary>
public sealed class ListSql(DbConnection connection, TenantId tenant)
{
    public bool IsFile => connection is SqliteConnection;

    public static T Read<T>(CheckpointTables database, TenantId tenant, Func<ListSql, T> read) =>
        database.Use(connection => read(new(connection, tenant)));

    /// <summary>One transaction. Those of an organization run one after the other, in all processes.</summary>
    public static void Change(CheckpointTables database, TenantId tenant, Action<ListSql> change) =>
        database.Change(tenant, connection =>
        {
            connection.Lock(new(Locks.Lists, tenant.Value));
            change(new(connection, tenant));
        });

    /// <summary>Several reads that see the same commits, and stop no writer.</summary>
    public T AtOneMoment<T>(Func<T> read)
    {
        using var transaction = connection is SqliteConnection file
            ? file.BeginTransaction(deferred: true)
            : connection.BeginTransaction(IsolationLevel.RepeatableRead);
        return read();
    }

    /// <summary>The type of texts that sort byte by byte.</summary>
    public static string TextIn(CheckpointTables database) => database.IsFile ? "TEXT" : "TEXT COLLATE \"C\"";

    public void Run(string text, params ReadOnlySpan<object> values) => connection.Run(text, [tenant.Value, .. values]);

    public List<T> Rows<T>(string text, Func<Fields, T> read, params ReadOnlySpan<object> values) =>
        connection.Rows(text, row => read(new(row)), [tenant.Value, .. values]);

    /// <summary>Runs a statement for each row. PostgreSQL gets it once, and the rows in batches.</summary>
    public void RunEach(string text, IEnumerable<object[]> rows)
    {
        if (connection is not NpgsqlConnection server)
        {
            foreach (var row in rows)
                Run(text, row);
            return;
        }
        var positional = text.Replace("@p", "$", StringComparison.Ordinal);
        foreach (var some in rows.Chunk(BatchMax))
        {
            using var batch = new NpgsqlBatch(server);
            foreach (var row in some)
            {
                var command = new NpgsqlBatchCommand(positional);
                foreach (var value in row.Prepend(tenant.Value))
                    command.Parameters.Add(new NpgsqlParameter { Value = value });
                batch.BatchCommands.Add(command);
            }
            if (some.Length >= PreparedFrom)
                batch.Prepare();
            batch.ExecuteNonQuery();
        }
    }

    /// <summary>The parameters for the organization and so many values.</summary>
    internal static string Parameters(int count) =>
        string.Join(", ", Enumerable.Range(1, count + 1).Select(at => $"@p{at}"));

    private const int BatchMax = 2_000;
    private const int PreparedFrom = 8;
}
