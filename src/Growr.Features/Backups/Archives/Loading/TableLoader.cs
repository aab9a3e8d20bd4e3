using System.Data.Common;
using System.Globalization;
using Npgsql;

namespace Growr.Features.Backups.Archives;

/// <summary>Fills a database in one transaction. Without <see cref="Commit"/> it stays as it was.</summary>
/// <param name="connection">In a transaction. A caller that ends it itself neither commits nor disposes this.</param>
internal sealed class TableLoader(DbConnection connection) : IDisposable
{
    private readonly Dictionary<string, Dictionary<string, Type>> _types = [];

    public TableLoader(Database database) : this(database.With(TableSnapshot.Patient with
    {
        DeletesSecurely = database.Options.DeletesSecurely,
        Setup = database.IsFile ? "PRAGMA cache_size = -16000; BEGIN"
            : $"{PostgresDatabase.DurableCommits}; {PostgresDatabase.NoTimeLimits}; BEGIN",
    }).Open())
    {
    }

    public DbConnection Connection => connection;

    /// <summary>Columns that are newer than the rows get their defaults.</summary>
    /// <exception cref="UserError">The rows are newer than the table.</exception>
    public void Add(RowBatch batch)
    {
        if (!_types.TryGetValue(batch.Table, out var known)) _types[batch.Table] = known = TypesOf(batch.Table);
        if (batch.Columns.FirstOrDefault(column => !known.ContainsKey(column)) is { } unknown)
            throw new UserError(
                $"The backup has data of a newer growr, in {batch.Table}.{unknown}. Restore it with the "
                + "newest release that has run on the node.");
        var into =
            $"{TableSnapshot.Quoted(batch.Table)} ({string.Join(", ", batch.Columns.Select(TableSnapshot.Quoted))})";
        if (Connection is NpgsqlConnection server) Copy(server, into, batch, known);
        else Insert(into, batch);
    }

    public void Commit()
    {
        foreach (var table in _types.Keys.Where(_ => Connection is NpgsqlConnection))
            Connection.Run($"ANALYZE {TableSnapshot.Quoted(table)}");
        Connection.Run("COMMIT");
    }

    public void Dispose() => Connection.Dispose();

    private static void Copy(NpgsqlConnection server, string into, RowBatch batch, Dictionary<string, Type> types)
    {
        using var copy = server.BeginBinaryImport($"COPY {into} FROM STDIN (FORMAT BINARY)");
        foreach (var row in batch.Rows)
            copy.WriteRow([.. row.Zip(batch.Columns, (value, column) => Typed(value, types[column]))]);
        copy.Complete();
    }

    private static object? Typed(object? value, Type type) => value switch
    {
        long => Convert.ChangeType(value, type, CultureInfo.InvariantCulture),
        string day when type == typeof(DateOnly) => DateOnly.Parse(day, CultureInfo.InvariantCulture),
        _ => value,
    };

    private void Insert(string into, RowBatch batch)
    {
        Connection.KeepStatements();
        var insert = $"INSERT INTO {into} VALUES ({string.Join(", ", batch.Columns.Select((_, at) => $"@p{at + 1}"))})";
        foreach (var row in batch.Rows) Connection.Run(insert, Array.ConvertAll(row, value => value ?? DBNull.Value));
    }

    private Dictionary<string, Type> TypesOf(string table)
    {
        if (!Connection.Has(table)) return [];
        using var command = Connection.CreateCommand();
        command.CommandText = $"SELECT * FROM {TableSnapshot.Quoted(table)} LIMIT 0";
        using var reader = command.ExecuteReader();
        return Enumerable.Range(0, reader.FieldCount).ToDictionary(reader.GetName, reader.GetFieldType);
    }
}
