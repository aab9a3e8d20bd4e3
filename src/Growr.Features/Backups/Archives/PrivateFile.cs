namespace Growr.Features.Backups.Archives;

/// <summary>Files that only their owner can read, and reading that never holds up a node that uses them, too.</summary>
internal static class PrivateFile
{
    public const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <exception cref="IOException">The file exists, or the disk refuses.</exception>
    public static FileStream Create(string path, FileMode mode = FileMode.CreateNew)
    {
        var options = new FileStreamOptions { Mode = mode, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows()) options.UnixCreateMode = OwnerOnly;
        return new FileStream(path, options);
    }

    /// <summary>Creates a file in a data folder, with the folders above it.</summary>
    public static FileStream Create(NodePlace node, string name)
    {
        if (!ArchivePart.IsInside(name)) throw new UserError("The backup names a file outside the data folder.");
        Directory.CreateDirectory(Path.GetDirectoryName(node.In(name))!);
        return Create(node.In(name));
    }

    /// <summary>Writes a file into a data folder, synced to disk when this returns.</summary>
    public static void Write(NodePlace node, ArchivePart part)
    {
        using var file = Create(node, part.Name);
        file.Write(part.Content);
        file.Flush(flushToDisk: true);
    }

    /// <summary>The files at any depth of a folder; none if it is missing.</summary>
    public static IEnumerable<string> Below(string folder, string pattern) =>
        Directory.Exists(folder) ? Directory.EnumerateFiles(folder, pattern, SearchOption.AllDirectories) : [];

    public static void RemoveFolder(string path)
    {
        if (Directory.Exists(path)) Directory.Delete(path, recursive: true);
    }

    /// <summary>Opens a file without locking it.</summary>
    public static FileStream Read(string path) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);

    /// <summary>The bytes of a file; null when it is gone.</summary>
    public static byte[]? Find(string path)
    {
        try
        {
            using var file = Read(path);
            var bytes = new byte[file.Length];
            file.ReadExactly(bytes);
            return bytes;
        }
        catch (Exception gone) when (gone is FileNotFoundException or DirectoryNotFoundException) { return null; }
    }

    /// <summary>The same for a file that the node replaces whole and then overwrites.</summary>
    public static byte[]? Steady(string path)
    {
        for (var tries = 1; ; tries++)
            // Text has no zeros: these are from a file that was replaced just now, or it is damaged.
            if (Find(path) is var bytes && (bytes is null || !bytes.Contains((byte)0) || tries == TriesMax))
                return bytes;
    }

    private const int TriesMax = 20;
}
