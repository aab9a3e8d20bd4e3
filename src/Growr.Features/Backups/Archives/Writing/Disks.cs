namespace Growr.Features.Backups.Archives;

internal static class Disks
{
    private const string Mounts = "/proc/self/mountinfo", Sysfs = "/sys";

    /// <summary>Whether two folders are in one file system, also through links and a container's mounts.</summary>
    public static bool AreSame(string folder, string other) => folder == other
        || (File.Exists(Mounts) && AreSame(WithoutLinks(folder), WithoutLinks(other), File.ReadAllLines(Mounts)));

    public static bool AreSame(string folder, string other, string[] mounts) =>
        MountOf(folder, mounts) is { } mount && mount.Device == MountOf(other, mounts)?.Device;

    /// <summary>Whether two folders are lost together, as two partitions or logical volumes of one drive are.</summary>
    // LIMIT: Linux shows neither the drives of a ZFS pool or a share, nor which virtual disks lie on one real drive.
    // Each counts as a drive of its own, and so does each folder on other systems.
    public static bool ShareDrives(string folder, string other) => folder == other || (File.Exists(Mounts)
        && ShareDrives(WithoutLinks(folder), WithoutLinks(other), File.ReadAllLines(Mounts), Sysfs));

    public static bool ShareDrives(string folder, string other, string[] mounts, string sysfs) =>
        MountOf(folder, mounts) is { } first && MountOf(other, mounts) is { } second
        && DrivesUnder(first, sysfs).ToHashSet().SetEquals(DrivesUnder(second, sysfs));

    // The device numbers of ZFS and Btrfs belong to no drive. A dataset's name begins with that of its pool.
    private static IEnumerable<string> DrivesUnder(Mount mount, string sysfs) => mount switch
    {
        { Type: "zfs" } => [mount.Source.Split('/', '@')[0]],
        { Type: "btrfs" } when BtrfsDevices(mount.Source, sysfs) is { } devices => devices.SelectMany(DrivesOf),
        _ => DrivesOf(Path.Combine(sysfs, "dev/block", mount.Device)),
    };

    // A mount names only one of the devices of its file system.
    private static string[]? BtrfsDevices(string source, string sysfs) => FoldersIn(Path.Combine(sysfs, "fs/btrfs"))
        .Select(fileSystem => FoldersIn(Path.Combine(fileSystem, "devices")))
        .FirstOrDefault(devices => devices.Select(NameOf).Contains(Path.GetFileName(source)));

    // A logical or encrypted volume is mounted by its name in /dev/mapper.
    private static string NameOf(string device)
    {
        var mapped = Path.Combine(device, "dm/name");
        return File.Exists(mapped) ? File.ReadAllText(mapped).Trim() : Path.GetFileName(device);
    }

    // A partition's folder lies in its drive's. A volume or an array links to the devices of which it is made.
    private static IEnumerable<string> DrivesOf(string device)
    {
        var path = WithoutLinks(device);
        var drive = File.Exists(Path.Combine(path, "partition")) ? Path.GetDirectoryName(path)! : path;
        return FoldersIn(Path.Combine(drive, "slaves")).SelectMany(DrivesOf).DefaultIfEmpty(drive);
    }

    private static string[] FoldersIn(string folder) =>
        Directory.Exists(folder) ? Directory.GetDirectories(folder, "*", new EnumerationOptions()) : [];

    // The third field of a line is the device, and the fifth its mount point. The type and the source follow a dash.
    // A later mount hides an earlier one.
    private static Mount? MountOf(string folder, string[] mounts) => (
        from line in mounts
        let fields = line.Split(' ')
        let point = fields[4].Replace(@"\040", " ", StringComparison.Ordinal).TrimEnd('/')
        where $"{folder}/".StartsWith($"{point}/", StringComparison.Ordinal)
        orderby point.Length
        let dash = Array.IndexOf(fields, "-")
        select new Mount(fields[2], fields[dash + 1], fields[dash + 2])).LastOrDefault();

    private static string WithoutLinks(string path)
    {
        var named = new DirectoryInfo(path);
        if (named.Parent is not { } parent) return named.FullName;
        var folder = new DirectoryInfo(Path.Combine(WithoutLinks(parent.FullName), named.Name));
        return folder.Exists && folder.ResolveLinkTarget(returnFinalTarget: false) is { } target
            ? WithoutLinks(target.FullName)
            : folder.FullName;
    }

    private sealed record Mount(string Device, string Type, string Source);
}
