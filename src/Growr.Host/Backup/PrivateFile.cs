using Growr.Node.Running;

namespace Growr.Host.Backup;

/// <summary>Files that only their owner can read, and reading that never holds up a node that uses them, too.</summary>
internal static class PrivateFile
{
    public const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <exception cref="IOException">The file exists, or the disk refuses.</exception>
    public static FileStream Create(string path)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows()) options.UnixCreateMode = OwnerOnly;
        return new FileStream(path, options);
    }

    public static void CreateFolder(string path)
    {
        if (OperatingSystem.IsWindows()) Directory.CreateDirectory(path);
        else Directory.CreateDirectory(path, OwnerOnly | UnixFileMode.UserExecute);
    }

    /// <summary>Opens a file without locking it.</summary>
    public static FileStream Read(string path) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);

    /// <summary>The bytes of a file that the node replaces whole and then overwrites; null when it is gone.</summary>
    /// <exception cref="UserError">The file is damaged.</exception>
    public static byte[]? Steady(string path)
    {
        for (var tries = 0; tries < TriesMax; tries++)
        {
            try
            {
                using var file = Read(path);
                var bytes = new byte[file.Length];
                file.ReadExactly(bytes);
                // Text has no zeros: these are from a file that was replaced just now.
                if (!bytes.Contains((byte)0)) return bytes;
            }
            catch (Exception gone) when (gone is FileNotFoundException or DirectoryNotFoundException) { return null; }
        }
        throw new UserError($"{path} is damaged, so there is no new backup. Restore it from a backup of the keys.");
    }

    private const int TriesMax = 20;
}
