using Growr.Actors.Common;
using Growr.Host.Run;
using Growr.Node.Running;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Backup;

/// <summary>
/// Copies files of SQLite that another process may be writing. As plain files they would lack what is still in the log
/// beside them.
/// </summary>
internal static class SqliteCopy
{
    /// <summary>Copies files as they are at one moment, and checks the copies.</summary>
    /// <param name="names">Files in the folder; the first is the first to be held.</param>
    /// <param name="from">The folder.</param>
    /// <param name="to">A folder without files of these names.</param>
    /// <param name="stop">Ends it between two files.</param>
    /// <exception cref="UserError">A file is damaged.</exception>
    /// <exception cref="SqliteException">A file cannot be read, or the disk is full.</exception>
    public static void Save(IReadOnlyList<string> names, string from, string to, CancellationToken stop)
    {
        var held = new List<SqliteConnection>();
        try
        {
            foreach (var name in names)
            {
                var source = Open(Path.Combine(from, name), SqliteOpenMode.ReadWrite);
                held.Add(source);
                // From the first read on it sees what was stored then, and keeps no writer from going on.
                source.Scalar("BEGIN");
                source.Scalar("SELECT COUNT(*) FROM sqlite_master");
            }
            foreach (var (source, name) in held.Zip(names))
            {
                stop.ThrowIfCancellationRequested();
                using var copy = Open(Path.Combine(to, name), SqliteOpenMode.ReadWriteCreate);
                source.BackupDatabase(copy);
            }
        }
        finally { held.ForEach(source => source.Dispose()); }
        foreach (var name in names)
        {
            stop.ThrowIfCancellationRequested();
            using var copy = Open(Path.Combine(to, name), SqliteOpenMode.ReadWrite);
            copy.Scalar("PRAGMA journal_mode = DELETE");      // one file, with nothing beside it
            // The quick check does not compare indexes with their tables.
            if (copy.Scalar("PRAGMA integrity_check(1)") is not "ok")
                throw new UserError($"{Path.Combine(from, name)} is damaged, so there is no new backup. Keep the older "
                    + "backups, and restore the newest one.");
        }
    }

    /// <summary>Prepares the copy of the accounts for a node that goes on from it.</summary>
    public static void Load(string accounts, long events)
    {
        using var connection = Open(accounts, SqliteOpenMode.ReadWrite);
        RestoredTables.Prepare(Composition.Features, connection, events);
    }

    private static SqliteConnection Open(string path, SqliteOpenMode mode) =>
        new SqliteDatabase(path, DatabaseOptions.Unpooled with { Parameters = $"Mode={mode}" }).Open();
}
