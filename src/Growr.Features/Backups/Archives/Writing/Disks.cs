namespace Growr.Features.Backups.Archives;

internal static class Disks
{
    private const string Mounts = "/proc/self/mountinfo", Devices = "/sys/dev/block";

    /// <summary>Whether two folders are in one file system, also through links and a container's mounts.</summary>
    public static bool AreSame(string folder, string other) => folder == other
        || (File.Exists(Mounts) && AreSame(WithoutLinks(folder), WithoutLinks(other), File.ReadAllLines(Mounts)));

    public static bool AreSame(string folder, string other, string[] mounts) =>
        DeviceOf(folder, mounts) is { } device && device == DeviceOf(other, mounts);

    /// <summary>Whether two folders are lost together, as two partitions or logical volumes of one drive are.</summary>
    // LIMIT: Linux shows no drive here for Btrfs, ZFS or a share, nor which virtual disks lie on one real drive. Those
    // count as separate, and so do any two folders on other systems.
    public static bool ShareDrives(string folder, string other) => folder == other || (File.Exists(Mounts)
        && ShareDrives(WithoutLinks(folder), WithoutLinks(other), File.ReadAllLines(Mounts), Devices));

    public static bool ShareDrives(string folder, string other, string[] mounts, string devices) =>
        DeviceOf(folder, mounts) is { } first && DeviceOf(other, mounts) is { } second
        && DrivesOf(Path.Combine(devices, first)).ToHashSet().SetEquals(DrivesOf(Path.Combine(devices, second)));

    // A partition's folder lies in its drive's. A volume or an array links to the devices of which it is made.
    private static IEnumerable<string> DrivesOf(string device)
    {
        var path = WithoutLinks(device);
        var drive = File.Exists(Path.Combine(path, "partition")) ? Path.GetDirectoryName(path)! : path;
        var parts = Path.Combine(drive, "slaves");
        string[] below = Directory.Exists(parts) ? Directory.GetDirectories(parts, "*", new EnumerationOptions()) : [];
        return below.SelectMany(DrivesOf).DefaultIfEmpty(drive);
    }

    // The third field of a line is the device, and the fifth its mount point. A later mount hides an earlier one.
    private static string? DeviceOf(string folder, string[] mounts) => (
        from line in mounts
        let fields = line.Split(' ')
        let point = fields[4].Replace(@"\040", " ", StringComparison.Ordinal).TrimEnd('/')
        where $"{folder}/".StartsWith($"{point}/", StringComparison.Ordinal)
        orderby point.Length
        select fields[2]).LastOrDefault();

    private static string WithoutLinks(string path)
    {
        var named = new DirectoryInfo(path);
        if (named.Parent is not { } parent) return named.FullName;
        var folder = new DirectoryInfo(Path.Combine(WithoutLinks(parent.FullName), named.Name));
        return folder.Exists && folder.ResolveLinkTarget(returnFinalTarget: false) is { } target
            ? WithoutLinks(target.FullName)
            : folder.FullName;
    }
}
