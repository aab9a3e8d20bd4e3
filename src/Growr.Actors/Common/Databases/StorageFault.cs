using Microsoft.Data.Sqlite;
using Npgsql;

namespace Growr.Actors.Common;

/// <summary>Why a unit of work came to nothing.</summary>
public enum StorageFault
{
    /// <summary>Somebody else changed the same rows first. Done again, the unit starts from what they left.</summary>
    Conflict,

    /// <summary>The server is away, mostly for a moment, and stored nothing.</summary>
    Gap,

    /// <summary>The database takes nothing, for example because its disk is full.</summary>
    Failure,
}

/// <summary>
/// Tells faults of a database from our own, such as a wrong statement. EF Core and Npgsql wrap them in several ways.
/// </summary>
public static class StorageFaults
{
    // A server that is restarted is back within seconds.
    public static readonly TimeSpan GapMax = TimeSpan.FromSeconds(6);
    public static readonly TimeSpan GapWait = TimeSpan.FromMilliseconds(200);

    /// <summary>Whether a request has failed only because the database is away, so that its client should retry.
    /// </summary>
    public static bool IsOutage(Exception? fault) => fault is StorageException || Of(fault) == StorageFault.Gap;

    /// <returns>Null when the database is not at fault, or the fault is a <see cref="StorageException"/>
    /// already.</returns>
    public static StorageFault? Of(Exception? fault) =>
        fault switch
        {
            null or StorageException => null,
            SqliteException sqlite => Of(sqlite),
            PostgresException refused => Of(refused),
            NpgsqlException => StorageFault.Gap, // the connection was lost, or there is none
            _ => Of(fault.InnerException),
        };

    private static StorageFault? Of(SqliteException fault) =>
        fault.SqliteErrorCode switch
        {
            SQLitePCL.raw.SQLITE_CONSTRAINT => StorageFault.Conflict,
            SQLitePCL.raw.SQLITE_ERROR
            or SQLitePCL.raw.SQLITE_MISMATCH
            or SQLitePCL.raw.SQLITE_MISUSE
            or SQLitePCL.raw.SQLITE_RANGE => null,
            _ => StorageFault.Failure,
        };

    private static StorageFault? Of(PostgresException fault) =>
        fault.SqlState switch
        {
            PostgresErrorCodes.SerializationFailure or PostgresErrorCodes.DeadlockDetected => StorageFault.Conflict,
            PostgresErrorCodes.TooManyConnections or PostgresErrorCodes.QueryCanceled => StorageFault.Gap,
            PostgresErrorCodes.ReadOnlySqlTransaction => StorageFault.Gap, // another server is being promoted
            _ => fault.SqlState[..2] switch
            {
                "23" => StorageFault.Conflict, // a unique key was taken
                "08" or "57" => StorageFault.Gap, // the server ends, or is starting
                "25" or "53" or "55" or "58" or "XX" => StorageFault.Failure, // disk full, locked, damaged
                _ => null,
            },
        };
}
