using Growr.Node.Storage;
using Npgsql;

namespace Growr.Node.Clustering;

/// <summary>Lets one member at a time do something that is more than a transaction.</summary>
internal static class ClusterLock
{
    /// <returns>Holds the lock until it is disposed; that of a frozen member ends after a minute.</returns>
    /// <exception cref="StorageException">The database is away, or another member takes too long.</exception>
    public static async Task<IAsyncDisposable> TakeAsync(string database, SharedTurn turn)
    {
        var connection = new NpgsqlConnection(
            new NpgsqlConnectionStringBuilder(database) { Pooling = false }.ConnectionString
        );
        try
        {
            await connection.OpenAsync();
            await using var command = connection.CreateCommand();
            command.CommandText = $"""
                BEGIN;
                SET LOCAL lock_timeout = '15s';
                SET LOCAL idle_in_transaction_session_timeout = '60s';
                SELECT pg_advisory_xact_lock({SharedDatabase.LockSpace}, {(int)turn})
                """;
            await command.ExecuteNonQueryAsync();
            return connection;
        }
        catch (NpgsqlException fault)
        {
            await connection.DisposeAsync();
            throw new StorageException(fault);
        }
    }
}
