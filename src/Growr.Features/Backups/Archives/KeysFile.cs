using System.Security.Cryptography;
using System.Text.Json;
using Growr.Actors.Identity.Custody;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// The keys of a node, beside its backup and apart from it: erasing a person destroys a key, so copies of keys must not
/// live long. A line of JSON says what the file is; behind it everything is encrypted with AES-256-GCM under a key that
/// Argon2id makes of a passphrase.
/// </summary>
internal static class KeysFile
{
    /// <summary>Follows the name of the backup.</summary>
    public const string Suffix = ".keys";

    /// <summary>How long a copy may be kept.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(30);

    /// <summary>Writes a file, synced to disk when this returns.</summary>
    public static void Write(string path, BackupNote note, NodeKeys keys, string passphrase)
    {
        var salt = RandomNumberGenerator.GetBytes(PassphraseKey.SaltBytes);
        var about = new Head(BackupNote.WholeFormat, note.Growr, note.At, note.Node, salt);
        var head = JsonSerializer.SerializeToUtf8Bytes(about, BackupNote.JsonOptions);
        var plain = JsonSerializer.SerializeToUtf8Bytes(keys.Files);
        var (tag, sealedKeys) = (new byte[Envelope.TagBytes], new byte[plain.Length]);
        var nonce = RandomNumberGenerator.GetBytes(Envelope.NonceBytes);
        var key = PassphraseKey.Derive(TypedText.Composed(passphrase), salt);
        try
        {
            using var cipher = new AesGcm(key, Envelope.TagBytes);
            cipher.Encrypt(nonce, plain, sealedKeys, tag, head);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(key);
            CryptographicOperations.ZeroMemory(plain);
        }
        using var file = PrivateFile.Create(path);
        foreach (var part in (byte[][])[head, [(byte)'\n'], nonce, tag, sealedKeys]) file.Write(part);
        file.Flush(flushToDisk: true);
    }

    /// <exception cref="UserError">The file is missing or damaged, or has another passphrase.</exception>
    public static NodeKeys Open(string path, string passphrase)
    {
        if (!File.Exists(path))
            throw new UserError($"The keys of the backup are not in {path}. Name their file with --keys.");
        var length = GivenFile.Length(path);
        if (HeadOf(path) is not var (head, end) || length < end + 1 + Envelope.NonceBytes + Envelope.TagBytes)
            throw NoKeys(path);
        if (head.Format > BackupNote.WholeFormat)
            throw new UserError($"{path} was made by a newer growr ({Printable.Text(head.Growr)}). Use that one.");
        if (head.Salt.Length != PassphraseKey.SaltBytes) throw NoKeys(path);
        ArchiveLimits.RequireSize(path, length, ArchiveLimits.KeysBytesMax);
        var bytes = GivenFile.Bytes(path, ArchiveLimits.KeysBytesMax);
        try { return NodeKeys.ReadFiles(head.At, head.Node, Decrypt(bytes, end, head.Salt, passphrase), path); }
        catch (AuthenticationTagMismatchException)
        {
            throw new UserError($"{path} cannot be opened: the passphrase is wrong, or the file is damaged.");
        }
        finally { CryptographicOperations.ZeroMemory(bytes); }
    }

    /// <summary>
    /// Opens the keys for a backup. Newer ones are joined with its own, if those still lie beside it.
    /// </summary>
    /// <inheritdoc cref="Open"/>
    public static NodeKeys OpenFor(string backup, string? named, string passphrase, Progress progress)
    {
        var keys = Open(named ?? backup + Suffix, passphrase);
        if (named is null || !File.Exists(backup + Suffix)) return keys;
        try { return Open(backup + Suffix, passphrase).UpdatedBy(keys); }
        catch (UserError fault)
        {
            progress.Warn($"Only {named} is used. {fault.Message}");
            return keys;
        }
    }

    /// <summary>
    /// The newest keys of a backup's node in its folder; null if there are none after its own. They name the people
    /// who were erased since. Only the name tells them from the keys of one organization's copy.
    /// </summary>
    public static string? NewerBeside(string backup, BackupNote note, Progress progress)
    {
        if (note.Organization is not null) return null;
        var (newest, newestAt) = ((string?)null, note.At);
        foreach (var path in Directory.GetFiles(Path.GetDirectoryName(backup)!, $"growr-????????-??????.tar*{Suffix}"))
            try
            {
                if (HeadOf(path) is var (head, _) && head.Node == note.Node && head.At > newestAt)
                    (newest, newestAt) = (path, head.At);
            }
            // Mostly another node's, whose user alone may read it.
            catch (UserError fault) { progress.Tell($"Not checked whether it has newer keys: {fault.Message}"); }
        return newest;
    }

    /// <summary>Whether a file has keys of the same node that must not be kept any longer.</summary>
    /// <exception cref="UserError">It cannot be read.</exception>
    public static bool IsOutdated(string path, BackupNote newest) =>
        HeadOf(path) is var (head, _) && head.Node == newest.Node && head.At < newest.At - Lifetime;

    private static (Head Head, int End)? HeadOf(string path)
    {
        var file = GivenFile.Start(path, HeadBytesMax);
        var end = file.AsSpan().IndexOf((byte)'\n');
        if (end <= 0) return null;
        try
        {
            var head = JsonSerializer.Deserialize<Head>(file.AsSpan(0, end), BackupNote.JsonOptions);
            return head is { Format: > 0, Growr: not null, Salt: not null } ? (head, end) : null;
        }
        catch (JsonException) { return null; }
    }

    // It works in place, because the keys of a large node take much of the memory.
    private static Span<byte> Decrypt(byte[] file, int headBytes, byte[] salt, string passphrase)
    {
        var box = file.AsSpan(headBytes + 1);
        var nonce = box[..Envelope.NonceBytes];
        var tag = box.Slice(Envelope.NonceBytes, Envelope.TagBytes);
        var keys = box[(Envelope.NonceBytes + Envelope.TagBytes)..];
        var key = PassphraseKey.Derive(TypedText.Composed(passphrase), salt);
        try
        {
            using var cipher = new AesGcm(key, Envelope.TagBytes);
            cipher.Decrypt(nonce, keys, tag, keys, file.AsSpan(0, headBytes));
            return keys;
        }
        finally { CryptographicOperations.ZeroMemory(key); }
    }

    private static UserError NoKeys(string path) => new($"{path} does not contain the keys of a node, or is damaged. "
        + "Name the file that growr backup has written beside the backup.");

    private const int HeadBytesMax = 4096;

    private sealed record Head(int Format, string Growr, DateTimeOffset At, string Node, byte[] Salt);
}
