using System.Globalization;
using System.Text;
using Growr.Actors.Feeds;
using Growr.Host.Run;
using Growr.Node.Running;
using Growr.Node.Tenancy;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Growr.Host.Backup;

/// <summary>Makes a data folder of a backup and its keys. Until all of it is there, no node starts on it.</summary>
internal static class NodeRestore
{
    /// <returns>What was in the backup.</returns>
    /// <exception cref="UserError">Nothing was restored, and nothing is left behind.</exception>
    public static BackupNote Run(
        string backup, string keysFile, string passphrase, string folder, string? database, CancellationToken stop)
    {
        var note = BackupFile.Verify(backup, stop);
        RequireSameKind(backup, note, database);
        var keys = KeysFile.Open(keysFile, passphrase, note);
        RequireEmpty(folder);
        if (database is not null) PostgresCopy.RequireEmpty(database);
        var isNew = !Directory.Exists(folder);
        try
        {
            Fill(folder, backup, keys, note, database, stop);
            return note;
        }
        catch (Exception fault)
        {
            Clear(folder, isNew);
            throw fault switch
            {
                OperationCanceledException => new UserError("Nothing was restored, because the command was stopped."),
                NpgsqlException refused => DatabaseClaim.Unusable(refused),
                IOException or UnauthorizedAccessException or SqliteException => new UserError("Nothing was restored: "
                    + $"{fault.Message.TrimEnd('.')}. Free space, or choose another folder with --data."),
                _ => fault,
            };
        }
    }

    private static void Fill(
        string folder, string backup, Dictionary<string, byte[]> keys, BackupNote note, string? database,
        CancellationToken stop)
    {
        var mark = Path.Combine(folder, NodeFolder.RestoreMark);
        FolderFlush.Make(folder);
        using (PrivateFile.Create(mark)) { }
        FolderFlush.Flush(folder);
        BackupFile.Extract(backup, folder, stop);
        foreach (var (name, bytes) in keys) Write(Path.Combine(folder, name), bytes);
        // A backup that was made soon after another restore has it already, from then.
        var restored = Path.Combine(folder, NodeFolder.RestoredName);
        if (!File.Exists(restored)) Write(restored, Encoding.ASCII.GetBytes(Text(note.Events)));
        foreach (var entry in Entries(folder).Where(Directory.Exists))
        {
            foreach (var below in Directory.EnumerateDirectories(entry, "*", SearchOption.AllDirectories))
                FolderFlush.Flush(below);
            FolderFlush.Flush(entry);
        }
        FolderFlush.Flush(folder);
        // Last, because a database that is filled is not emptied again.
        if (database is not null)
            PostgresCopy.Load(database, Path.Combine(folder, PostgresCopy.FolderName), note.Events, stop);
        else if (Path.Combine(folder, TenantTables.AccountsFile) is var accounts && File.Exists(accounts))
            SqliteCopy.Load(accounts, note.Events);
        File.Delete(mark);
        FolderFlush.Flush(folder);
    }

    private static void Write(string path, byte[] bytes)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        using var file = PrivateFile.Create(path);
        file.Write(bytes);
        file.Flush(flushToDisk: true);
    }

    private static void RequireSameKind(string backup, BackupNote note, string? database)
    {
        if (note.IsPostgreSql && database is null)
            throw new UserError($"The events in {backup} are from a PostgreSQL database. Name an empty database with "
                + $"--database or {DatabaseOption.Variable}.");
        if (!note.IsPostgreSql && database is not null)
            throw new UserError($"The events in {backup} are files, so there is nothing for a database. Leave out "
                + $"--database and {DatabaseOption.Variable}.");
    }

    private static void RequireEmpty(string folder)
    {
        if (File.Exists(folder)) throw new UserError($"{folder} is a file. Name an empty or new folder with --data.");
        if (Directory.Exists(folder) && Entries(folder).Any())
            throw new UserError($"{folder} is not empty. Name an empty or new folder with --data.");
    }

    private static void Clear(string folder, bool isNew)
    {
        if (!Directory.Exists(folder)) return;
        foreach (var entry in Entries(folder).ToList())
            if (Directory.Exists(entry)) Directory.Delete(entry, recursive: true);
            else File.Delete(entry);
        if (isNew) Directory.Delete(folder);
    }

    // A disk of its own has this folder from the beginning.
    private static IEnumerable<string> Entries(string folder) =>
        Directory.EnumerateFileSystemEntries(folder).Where(entry => Path.GetFileName(entry) != "lost+found");

    private static string Text(long offset) => offset.ToString(CultureInfo.InvariantCulture);
}
