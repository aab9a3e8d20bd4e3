using Growr.Features.Backups;
using Growr.Features.Core.Wording;
using Growr.Features.Live;
using Growr.Features.Operating;

namespace Growr.Web.Portals.Operating;

/// <summary>One row of Health.</summary>
/// <param name="Name">The part of the node.</param>
/// <param name="Path">The page with its details.</param>
/// <param name="State">Whether the operator must act.</param>
/// <param name="Finding">What was found, in words.</param>
/// <param name="At">The moment that the finding is about; null if there is none.</param>
internal sealed record HealthCheck(string Name, string Path, CheckState State, string Finding, DateTimeOffset? At)
{
    /// <summary>As in the example alerts for Prometheus.</summary>
    public const long FreeBytesMin = 1_000_000_000;

    public static List<HealthCheck> AllOf(Words T, NodeWork work, DateTimeOffset now)
    {
        List<HealthCheck> all =
        [
            OfBackups(T, work.Backups, now), OfDisk(T, work.Status.FreeDiskBytes, now),
            OfDatabase(T, work.Status, now), OfCluster(T, work.Members, now), OfMessages(T, work, now),
        ];
        // While a part is silent, only the disk was looked at.
        return work.Status.SilentPart is null
            ? all
            : [.. all.Select(check => check == all[1] ? check : new(check.Name, check.Path, default, "–", null))];
    }

    public static HealthCheck OfCluster(Words T, IReadOnlyList<ClusterMemberView> members, DateTimeOffset now)
    {
        var running = members.Count(member => member.State == ClusterMemberState.Running);
        var isCut = members.Any(member => member.State == ClusterMemberState.Unreachable);
        var finding = members.Count <= 1
            ? T["This node runs as one process."]
            : T["Members that run: {0} of {1}", running, members.Count];
        return new(T["Cluster"], "node/network", isCut ? CheckState.Fault : CheckState.Good, finding, now);
    }

    public static HealthCheck OfDisk(Words T, long freeBytes, DateTimeOffset now) => new(
        T["Disk"], "node/usage", freeBytes < FreeBytesMin ? CheckState.Fault : CheckState.Good,
        T["{0} GB are free.", Math.Floor(freeBytes / 100_000_000m) / 10], now);

    public static HealthCheck OfBackups(Words T, BackupStatus? backups, DateTimeOffset now)
    {
        var state = backups switch
        {
            null => CheckState.Unknown,
            { Place: null } => CheckState.Missing,
            _ when backups.IsOnDataDisk || BackupWords.AlarmOf(T, backups) is not null => CheckState.Fault,
            { LastGoodAt: null } => CheckState.Unknown,
            _ => CheckState.Good,
        };
        var last = backups?.LastGoodAt;
        return new(T["Backups"], "node/backups", state, BackupWords.AgeOf(T, now - last), last);
    }

    private static HealthCheck OfDatabase(Words T, NodeStatus status, DateTimeOffset now)
    {
        var isSound = status.Databases.All(database => database.Problem is null);
        return new(T["Database"], "node/settings", isSound ? CheckState.Good : CheckState.Fault,
            isSound ? T["It answers."] : T["A server of the database needs attention"], now);
    }

    private static HealthCheck OfMessages(Words T, NodeWork work, DateTimeOffset now)
    {
        var state = work.Unsent.Exists(message => message.Tries > 0) ? CheckState.Fault
            : work.Status.SendsMail || work.Status.SendsTexts ? CheckState.Good
            : CheckState.Off;
        var finding = work.Unsent is [] ? T["No message waits."] : $"{T["Messages that wait"]}: {work.Unsent.Count}";
        return new(T["Messages"], "node/jobs", state, finding, now);
    }
}

internal enum CheckState
{
    Unknown,
    Good,
    Fault,

    /// <summary>Not set up, although every node needs it.</summary>
    Missing,

    /// <summary>Not set up, and a node can do without it.</summary>
    Off,
}
