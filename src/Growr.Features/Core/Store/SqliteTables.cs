using System.Data;
using Microsoft.Data.Sqlite;

namespace Growr.Features.Core.Store;

/// <summary>Plain statements on <c>accounts.db</c>, over a few connections that stay open.</summary>
internal sealed class SqliteTables(string file) : IPlainTables
{
    private readonly Stack<SqliteConnection> _idle = [];
    private bool _isDisposed;

    public Task<List<T>> ReadAsync<T>(Sql query, Func<IDataRecord, T> read) =>
        Task.FromResult(Use(connection => connection.Rows(query.Text, read, query.Values)));

    public Task WriteAsync(IEnumerable<Sql> statements) => Task.FromResult(Use(connection =>
    {
        connection.Run("BEGIN IMMEDIATE");
        foreach (var statement in statements) connection.Run(statement.Text, statement.Values);
        connection.Run("COMMIT");
        return true;
    }));

    public void Dispose()
    {
        lock (_idle)
        {
            _isDisposed = true;
            while (_idle.TryPop(out var connection)) connection.Dispose();
        }
    }

    /// <summary>After a fault the connection is closed, which rolls its transaction back.</summary>
    private T Use<T>(Func<SqliteConnection, T> work)
    {
        SqliteConnection? connection;
        lock (_idle) _idle.TryPop(out connection);
        try
        {
            if (connection is null)
            {
                connection = new SqliteConnection($"{file};Pooling=false");
                connection.Open();
                connection.KeepStatements();
            }
            var outcome = work(connection);
            if (TryKeep(connection)) connection = null;
            return outcome;
        }
        finally { connection?.Dispose(); }
    }

    private bool TryKeep(SqliteConnection connection)
    {
        lock (_idle)
        {
            if (_isDisposed || _idle.Count >= IdleMax) return false;
            _idle.Push(connection);
            return true;
        }
    }

    // Each has a page cache of up to 2 MB.
    private static readonly int IdleMax = 2 * Environment.ProcessorCount + 2;
}
