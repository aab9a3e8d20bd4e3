using Growr.Actors.Common;
using Growr.Node.Running;
using Growr.Node.Tenancy;
using Microsoft.Data.Sqlite;

namespace Growr.Node.Upgrades;

/// <summary>Finds what would stop an upgrade halfway, while the previous release can still run on the data.</summary>
internal static class UpgradeCheck
{
    /// <exception cref="UserError">The disk is too full, or a file is damaged.</exception>
    public static void Require(string folder, Database journal, Database accounts)
    {
        RequireRoom(folder);
        if (journal.IsFile)
        {
            RequireSound(journal, Path.Combine(folder, NodeFolder.JournalName));
            RequireSound(accounts, Path.Combine(folder, TenantTables.AccountsFile));
        }
        if (!NodeFolder.IsOfCluster(folder))
            new OrganizationFile(folder).Read();
    }

    // A migration may copy any table of the accounts.
    private static void RequireRoom(string folder)
    {
        var accounts = new FileInfo(Path.Combine(folder, TenantTables.AccountsFile));
        var neededBytes = SpareBytes + (accounts.Exists ? accounts.Length : 0);
        var freeBytes = new DriveInfo(folder).AvailableFreeSpace;
        if (freeBytes < neededBytes)
            throw new UserError($"The upgrade needs {neededBytes / Megabyte + 1} MB on the disk of {folder}, and "
                + $"{freeBytes / Megabyte} MB are free. {Unchanged} Free space, and start again.");
    }

    private static void RequireSound(Database file, string path)
    {
        string verdict;
        try
        {
            verdict = file.UseNow(connection => connection.Rows("PRAGMA quick_check(1)", row => row.GetString(0)))[0];
        }
        catch (SqliteException fault) when (SqliteDatabase.IsDamage(fault))
        {
            verdict = fault.Message;
        }
        if (verdict != "ok")
            throw new UserError($"{path} is damaged ({verdict.ReplaceLineEndings(" ")}). {Unchanged} Restore the "
                + "newest good backup.");
    }

    private const string Unchanged = "The data was not upgraded.";
    private const long Megabyte = 1_000_000;
    private const long SpareBytes = 64 * Megabyte;
}
