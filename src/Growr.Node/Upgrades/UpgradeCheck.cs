using System.Data.Common;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Node.Custody;
using Growr.Node.Running;
using Growr.Node.Tenancy;
using Microsoft.Data.Sqlite;

namespace Growr.Node.Upgrades;

/// <summary>Finds what would stop an upgrade halfway, while the previous release can still run on the data.</summary>
internal static class UpgradeCheck
{
    /// <exception cref="UserError">The disk is too full, or a file is damaged.</exception>
    public static void Require(string folder, KeyStore keys, bool hasDatabase)
    {
        RequireRoom(folder);
        if (NodeFolder.IsOfCluster(folder))
            return;
        var ring = Path.Combine(folder, NodeFolder.CustodyName, KeyRing.Name);
        if (!new KeyRing(keys, ring).MastersOpen())
            throw Damaged(Path.Combine(folder, KeyStore.FileName), $"it does not open {ring}");
        if (new OrganizationFile(folder).Read() is [] || hasDatabase)
            return;
        RequireSound(Path.Combine(folder, NodeFolder.JournalName));
        RequireSound(Path.Combine(folder, TenantTables.AccountsFile));
    }

    /// <summary>Reads a file of SQLite, and leaves no empty one if it is missing.</summary>
    /// <exception cref="UserError">It is damaged.</exception>
    public static T Read<T>(string path, Func<DbConnection, T> read)
    {
        try
        {
            return FileOrEmpty(path).UseNow(read);
        }
        catch (SqliteException fault) when (SqliteDatabase.IsDamage(fault))
        {
            throw Damaged(path, fault.Message);
        }
    }

    public static SqliteDatabase FileOrEmpty(string path) =>
        new(File.Exists(path) ? path : ":memory:", DatabaseOptions.Unpooled);

    // A migration may copy any table of the accounts.
    private static void RequireRoom(string folder)
    {
        var accounts = new FileInfo(Path.Combine(folder, TenantTables.AccountsFile));
        var neededBytes = SpareBytes + (accounts.Exists ? accounts.Length : 0);
        var freeBytes = new DriveInfo(folder).AvailableFreeSpace;
        if (freeBytes < neededBytes)
            throw new UserError($"The upgrade needs {neededBytes / Megabyte + 1} MB on the disk of {folder}, and "
                + $"{freeBytes / Megabyte} MB are free. The data was not upgraded. Free space, and start again.");
    }

    // SQLite takes an empty file for a new database.
    private static void RequireSound(string path)
    {
        if (new FileInfo(path) is { Exists: true, Length: 0 })
            throw Damaged(path, "it is empty");
        var verdict = Read(path, file => file.Rows("PRAGMA quick_check(1)", row => row.GetString(0)))[0];
        if (verdict != "ok")
            throw Damaged(path, verdict);
    }

    private static UserError Damaged(string path, string cause) =>
        new($"{path} is damaged ({cause.ReplaceLineEndings(" ").TrimEnd('.')}). Restore the newest good backup.");

    private const long Megabyte = 1_000_000;
    private const long SpareBytes = 64 * Megabyte;
}
