using System.Data.Common;
using System.Diagnostics;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Node.Custody;

/// <summary>
/// Wrapped keys in a table, which the members of a cluster share. What files would have is in the rows, so that either
/// can be made of the other.
/// </summary>
internal sealed class CustodyRows(Database database) : ICustody
{
    /// <summary>The one table that backups of data must not contain.</summary>
    public const string TableName = "growr_key";

    private readonly Lock _turn = new();
    private long _cleanedAt;

    public bool IsShared => true;

    /// <summary>Makes the table, and fills it.</summary>
    public static void MakeTable(DbConnection connection, IEnumerable<(string Name, byte[] Content)> keys)
    {
        connection.Run(
            $"CREATE TABLE {TableName} (name text PRIMARY KEY, version bigint NOT NULL, content bytea NOT NULL)"
        );
        foreach (var (name, content) in keys)
            Write(connection, name, content);
    }

    public Kept<T>? Read<T>(string name, long newerThan)
        where T : class
    {
        var found = database.Use(connection =>
            connection.Rows(
                $"SELECT content, version FROM {TableName} WHERE name = @p1 AND version > @p2",
                row => ((byte[])row.GetValue(0), row.GetInt64(1)),
                name,
                newerThan
            )
        );
        if (found is not [var (content, version)])
            return null;
        try
        {
            return new Kept<T>(CustodyFile.Parse<T>(content), version);
        }
        catch (JsonException)
        {
            throw new UserError($"The row {name} in {TableName} is damaged. Restore it from a backup of the keys.");
        }
    }

    /// <summary>All keys, as files would have them. With a folder, the other folders are left out.</summary>
    public Dictionary<string, byte[]> All(string? folder = null) =>
        database
            .Use(connection =>
                connection.Rows(
                    $"SELECT name, content FROM {TableName} WHERE name LIKE @p1 "
                        + "AND (name NOT LIKE '%/%' OR name LIKE @p2)",
                    row => (row.GetString(0), (byte[])row.GetValue(1)),
                    "%.json",
                    $"{folder}%"
                )
            )
            .ToDictionary();

    public T Change<T>(Func<ICustodyChange, T> change)
    {
        lock (_turn)
            return database.Change(Locks.Keys, connection => change(new RowChange(connection)));
    }

    /// <summary>
    /// Takes destroyed keys out of the table's file, too, where PostgreSQL leaves them until it needs the space.
    /// </summary>
    /// <returns>False when somebody still reads the table as it was before; to be called again later.</returns>
    public bool Clean() =>
        database.Use(connection =>
        {
            if (connection.Rows($"SELECT 1 FROM {TableName} WHERE name = @p1", row => 0, Destroyed).Count == 0)
                return true;
            // Nobody gets a key while this is done.
            if (_cleanedAt > 0 && Stopwatch.GetElapsedTime(_cleanedAt) < BetweenCleans)
                return false;
            if (connection.Rows(DestroyedForAll, row => row.GetInt64(0), Destroyed) is not [var seen])
                return false;
            try
            {
                connection.Run($"SET lock_timeout = '{CleanLockSecondsMax}s'");
                connection.Run($"VACUUM (FULL) {TableName}");
            }
            catch (PostgresException busy) when (busy.SqlState == PostgresErrorCodes.LockNotAvailable)
            {
                return false;
            }
            connection.Run($"DELETE FROM {TableName} WHERE name = @p1 AND version = @p2", Destroyed, seen);
            _cleanedAt = Stopwatch.GetTimestamp();
            return true;
        });

    /// <returns>Its version: 1 when there was nothing of this name.</returns>
    private static long Write(DbConnection connection, string name, byte[] content) =>
        connection.Rows(
            $"""
            INSERT INTO {TableName} (name, version, content) VALUES (@p1, 1, @p2)
            ON CONFLICT (name) DO UPDATE SET version = {TableName}.version + 1, content = excluded.content
            RETURNING version
            """,
            row => row.GetInt64(0),
            name,
            content
        )[0];

    private sealed class RowChange(DbConnection connection) : ICustodyChange
    {
        public IReadOnlyList<string> NamesIn(string folder) =>
            connection.Rows(
                $"SELECT name FROM {TableName} WHERE starts_with(name, @p1)",
                row => row.GetString(0),
                $"{folder}/"
            );

        public Kept<T> Write<T>(string name, T content)
            where T : class
        {
            var version = CustodyRows.Write(connection, name, CustodyFile.BytesOf(content));
            if (version > 1)
                Note();
            return new Kept<T>(content, version);
        }

        public void Destroy(string name)
        {
            connection.Run($"DELETE FROM {TableName} WHERE name = @p1", name);
            Note();
        }

        private void Note() => CustodyRows.Write(connection, Destroyed, []);
    }

    /// <summary>The row that says to which database the keys belong.</summary>
    internal const string Pair = "cluster";

    /// <summary>A row that is there while the table's file may have keys that were destroyed.</summary>
    internal const string Destroyed = "destroyed";

    // Whoever began to read before they were destroyed keeps them in the file, even through a VACUUM. This session is
    // among those: while a change anywhere on the server is older, it reads from before, too.
    private const string DestroyedForAll = $"""
        SELECT version FROM {TableName} one WHERE name = @p1 AND NOT EXISTS (
            SELECT FROM pg_stat_activity other WHERE other.datname = current_database()
                AND age(other.backend_xmin) >= age(one.xmin))
        """;

    private const int CleanLockSecondsMax = 2;
    private static readonly TimeSpan BetweenCleans = TimeSpan.FromMinutes(1);
}
