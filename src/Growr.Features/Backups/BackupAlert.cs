using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Growr.Features.Backups.Archives;

namespace Growr.Features.Backups;

/// <summary>Something about the backups that an operator must decide, with `resolveBackupAlert`.</summary>
/// <param name="Kind">What has happened, and what resolving it does.</param>
/// <param name="Subjects">The names of the files, or the finding.</param>
internal sealed record BackupAlert(BackupAlertKind Kind, ImmutableArray<string> Subjects)
{
    /// <summary>It changes with the subjects, so a decision covers only what the operator has seen.</summary>
    public string Id => Convert.ToHexStringLower(
        SHA256.HashData(Encoding.UTF8.GetBytes($"{Kind} {string.Join(' ', Subjects)}")), 0, length: 6);

    /// <summary>Whether another writer has branched off before this node's last backup.</summary>
    internal bool HasDiverged { get; init; }

    internal string? LostFile => Findings.LostFileOf(Subjects[0]);

    /// <summary>The cause and the next step, in English.</summary>
    public string Message => Kind switch
    {
        BackupAlertKind.NewerBackup when HasDiverged => $"Another copy of this node has written {Subjects[0]}, so "
            + "backups, payouts and messages are on hold. A copy began with older data, so that backup may lack work "
            + "that this node has. Look at it with growr restore --drill. If it has no real work of its own, go on "
            + "under Backups. Otherwise keep the one with more work, and enter the rest again.",
        BackupAlertKind.NewerBackup => $"Another copy of this node has written the newer {Subjects[0]}, so backups, "
            + "payouts and messages are on hold. If that copy did real work, stop this one and restore that backup. If "
            + "it was only for practice, go on under Backups.",
        BackupAlertKind.OtherWriter => $"Another copy of this node has written {Subjects[0]}. Stop that copy, and "
            + "confirm under Backups that this node is the real one.",
        BackupAlertKind.LostFiles => $"Backup files are missing or changed ({Subjects.Length}), such as {Subjects[0]}. "
            + "Connect their disk or put them back, or accept the loss under Backups.",
        BackupAlertKind.OldKeys => $"The branch that ends with {Subjects[0]} has keys over 30 days old, which still "
            + "open the data of erased people. Delete it under Backups.",
        _ when LostFile is { } path => $"The node's data is damaged. {Subjects[0]} Restore the last good backup with "
            + $"growr restore --drill, and copy its {path} to the same path in the data folder. Or accept the loss "
            + "under Backups.",
        _ => $"The node's data is damaged. {Subjects[0]} Repair it, or accept it under Backups.",
    };

    /// <summary>The most urgent comes first.</summary>
    public static ImmutableArray<BackupAlert> AllOf(BackupHistory history, IEnumerable<string> damage)
    {
        BackupAlert[] possible =
        [
            new(history.IsHeld ? BackupAlertKind.NewerBackup : BackupAlertKind.OtherWriter, [.. history.Unknown])
            {
                HasDiverged = history.HasDiverged(),
            },
            new(BackupAlertKind.LostFiles, [.. history.Lost]),
            // A damaged database gets worse, and only a restore repairs it.
            .. damage.Where(Findings.OutlastsRestore)
                .Select(finding => new BackupAlert(BackupAlertKind.Damage, [finding])),
            new(BackupAlertKind.OldKeys, [.. history.WithOldKeys]),
        ];
        return [.. possible.Where(alert => !alert.Subjects.IsEmpty)];
    }
}

/// <summary>A kind of alert about the backups.</summary>
internal enum BackupAlertKind
{
    /// <summary>
    /// At its start the node found a newer backup, and holds backups, payouts and messages. Resolving it goes on
    /// without that backup's work.
    /// </summary>
    NewerBackup,

    /// <summary>Another copy of the node has made backups. Resolving it declares this node the real one.</summary>
    OtherWriter,

    /// <summary>Files that the node wrote are missing or have changed. Resolving it accepts the loss.</summary>
    LostFiles,

    /// <summary>Another branch has keys over 30 days old. Resolving it deletes the branch as its keys expire.</summary>
    OldKeys,

    /// <summary>The check has found damage. After resolving it, backups with only this damage count as good.</summary>
    Damage,
}
