using System.Collections.Concurrent;
using System.Data;
using Growr.Node.Storage;
using Npgsql;

namespace Growr.Features.Core.Store;

/// <summary>Plain statements on PostgreSQL. A query is one round trip, and so is a whole commit.</summary>
/// <param name="database">Its connection string.</param>
/// <param name="holder">See <see cref="JournalDatabase.Holder"/>.</param>
internal sealed class PostgresTables(string database, string? holder) : IPlainTables
{
    private readonly ConcurrentDictionary<string, string> _texts = [];
    private readonly NpgsqlDataSource _source = new NpgsqlDataSourceBuilder($"{database};{Pool}")
        .UsePhysicalConnectionInitializer(connection => connection.Run(ByIndex), async connection =>
        {
            await using var command = new NpgsqlCommand(ByIndex, connection);
            await command.ExecuteNonQueryAsync();
        }).Build();

    public async Task<List<T>> ReadAsync<T>(Sql query, Func<IDataRecord, T> read)
    {
        await using var batch = BatchOf([query]);
        await using var reader = await batch.ExecuteReaderAsync();
        var rows = new List<T>();
        while (await reader.ReadAsync()) rows.Add(read(reader));
        return rows;
    }

    public async Task WriteAsync(IEnumerable<Sql> statements)
    {
        // PostgreSQL runs a batch as one transaction.
        await using var batch = BatchOf(holder is null ? statements : statements.Prepend(new(RequireHolder, holder)));
        try { await batch.ExecuteNonQueryAsync(); }
        catch (PostgresException taken) when (taken.SqlState == PostgresErrorCodes.DivisionByZero)
        {
            throw new StorageException(new InvalidOperationException("Another process has taken the database."));
        }
    }

    public void Dispose() => _source.Dispose();

    private NpgsqlBatch BatchOf(IEnumerable<Sql> statements)
    {
        var batch = _source.CreateBatch();
        foreach (var statement in statements)
        {
            // With named parameters Npgsql would parse the text each time.
            var command = new NpgsqlBatchCommand(
                _texts.GetOrAdd(statement.Text, text => text.Replace("@p", "$", StringComparison.Ordinal)));
            foreach (var value in statement.Values) command.Parameters.Add(ParameterOf(value));
            batch.BatchCommands.Add(command);
        }
        return batch;
    }

    // A null without a type would not fit the statement that was prepared with a text.
    private static NpgsqlParameter ParameterOf(object value) =>
        value is DBNull ? new() { Value = value, DbType = DbType.String } : new() { Value = value };

    private const string Pool = "Minimum Pool Size=0;Maximum Pool Size=8;No Reset On Close=true;Enlist=false;"
        + "Max Auto Prepare=64;Auto Prepare Min Usages=1";

    // A plan that was made for a small table is kept while the table grows. A scan that is still needed then
    // counts as so costly that the server would compile it at each run.
    private const string ByIndex = "SET enable_seqscan = off; SET jit = off";

    // Only an error keeps the rest of a batch from being stored.
    private const string RequireHolder =
        $"""SELECT 1 / count(*) FROM ({JournalDatabase.HolderQuery}) node WHERE "Value" = @p1""";
}
