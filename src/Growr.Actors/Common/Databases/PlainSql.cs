using System.Data;
using System.Data.Common;
using System.Runtime.CompilerServices;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Common;

/// <summary>Statements that SQLite and PostgreSQL both take; their parameters are <c>@p1</c>, <c>@p2</c> and so on.</summary>
public static class PlainSql
{
    private static readonly ConditionalWeakTable<DbConnection, Dictionary<string, DbCommand>> Kept = [];

    /// <summary>For a connection to SQLite that stays open: each statement is compiled only once.</summary>
    public static void KeepStatements(this DbConnection connection)
    {
        if (connection is SqliteConnection) Kept.TryAdd(connection, []);
    }

    public static void Run(this DbConnection connection, string text, params ReadOnlySpan<object> values)
    {
        using var statement = new Statement(connection, text, values);
        statement.Command.ExecuteNonQuery();
    }

    /// <summary>The first column of the first row; null if there is no row.</summary>
    public static object? Scalar(this DbConnection connection, string text) =>
        connection.Rows(text, row => row.GetValue(0)).FirstOrDefault();

    /// <summary>Takes a lock until the transaction ends. The writer of a file is alone anyway.</summary>
    public static void Lock(this DbConnection connection, DatabaseLock turn)
    {
        if (connection is not SqliteConnection) connection.Run(turn.Statement, turn.Key);
    }

    public static List<T> Rows<T>(
        this DbConnection connection,
        string text,
        Func<IDataRecord, T> read,
        params ReadOnlySpan<object> values
    )
    {
        using var statement = new Statement(connection, text, values);
        using var reader = statement.Command.ExecuteReader();
        var rows = new List<T>();
        while (reader.Read())
            rows.Add(read(reader));
        return rows;
    }

    /// <summary>Whether the database has a table or an index of this name.</summary>
    public static bool Has(this DbConnection connection, string name)
    {
        var query = connection is SqliteConnection
            ? "SELECT 1 FROM sqlite_master WHERE name = @p1"
            : "SELECT 1 WHERE to_regclass(@p1) IS NOT NULL";
        return connection.Rows(query, _ => true, name).Count > 0;
    }

    /// <summary>Makes an index that is missing. IF NOT EXISTS alone stops the table's writers in any case.</summary>
    internal static void MakeIndex(this DbConnection connection, string name, string on)
    {
        if (!connection.Has(name))
            connection.Run($"CREATE INDEX IF NOT EXISTS {name} ON {on}");
    }

    internal static async Task ExecuteAsync(this DbConnection connection, string text, CancellationToken stop = default)
    {
        await using var command = Command(connection, text, []);
        await command.ExecuteNonQueryAsync(stop);
    }

    internal static DbCommand Command(DbConnection connection, string text, ReadOnlySpan<object> values)
    {
        var command = connection.CreateCommand();
        command.CommandText = text;
        for (var i = 0; i < values.Length; i++)
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.Value) = ($"@p{i + 1}", values[i]);
            command.Parameters.Add(parameter);
        }
        return command;
    }

    /// <summary>Takes the compiled command for a text away from its connection; null if it keeps none.</summary>
    internal static DbCommand? TakeKept(DbConnection connection, string text) =>
        Kept.TryGetValue(connection, out var kept) && kept.Remove(text, out var known) ? known : null;

    /// <summary>Gives a used command to its connection, or disposes it if that keeps none.</summary>
    internal static void Keep(DbCommand command)
    {
        if (command.Connection is not { } connection || !Kept.TryGetValue(connection, out var kept)
            || !kept.TryAdd(command.CommandText, command))
            command.Dispose();
        // Those that are used often come back at once, and the others make room.
        else if (kept.Count > KeptMax)
        {
            foreach (var one in kept.Values) one.Dispose();
            kept.Clear();
        }
    }

    private const int KeptMax = 400;

    /// <summary>A command for one use. It goes back to its connection if that keeps them.</summary>
    private readonly struct Statement : IDisposable
    {
        public Statement(DbConnection connection, string text, ReadOnlySpan<object> values)
        {
            if (TakeKept(connection, text) is not { } known)
            {
                Command = PlainSql.Command(connection, text, values);
                return;
            }
            // A connection shows its transaction only through a new command.
            using (var fresh = connection.CreateCommand()) known.Transaction = fresh.Transaction;
            for (var i = 0; i < Math.Min(values.Length, known.Parameters.Count); i++)
                known.Parameters[i].Value = values[i];
            Command = known;
        }

        public DbCommand Command { get; }

        public void Dispose() => Keep(Command);
    }
}
