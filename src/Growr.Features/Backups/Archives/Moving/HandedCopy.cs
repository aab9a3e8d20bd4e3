using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;
using Growr.Node.Custody;
using Growr.Node.Tenancy;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// A copy that a command has left in the folder of a running node. Its keys are encrypted with the node's secret, so
/// the node never sees the passphrase or the recovery key.
/// </summary>
internal sealed record HandedCopy(TenantId Tenant, bool AcceptsDamage, string? Name)
{
    /// <summary>The names of its folder before and after the node has begun.</summary>
    public const string WaitingName = "arrival.waiting", RunningName = "arrival.running";

    private const string AboutName = "about.json", ArchiveName = "archive", KeysName = "keys";

    public string Id { get; init; } = Ids.NewRandom();

    /// <summary>When its data was read.</summary>
    public DateTimeOffset At { get; init; }

    /// <exception cref="UserError">Nothing was handed over.</exception>
    public static void Give(NodePlace node, BackupSource copy, BackupNote note, NodeKeys keys, bool acceptsDamage)
    {
        if (Directory.Exists(node.In(WaitingName)))
            throw new UserError("Another copy already waits for the node. Repeat this when the node has taken it in.");
        Give(node, node.In(WaitingName), node.In(UnfinishedArrival.ScratchName), acceptsDamage, file =>
        {
            using var source = copy.Open();
            using var archive = PrivateFile.Create(file);
            source.CopyTo(archive);
            archive.Flush(flushToDisk: true);
            return (note, keys);
        });
    }

    /// <summary>The folder appears whole, or not at all.</summary>
    /// <param name="node">Has the secret.</param>
    /// <param name="folder">Does not exist yet.</param>
    /// <param name="draft">A folder on the same disk, which is made and removed here.</param>
    /// <param name="acceptsDamage">Whether the operator has accepted it.</param>
    /// <param name="write">Writes the archive to a path, and flushes it.</param>
    public static void Give(
        NodePlace node, string folder, string draft, bool acceptsDamage,
        Func<string, (BackupNote Note, NodeKeys Keys)> write)
    {
        using var secret = NodeArchive.SecretOf(node);
        try
        {
            PrivateFile.RemoveFolder(draft);
            PrivateFolder.Create(draft);
            var (note, keys) = write(Path.Combine(draft, ArchiveName));
            KeysFile.Write(Path.Combine(draft, KeysName), note with { At = keys.At }, keys, PassphraseOf(secret));
            var about = new HandedCopy(note.Organization!.Value, acceptsDamage, note.OrganizationName) { At = note.At };
            CustodyFile.Write(Path.Combine(draft, AboutName), about);
            PrivateFolder.Create(Path.GetDirectoryName(folder)!);
            Directory.Move(draft, folder);
            FolderFlush.Flush(Path.GetDirectoryName(folder)!);
        }
        catch (Exception fault) when (NodeRestore.Explained(fault) is { } explained) { throw explained; }
        finally { PrivateFile.RemoveFolder(draft); }
    }

    /// <summary>Null if its removal was cut short.</summary>
    public static HandedCopy? In(string folder) => CustodyFile.Read<HandedCopy>(Path.Combine(folder, AboutName));

    public static BackupSource ArchiveIn(string folder) => BackupSource.File(Path.Combine(folder, ArchiveName));

    public static NodeKeys KeysIn(string folder, KeyStore secret) =>
        KeysFile.Open(Path.Combine(folder, KeysName), PassphraseOf(secret));

    /// <summary>It has them until its data is listed or removed.</summary>
    public static bool HasKeys(string folder) => File.Exists(Path.Combine(folder, KeysName));

    public static void DestroyKeys(string folder) => CustodyFile.Destroy(Path.Combine(folder, KeysName));

    private static string PassphraseOf(KeyStore secret) => KeyRing.Using(new byte[KeyPair.SeedBytes], key =>
    {
        secret.CopyEncryptionKey("arrival", key);
        return Convert.ToHexStringLower(key);
    });
}
