using System.Reflection;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Node.Clustering;
using Growr.Node.Running;
using Growr.Node.Tenancy;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Growr.Host.Backup;

/// <summary>
/// Makes a backup of a node, running or not. Of the books it contains only what their keys have signed: the blocks
/// follow from the events. Whatever refers to something is copied before it, so that nothing in a backup leads nowhere:
/// first the heads of the books, then events, accounts, documents and keys.
/// </summary>
internal static class NodeBackup
{
    /// <summary>Ends the name of the folder in which a backup is prepared.</summary>
    public const string DraftSuffix = ".unfinished";

    /// <summary>Writes <paramref name="target"/>, and its keys beside it.</summary>
    /// <returns>What is in it.</returns>
    /// <exception cref="UserError">There is no backup, and nothing that looks like one.</exception>
    public static BackupNote Make(
        string folder, string? database, string target, string passphrase, TimeProvider clock, CancellationToken stop,
        string? keysDatabase = null, string? keyFile = null)
    {
        RequireNode(folder, database);
        keyFile = NodeFolder.KeyFileOf(folder, keyFile);
        RequireFree(target);
        var node = NodeKey(keyFile);
        // Several nodes may write to one folder, and begin in the same second.
        var draft = $"{target}.{node[..DraftKeyChars]}{DraftSuffix}";
        try
        {
            if (Directory.Exists(draft)) Directory.Delete(draft, recursive: true);
            PrivateFile.CreateFolder(draft);
            var (note, keys) = Collect(folder, keyFile, node, database, keysDatabase, draft, clock, stop);
            var (data, secret) = (Path.Combine(draft, "data"), Path.Combine(draft, "keys"));
            BackupFile.Write(data, note, Parts(folder, draft), stop);
            KeysFile.Write(secret, note, keys, passphrase);
            // The keys first: where there is a backup, there are its keys.
            File.Move(secret, target + KeysFile.Suffix);
            File.Move(data, target);
            FolderFlush.Flush(Path.GetDirectoryName(target)!);
            return note;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or SqliteException)
        {
            throw new UserError($"There is no new backup: {fault.Message.TrimEnd('.')}. Free space, or choose another "
                + "place with --to.");
        }
        catch (NpgsqlException fault) { throw DatabaseClaim.Unusable(fault); }
        catch (StorageException fault) when (fault.InnerException is NpgsqlException cause)
        {
            throw DatabaseClaim.Unusable(cause);
        }
        catch (OperationCanceledException)
        {
            throw new UserError("There is no new backup, because the command was stopped.");
        }
        finally
        {
            if (Directory.Exists(draft)) Directory.Delete(draft, recursive: true);
        }
    }

    /// <summary>Copies into the draft what cannot be read as a plain file.</summary>
    private static (BackupNote Note, Dictionary<string, byte[]> Keys) Collect(
        string folder, string keyFile, string node, string? database, string? keysDatabase, string draft,
        TimeProvider clock, CancellationToken stop)
    {
        var shared = database is null ? null : SharedTables.KeysOf(database, keysDatabase);
        for (var tries = 1; ; tries++)
        {
            var dataKeys = KeysFile.DataKeys(folder, shared);
            RocksCoreStorage.WritePledges(
                Path.Combine(folder, NodeFolder.CoresName), Path.Combine(draft, NodeFolder.CoresName),
                Path.Combine(draft, "scratch"));
            var at = clock.GetUtcNow();
            var events = database is null
                ? SaveFiles(folder, draft, stop)
                : PostgresCopy.Save(database, node, Path.Combine(draft, PostgresCopy.FolderName), stop);
            var keys = KeysFile.Collect(folder, shared, keyFile);
            // Had they been changed meanwhile, the keys might not open the accounts.
            if (KeysFile.DataKeys(folder, shared).SequenceEqual(dataKeys))
                return (new BackupNote
                {
                    Format = BackupNote.FormatNow,
                    Growr = Release,
                    At = at,
                    Node = node,
                    IsPostgreSql = database is not null,
                    Events = events,
                    DataKeys = dataKeys,
                }, keys);
            if (tries == TriesMax)
                throw new UserError("The keys of organizations are being changed. Make the backup again in a minute.");
            Directory.Delete(draft, recursive: true);
            PrivateFile.CreateFolder(draft);
        }
    }

    private static long SaveFiles(string folder, string draft, CancellationToken stop)
    {
        SqliteCopy.Save([.. Databases.Where(name => File.Exists(Path.Combine(folder, name)))], folder, draft, stop);
        var journal = Path.Combine(draft, NodeFolder.JournalName);
        return new SqliteDatabase(journal, DatabaseOptions.Unpooled).NewestOffset();
    }

    private static IEnumerable<(string Name, string Source)> Parts(string folder, string draft) =>
    [
        .. Below(draft, NodeFolder.CoresName),
        .. Below(draft, PostgresCopy.FolderName),
        .. Named(draft, Databases),
        .. Named(folder, Files),
        .. Below(folder, NodeFolder.DocumentsName).Where(one => one.Name.EndsWith(".json", StringComparison.Ordinal)),
    ];

    private static IEnumerable<(string Name, string Source)> Named(string folder, string[] names) =>
        names.Select(name => (name, Path.Combine(folder, name))).Where(file => File.Exists(file.Item2));

    private static IEnumerable<(string Name, string Source)> Below(string folder, string place)
    {
        var below = Path.Combine(folder, place);
        if (!Directory.Exists(below)) return [];
        return Directory.EnumerateFiles(below, "*", SearchOption.AllDirectories)
            .Select(path => (Path.GetRelativePath(folder, path).Replace('\\', '/'), path));
    }

    private static void RequireNode(string folder, string? database)
    {
        NodeFolder.RequireWhole(folder);
        if (!(File.Exists(Path.Combine(folder, KeyStore.FileName)) || NodeFolder.IsOfCluster(folder))
            || !Directory.Exists(Path.Combine(folder, NodeFolder.CoresName)))
            throw new UserError($"{folder} is not the data folder of a node. Name the folder with --data, such as "
                + "--data growr-data.");
        NodeFolder.RequireOneJournal(folder, database);
    }

    private static void RequireFree(string target)
    {
        foreach (var path in (string[])[target, target + KeysFile.Suffix])
            if (Path.Exists(path))
                throw new UserError($"{path} exists already. Choose another name with --to, or a folder.");
        if (Path.GetDirectoryName(target) is { } place && !Directory.Exists(place))
            throw new UserError($"There is no folder {place}. Make it, or choose another place with --to.");
    }

    private static string NodeKey(string keyFile)
    {
        using var keys = KeyStore.OpenFile(keyFile);
        return keys.Writer("identity").KeyPair.PublicKey.ToHex();
    }

    private static string Release =>
        typeof(NodeBackup).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;

    // Held in this order: an account may be newer than the events, never the other way round.
    private static readonly string[] Databases = [NodeFolder.JournalName, TenantTables.AccountsFile];

    private static readonly string[] Files =
    [
        OrganizationFile.FileName, ProofForms.MarkName, NodeFolder.DatabaseMark, NodeFolder.ClusterMark,
        NodeFolder.RestoredName,
    ];

    private const int TriesMax = 3;
    private const int DraftKeyChars = 16;
}
