using Growr.Features.Backups.Age;
using Growr.Features.Backups.Places;

namespace Growr.Features.Backups.Archives;

/// <summary>An automatic backup that a command has found. It is decrypted while it is read.</summary>
internal sealed class EncryptedBackup(
    IBackupPlace place, Dictionary<string, long> files, RecoveryKey key, Progress progress, CancellationToken stop)
{
    /// <summary>Opens the named backup, or the newest one of a place.</summary>
    /// <param name="place">Where the backups are.</param>
    /// <param name="named">Null for the newest.</param>
    /// <param name="keysFile">Names keys in the same place, instead of those that are closest to the backup.</param>
    /// <param name="damage">What to do if the newest is damaged.</param>
    /// <param name="readKey">Is asked once the backup is found.</param>
    /// <param name="progress">Takes warnings.</param>
    /// <param name="stop">Ends downloads.</param>
    /// <exception cref="UserError">There is none, the choice is not clear, or its keys do not open.</exception>
    public static async Task<(BackupSource Archive, NodeKeys Keys)> OpenAsync(
        IBackupPlace place, BackupName? named, string? keysFile, NewerDamage damage, Func<RecoveryKey> readKey,
        Progress progress, CancellationToken stop)
    {
        var files = await place.ListAsync(stop);
        var set = named is null ? OnlyNodeIn(place, files) : new BackupSet(named.Node, files);
        var choice = new RestoreChoice(set, progress.Warn);
        var name = named ?? choice.Choose(damage);
        if (name.Step > 0 && set.FullOf(name) is null)
            throw new UserError($"{set.MissingFileOf(name)} is missing from {place.Name}. Put it back, or name "
                + "another backup from growr backup list.");
        var backup = new EncryptedBackup(place, files, readKey(), progress, stop);
        var archive = backup.SourceOf(name) with
        {
            Full = set.FullOf(name) is { } full ? backup.SourceOf(full) : null,
            Origin = new(name, set.All),
        };
        return (archive, backup.OpenKeys(name, Path.GetFileName(keysFile), choice));
    }

    private BackupSource SourceOf(BackupName name)
    {
        var path = PathOf(name.Archive);
        var length = LengthOf(name.Archive);
        return new(path, () => new AgeReader(place.Open(name.Archive, length, stop), key, path));
    }

    private NodeKeys OpenKeys(BackupName name, string? namedKeys, RestoreChoice choice)
    {
        var file = namedKeys ?? choice.KeysFor(name).Keys;
        var keys = Decrypt(Download(file), file);
        var closest = BackupName.Parse(file) ?? name;
        if (closest.Position > name.Position) keys = DatedAfter(name.At, keys);
        var later = choice.KeysAfter(closest, staysOnTimeline: namedKeys is not null).ToList();
        // A damaged node's list of erasures may have gaps, so it only adds to the last good one.
        var good = NewestOf(later.Where(backup => !backup.IsDamaged));
        var damaged = NewestOf(later.TakeWhile(backup => backup.IsDamaged));
        foreach (var newer in new[] { good, damaged }.OfType<NodeKeys>())
            keys = keys.UpdatedBy(DatedAfter(keys.At, newer));
        return keys;
    }

    // Keys with a higher number are newer, whatever the clock showed. A name has only whole seconds.
    private static NodeKeys DatedAfter(DateTimeOffset earlier, NodeKeys keys) =>
        new(earlier.AddSeconds(1), keys.Node, keys.Files);

    // Newer keys say who was erased since. If they are damaged or have another recovery key, a restore must go on.
    private NodeKeys? NewestOf(IEnumerable<BackupName> backups)
    {
        foreach (var backup in backups)
        {
            var encrypted = Download(backup.Keys);
            try { return Decrypt(encrypted, backup.Keys); }
            catch (UserError)
            {
                progress.Warn($"The newer {backup.Keys} cannot be opened, so people who were erased may come back.");
            }
        }
        return null;
    }

    private byte[] Download(string file)
    {
        using var stored = place.Open(file, LengthOf(file), stop);
        // A folder lists a symbolic link with the size of the link.
        var length = stored.CanSeek ? stored.Length : LengthOf(file);
        ArchiveLimits.RequireSize(PathOf(file), length, ArchiveLimits.KeysBytesMax);
        var bytes = new byte[length];
        stored.ReadExactly(bytes);
        return bytes;
    }

    // Each plain chunk overwrites encrypted bytes that were already read, so the keys are in memory only once.
    private NodeKeys Decrypt(byte[] bytes, string file)
    {
        using var encrypted = new AgeReader(new MemoryStream(bytes), key, PathOf(file));
        using var plain = new MemoryStream(bytes);
        encrypted.CopyTo(plain);
        return NodeKeys.Read(bytes.AsSpan(0, (int)plain.Position), PathOf(file));
    }

    private long LengthOf(string file) => files.TryGetValue(file, out var length)
        ? length
        : throw new UserError($"There is no file {PathOf(file)}. See growr backup list for backups that have keys.");

    private string PathOf(string file) => $"{place.Name}/{file}";

    private static BackupSet OnlyNodeIn(IBackupPlace place, Dictionary<string, long> files) =>
        BackupSet.OfEachNode(files).Where(set => set.Backups.Concat(set.NewerIncomplete).Any()).ToList() switch
        {
            [var only] => only,
            [] => throw new UserError($"{place.Name} is a {(place is FolderPlace ? "folder" : "bucket")} without "
                + "automatic backups. Name another place, or the file of a backup."
                + (place is FolderPlace ? "" : " If they were deleted, look for old versions at its provider.")),
            var several => throw new UserError($"{place.Name} has backups of several nodes. Add a slash and one of "
                + $"these names: {string.Join(", ", several.Select(Summary).Order())}."),
        };

    // The size tells the real node from one that was started on an empty folder.
    private static string Summary(BackupSet set) =>
        $"{set.Backups.Concat(set.All).First().Archive} "
        + $"({set.Backups.Count} complete backups, with {set.Files.Values.Sum()} bytes in all)";
}
