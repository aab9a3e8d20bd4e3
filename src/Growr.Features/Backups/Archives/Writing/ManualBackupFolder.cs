using System.Globalization;
using Growr.Node.Custody;

namespace Growr.Features.Backups.Archives;

/// <summary>Names the backups by hand in a folder, and removes what must not stay there.</summary>
internal static class ManualBackupFolder
{
    public static string NameAt(DateTimeOffset at, TenantId? organization) => string.Create(
        CultureInfo.InvariantCulture,
        $"growr-{at:yyyyMMdd-HHmmss}{(organization is null ? "" : $"-{organization}")}{DataSuffix}");

    /// <summary>A backup that was killed leaves a copy of the node. A young one may still be written.</summary>
    public static void DropDrafts(string folder, DateTimeOffset now, Progress progress)
    {
        foreach (var path in Directory.GetDirectories(folder, $"growr-*{NodeBackup.DraftSuffix}"))
        {
            if (Directory.GetLastWriteTimeUtc(path) > now - BackupTimeMax) continue;
            try
            {
                Directory.Delete(path, recursive: true);
                progress.Tell($"{path} was left by a backup that was interrupted, and is deleted.");
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                progress.Tell($"{path} was left by a backup that was interrupted. Delete it: growr may not.");
            }
        }
    }

    /// <summary>Erasing a person would mean nothing if copies of the key stayed. There is a newer one now.</summary>
    public static void DropOldKeys(string folder, NodePlace node, BackupNote note, Progress progress)
    {
        var newest = note with { At = Trusted(node, note) };
        foreach (var path in Directory.GetFiles(folder, $"growr-*{DataSuffix}*{KeysFile.Suffix}"))
            try
            {
                if (!KeysFile.IsOutdated(path, newest)) continue;
                CustodyFile.Destroy(path);
                progress.Tell($"{path} was older than {KeysFile.Lifetime.Days} days and is deleted.");
            }
            // Mostly another node's, whose user alone may read it. The new backup is there all the same.
            catch (UserError fault) { progress.Tell($"Not checked whether it is too old: {fault.Message}"); }
    }

    /// <summary>A lender stores events every day. If the clock is far past the last one, that one's time counts.
    /// </summary>
    private static DateTimeOffset Trusted(NodePlace node, BackupNote note)
    {
        using var journal = node.OpenJournal();
        if (journal.NewestInstant() is not { } last || !CheckedClock.IsTooFar(last, note.At)) return note.At;
        OrganizationList all = NodeFolder.IsOfCluster(node.Folder)
            ? new OrganizationRows(journal)
            : new OrganizationFile(node.Folder);
        return all.Read().All(one => one.IsSandbox) ? note.At : last;
    }

    private const string DataSuffix = ".tar.gz";
    private static readonly TimeSpan BackupTimeMax = TimeSpan.FromHours(12);
}
