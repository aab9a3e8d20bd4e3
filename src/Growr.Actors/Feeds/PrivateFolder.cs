using System.Runtime.Versioning;

namespace Growr.Actors.Feeds;

/// <summary>A folder that only its owner can enter, whatever rights the files in it get.</summary>
public static class PrivateFolder
{
    /// <summary>Makes it with the folders above it. One that exists keeps its rights.</summary>
    public static void Create(string path)
    {
        if (OperatingSystem.IsWindows()) Directory.CreateDirectory(path);
        else Directory.CreateDirectory(path, OwnersRights);
    }

    /// <summary>
    /// Takes others' rights away from a folder that exists. If another user owns it, as with a container's volume, they
    /// are taken from the files and folders in it.
    /// </summary>
    /// <exception cref="IOException">All users share the folder, or the disk refuses.</exception>
    public static void Protect(string path)
    {
        if (OperatingSystem.IsWindows()) return;
        // Root could close a folder such as /tmp to everybody else.
        if (Environment.IsPrivilegedProcess && File.GetUnixFileMode(path).HasFlag(UnixFileMode.StickyBit))
            throw new IOException("All users share it.");
        if (TryProtect(path)) return;
        foreach (var entry in Directory.EnumerateFileSystemEntries(path)) _ = TryProtect(entry);
    }

    /// <returns>False if it is another user's, as lost+found is.</returns>
    [UnsupportedOSPlatform("windows")]
    private static bool TryProtect(string path)
    {
        try
        {
            File.SetUnixFileMode(path, File.GetUnixFileMode(path) & OwnersRights);
            return true;
        }
        catch (UnauthorizedAccessException) { return false; }
    }

    private const UnixFileMode OwnersRights = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
}
