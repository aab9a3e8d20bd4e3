using System.Data.Common;
using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Node.Storage;
using Npgsql;

namespace Growr.Node.Clustering;

/// <summary>
/// A PostgreSQL with what the members of a cluster share, and a single node has in files. A server that is away for a
/// moment is waited for.
/// </summary>
/// <param name="connectionString">Where it is.</param>
internal sealed class SharedDatabase(string connectionString)
{
    private readonly JournalDatabase _database = JournalDatabase.PostgreSql(connectionString);

    /// <exception cref="StorageException">The database cannot be read.</exception>
    public T Read<T>(Func<DbConnection, T> read) =>
        Patiently(() =>
        {
            using var connection = new NpgsqlConnection(connectionString);
            connection.Open();
            return read(connection);
        });

    /// <summary>Changes something, all of it or nothing, while no other member changes the same.</summary>
    /// <param name="turn">What is changed.</param>
    /// <param name="change">Starts from what is there; it may be called again, as long as nothing is stored.</param>
    /// <exception cref="StorageException">Nobody knows whether it is stored.</exception>
    public T Change<T>(SharedTurn turn, Func<DbConnection, T> change) =>
        Store(connection =>
        {
            connection.Run($"SELECT pg_advisory_xact_lock({LockSpace}, {(int)turn})");
            return change(connection);
        });

    /// <summary>Changes rows in a way that does not depend on what others do at the same time.</summary>
    /// <inheritdoc cref="Change{T}"/>
    public void Change(Action<DbConnection> change) =>
        Store(connection =>
        {
            change(connection);
            return true;
        });

    private T Store<T>(Func<DbConnection, T> change) =>
        Patiently(() =>
        {
            using var connection = _database.OpenForWriting();
            using var transaction = connection.BeginTransaction();
            var done = change(connection);
            try
            {
                transaction.Commit();
            }
            catch (NpgsqlException fault)
            {
                throw new StorageException(fault);
            }
            return done;
        });

    private static T Patiently<T>(Func<T> work)
    {
        var began = Stopwatch.GetTimestamp();
        while (true)
            try
            {
                return work();
            }
            catch (Exception fault) when (StorageFaults.Of(fault) is { } kind)
            {
                if (kind != StorageFault.Gap || Stopwatch.GetElapsedTime(began) > StorageFaults.GapMax)
                    throw new StorageException(fault);
                CancellationToken.None.WaitHandle.WaitOne(StorageFaults.GapWait);
            }
    }

    /// <summary>The first half of the locks' numbers.</summary>
    internal const int LockSpace = 7404;
}

/// <summary>What one member at a time changes.</summary>
internal enum SharedTurn
{
    Release = 0,
    Organizations = 1,
    Keys = 2,
    Sealing = 3,
    Tables = 4,
    Deletions = 8,
    Members = 9,
    FundingAddresses = 10,
}
