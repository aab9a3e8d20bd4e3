using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Node.Running;

namespace Growr.Node.Custody;

/// <summary>
/// One file of wrapped keys, readable by its owner only. It is replaced whole or not at all, and what it held before is overwritten, so
/// that a key that was taken out is not left behind.
/// </summary>
internal static class CustodyFile
{
    /// <exception cref="UserError">The file is damaged.</exception>
    public static T? Read<T>(string path) where T : class
    {
        if (!File.Exists(path)) return null;
        try { return Parse<T>(File.ReadAllBytes(path)); }
        catch (JsonException) { throw new UserError($"{path} is damaged. Restore it from a backup of the keys."); }
    }

    /// <exception cref="JsonException">The bytes are not those of such a file.</exception>
    public static T Parse<T>(byte[] file) where T : class =>
        JsonSerializer.Deserialize<T>(file, Options) ?? throw new JsonException("null");

    public static byte[] BytesOf<T>(T content) => JsonSerializer.SerializeToUtf8Bytes(content, Options);

    public static void Write<T>(string path, T content)
    {
        var folder = FolderFlush.Make(Path.GetDirectoryName(path)!);
        DestroyLeftovers(path);
        var next = path + Next;
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, BufferSize = 0 };
        if (!OperatingSystem.IsWindows()) options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        using (var file = new FileStream(next, options))
        {
            file.Write(BytesOf(content));
            file.Flush(flushToDisk: true);
        }
        using var before = File.Exists(path) ? new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete) : null;
        File.Move(next, path, overwrite: true);
        // The name first: were it the old file's again after a loss of power, that must not be overwritten yet.
        FolderFlush.Flush(folder);
        if (before is not null) Overwrite(before);
    }

    /// <summary>Overwrites a file, then deletes it, with what a cut has left of it before. Nothing happens when there is none.</summary>
    public static void Destroy(string path)
    {
        DestroyLeftovers(path);
        if (!File.Exists(path)) return;
        // Under its name a file that is half overwritten would be a damaged one, and nothing more could be done for its person.
        File.Move(path, path + Gone);
        FolderFlush.Flush(Path.GetDirectoryName(path)!);
        DestroyLeftovers(path);
    }

    /// <summary>Overwrites every file in a folder, and deletes it. Nothing happens when there is none.</summary>
    public static void DestroyAll(string folder)
    {
        if (!Directory.Exists(folder)) return;
        foreach (var path in Directory.GetFiles(folder, "*", SearchOption.AllDirectories))
        {
            using (var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite)) Overwrite(file);
            File.Delete(path);
        }
        // The folder itself may be a volume.
        foreach (var inner in Directory.GetDirectories(folder)) Directory.Delete(inner, recursive: true);
        FolderFlush.Flush(folder);
    }

    private static void DestroyLeftovers(string path)
    {
        foreach (var left in new[] { path + Next, path + Gone }.Where(File.Exists))
        {
            using (var file = new FileStream(left, FileMode.Open, FileAccess.ReadWrite, FileShare.None)) Overwrite(file);
            File.Delete(left);
            FolderFlush.Flush(Path.GetDirectoryName(path)!);
        }
    }

    private static void Overwrite(FileStream file)
    {
        file.Position = 0;
        file.Write(new byte[file.Length]);
        file.Flush(flushToDisk: true);
    }

    private const string Next = ".new";
    private const string Gone = ".gone";
    private static readonly JsonSerializerOptions Options = WireTypes.JsonOptions();
}
