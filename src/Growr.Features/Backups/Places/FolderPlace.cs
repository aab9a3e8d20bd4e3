using System.Security.Cryptography;
using Growr.Actors.Feeds;
using Growr.Features.Backups.Archives;
using Microsoft.Win32.SafeHandles;

namespace Growr.Features.Backups.Places;

/// <summary>Backups in a folder. It is never created, because a missing one usually means an unmounted disk.</summary>
internal sealed class FolderPlace(string folder) : IBackupPlace
{
    /// <summary>Ends the name of a file while it is written.</summary>
    public const string DraftSuffix = ".unfinished";

    public string Name => folder;

    /// <summary>Runs before a file is hashed, so that the hash is of the bytes on the disk.</summary>
    public Action<SafeFileHandle> DropCache { get; init; } = FileCache.Drop;

    public Task<Dictionary<string, long>> ListAsync(CancellationToken stop) => UseAsync(() =>
        Task.FromResult(new DirectoryInfo(folder).EnumerateFiles().Where(file => file.Exists)
            .ToDictionary(file => file.Name, file => file.Length)));

    public Task PutAsync(string name, Stream content, Action<long> sent, CancellationToken stop) => UseAsync(async () =>
    {
        var draft = PathOf(name + DraftSuffix);
        try
        {
            using (var file = File.OpenHandle(draft, FileMode.Create, FileAccess.Write))
            {
                var buffer = new byte[BufferBytes];
                for (int read; (read = await content.ReadAsync(buffer, stop)) > 0; sent(content.Position))
                    await RandomAccess.WriteAsync(file, buffer.AsMemory(0, read), content.Position - read, stop);
                RandomAccess.FlushToDisk(file);
            }
            File.Move(draft, PathOf(name));
            FolderFlush.Flush(folder);
            return true;
        }
        finally { File.Delete(draft); }
    });

    public Stream Open(string name, long lengthBytes, CancellationToken stop) => File.OpenRead(PathOf(name));

    public Task<string?> HashAsync(string name, long lengthBytes, CancellationToken stop) =>
        UseAsync<string?>(async () =>
        {
            await using var file = PrivateFile.Read(PathOf(name));
            DropCache(file.SafeFileHandle);
            try { return Convert.ToHexStringLower(await SHA256.HashDataAsync(file, stop)); }
            // A bad sector is damage to this file, and no fault of the whole place.
            catch (IOException) { return null; }
        });

    public Task<string?> DeleteAsync(string name, CancellationToken stop) => UseAsync(() =>
    {
        try { File.Delete(PathOf(name)); }
        catch (UnauthorizedAccessException refusal) { return Task.FromResult<string?>(refusal.Message); }
        return Task.FromResult<string?>(null);
    });

    public bool SharesDiskWith(string dataFolder) => Disks.AreSame(folder, dataFolder);

    public bool IsLostWith(string dataFolder) => Disks.ShareDrives(folder, dataFolder);

    private string PathOf(string name) => Path.Combine(folder, name);

    private async Task<T> UseAsync<T>(Func<Task<T>> work)
    {
        try { return await work(); }
        catch (DirectoryNotFoundException)
        {
            throw new UserError($"There is no folder {folder}. Connect its disk, or create it.");
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new UserError($"The folder {folder} cannot be used: {fault.Message.TrimEnd('.')}. Check its free "
                + "space and its permissions.");
        }
    }

    private const int BufferBytes = 1 << 16;
}
