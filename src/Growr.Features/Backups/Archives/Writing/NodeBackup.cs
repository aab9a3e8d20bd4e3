using Growr.Actors.Feeds;
using Growr.Features.Backups.Age;
using Growr.Node.Hosting;

namespace Growr.Features.Backups.Archives;

/// <summary>Makes a backup as two files under one passphrase: the archive, and its keys.</summary>
internal static class NodeBackup
{
    /// <summary>Ends the name of the folder in which a backup is prepared.</summary>
    public const string DraftSuffix = ".unfinished";

    /// <summary>Follows the name of a damaged node's backup, so that no script takes it for a good one.</summary>
    public const string DamagedSuffix = ".damaged";

    /// <summary>Writes <paramref name="target"/>, and its keys beside it.</summary>
    /// <returns>What is in it.</returns>
    /// <exception cref="UserError">There is no good backup, and nothing that looks like one.</exception>
    public static BackupNote Make(
        NodeFeatures features, NodePlace node, string target, string passphrase, TimeProvider clock, Progress progress,
        TenantId? organization = null)
    {
        using var secret = NodeArchive.SecretOf(node);
        RequireFree(target);
        // Several nodes may write to one folder, and begin in the same second.
        var draft = $"{target}.{secret.Writer("identity").KeyPair.PublicKey.ToHex()[..DraftKeyChars]}{DraftSuffix}";
        var (data, sealedKeys) = (Path.Combine(draft, "data"), Path.Combine(draft, "keys"));
        try
        {
            PrivateFile.RemoveFolder(draft);
            PrivateFolder.Create(draft);
            var scratch = Path.Combine(draft, "scratch");
            var writer = new NodeArchive(features, node, scratch, clock, progress) { Organization = organization };
            var (note, keys, _, _) = writer.Write(
                () => new AgeWriter(PrivateFile.Create(data, FileMode.Create), new AgePassphrase(passphrase)));
            using (var written = PrivateFile.Create(data, FileMode.OpenOrCreate)) written.Flush(flushToDisk: true);
            KeysFile.Write(sealedKeys, note, keys, passphrase);
            if (note.IsDamaged) RequireFree(target += DamagedSuffix);
            // The keys first: where there is a backup, there are its keys.
            File.Move(sealedKeys, target + KeysFile.Suffix);
            File.Move(data, target);
            FolderFlush.Flush(Path.GetDirectoryName(target)!);
            return !note.IsDamaged ? note : throw new UserError($"The node is damaged. {note.DamageText} What it still "
                + $"has is saved in {target}. Keep the older backups, and restore the newest good one.");
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new UserError($"There is no new backup: {fault.Message.TrimEnd('.')}. Free space, or choose another "
                + "place with --to.");
        }
        catch (OperationCanceledException)
        {
            throw new UserError("There is no new backup, because the command was stopped.", UserError.Stopped);
        }
        finally { PrivateFile.RemoveFolder(draft); }
    }

    private static void RequireFree(string target)
    {
        foreach (var path in (string[])[target, target + KeysFile.Suffix])
            if (Path.Exists(path))
                throw new UserError($"{path} exists already. Choose another name with --to, or a folder.");
        if (Path.GetDirectoryName(target) is { } place && !Directory.Exists(place))
            throw new UserError($"There is no folder {place}. Make it, or choose another place with --to.");
    }

    private const int DraftKeyChars = 16;
}
