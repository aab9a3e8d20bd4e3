using Growr.Features.Backups.Age;

namespace Growr.Features.Backups.Archives;

/// <summary>An archive that can be read from its beginning more than once.</summary>
/// <param name="Name">What messages call it.</param>
/// <param name="Open">Gives its bytes, without encryption.</param>
internal sealed record BackupSource(string Name, Func<Stream> Open)
{
    /// <summary>The full archive that a differential one needs.</summary>
    public BackupSource? Full { get; init; }

    /// <summary>Null for a backup by hand.</summary>
    public RestoreOrigin? Origin { get; init; }

    /// <summary>A backup by hand. Releases before 2.0.0 did not encrypt it, and then no passphrase is asked for.
    /// </summary>
    public static BackupSource ByHand(string path, Func<string> readPassphrase)
    {
        var stored = File(path);
        using (var file = stored.Open())
            if (!AgeHeader.Begins(file)) return stored;
        var passphrase = new AgePassphrase(readPassphrase());
        return new(path, () => new AgeReader(stored.Open(), passphrase, path));
    }

    public static BackupSource File(string path) => new(path, () =>
    {
        if (Directory.Exists(path)) throw new UserError($"{path} is a folder. Name a backup in it.");
        try { return PrivateFile.Read(path); }
        catch (Exception fault) when (fault is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new UserError($"There is no file {path}.");
        }
    });
}
