using Growr.Features.Backups.Places;

namespace Growr.Features.Backups;

/// <summary>
/// The backups of one node in a place: which keys open each, and which files are no longer needed. It reads no clock.
/// Ages count back from the newest good backup, so nothing good is deleted while backups fail.
/// </summary>
internal sealed class BackupSet
{
    public const int NewestKept = 24, DaysKept = 30, MonthsKept = 12;

    /// <summary>Copies of keys still open the data of people who were erased since, so they must not last.</summary>
    public static readonly TimeSpan KeysLifetime = TimeSpan.FromDays(30);

    private readonly ILookup<BackupName, KeyValuePair<string, long>> _files;
    private readonly List<BackupName> _fulls;

    /// <param name="node">The node as its names have it.</param>
    /// <param name="files">All files of the place, with their sizes.</param>
    public BackupSet(string node, IReadOnlyDictionary<string, long> files) : this(
        from file in files let name = BackupName.Parse(file.Key) where name?.Node == node select (name, file))
    {
    }

    private BackupSet(IEnumerable<(BackupName Name, KeyValuePair<string, long> File)> files)
    {
        _files = files.ToLookup(pair => pair.Name, pair => pair.File);
        All = [.. _files.Select(group => group.Key).OrderByDescending(name => (name.Position, name.At))];
        WithKeys = [.. All.Where(name => Has(name, BackupName.KeysSuffix))];
        var archives = All.Where(name => Has(name, BackupName.ArchiveSuffix)).ToList();
        _fulls = archives.FindAll(name => name.Step == 0);
        Backups = archives.FindAll(name => KeysOf(name) is not null && (name.Step == 0 || FullOf(name) is not null));
    }

    /// <summary>All backups of which there is any file, the newest first.</summary>
    public IReadOnlyList<BackupName> All { get; }

    /// <summary>Those that can be restored.</summary>
    public IReadOnlyList<BackupName> Backups { get; }

    /// <summary>Those that still have their own keys.</summary>
    public IReadOnlyList<BackupName> WithKeys { get; }

    /// <summary>Those that are newer than all that can be restored. A draft alone was never a backup.</summary>
    public IEnumerable<BackupName> NewerIncomplete => All.TakeWhile(backup => !Backups.Contains(backup))
        .Where(backup => Files.ContainsKey(backup.Archive) || Files.ContainsKey(backup.Keys));

    /// <summary>The backups with work that the newest one lacks.</summary>
    public IEnumerable<BackupName> OtherBranches => Backups.Where(backup => !Backups[0].Continues(backup));

    public BackupName? NewestGood => Backups.FirstOrDefault(backup => !backup.IsDamaged);

    public long NextNumber => All is [var newest, ..] ? newest.Number + 1 : 1;

    public Dictionary<string, long> Files => field ??= _files.SelectMany(files => files).ToDictionary();

    public static IEnumerable<BackupSet> AllIn(IReadOnlyDictionary<string, long> files) =>
        OfEachNode(files).Where(set => set.Backups.Count > 0);

    /// <summary>Includes the nodes of which nothing can be restored.</summary>
    public static IEnumerable<BackupSet> OfEachNode(IReadOnlyDictionary<string, long> files) =>
        files.Keys.Select(file => BackupName.Parse(file)?.Node).OfType<string>().Distinct()
            .Select(node => new BackupSet(node, files));

    public static bool IsDraft(string file) => file.EndsWith(FolderPlace.DraftSuffix, StringComparison.Ordinal);

    /// <summary>The set as if the place had only some of the files.</summary>
    public BackupSet Only(Func<BackupName, string, bool> hasFile) =>
        new(from files in _files from file in files where hasFile(files.Key, file.Key) select (files.Key, file));

    /// <summary>The full backup that a differential one needs, if it is there.</summary>
    public BackupName? FullOf(BackupName backup) => _fulls.Find(backup.Needs);

    /// <summary>The backup with the newest keys that open this one.</summary>
    public BackupName? KeysOf(BackupName backup) => AllKeysOf(backup).FirstOrDefault();

    /// <summary>All backups whose keys open this one, the newest first. A good one relies on no damaged one.</summary>
    public IEnumerable<BackupName> AllKeysOf(BackupName backup) => WithKeys.Where(keys => keys.Continues(backup)
        && (backup.IsDamaged || !keys.IsDamaged) && KeySeries.ShareRecoveryKey(keys.Series, backup.Series));

    /// <summary>Names the file without which a backup cannot be restored.</summary>
    public string MissingFileOf(BackupName backup) =>
        !Files.ContainsKey(backup.Archive) ? backup.Archive
        : KeysOf(backup) is null ? backup.Keys
        : All.FirstOrDefault(backup.Needs)?.Archive
            ?? $"growr-{backup.Node}-{backup.Number:D6}-*{BackupName.ArchiveSuffix}";

    public IEnumerable<StoredBackup> Describe() =>
        from backup in Backups
        let newest = Backups[0].Series
        let opens = KeySeries.ShareRecoveryKey(backup.Series, newest)
        select new StoredBackup(backup.Archive, backup.At, Files.GetValueOrDefault(backup.Archive), backup.IsDamaged,
            opens ? null : KeysOf(backup)!.At + KeysLifetime)
        {
            Needs = FullOf(backup)?.Archive,
            PersonalDataUntil = opens && backup.Series != newest ? WholeKeysOf(backup).At + KeysLifetime : null,
        };

    /// <summary>The files to delete. Archives come first, so an interruption leaves none without its keys.</summary>
    /// <param name="spared">An archive that stays for as long as any keys open it.</param>
    public IReadOnlyList<string> Surplus(string? spared = null)
    {
        var opening = Backups.Where(backup => !AllKeysOf(backup).All(HasExpired)).ToLookup(backup => backup.IsDamaged);
        HashSet<BackupName> kept =
        [
            .. Recent(opening[false]),
            .. Monthly(opening[false]),
            .. opening[false].Where(backup => backup.Archive == spared),
            .. opening[false].DistinctBy(backup => backup.Series[..KeySeries.RecoveryKeyChars]),
            .. Recent(opening[true].Where(backup => !HasExpired(backup))),
            .. Monthly(opening[true].Where(backup => backup.At.AddMonths(MonthsKept) > Backups[0].At)),
        ];
        kept.UnionWith([.. kept.Select(FullOf).OfType<BackupName>()]);
        var keys = kept.Concat(kept.Select(WholeKeysOf)).Where(backup => !HasExpired(backup))
            .Concat(kept.Select(KeysOf).OfType<BackupName>());
        var thinned = All.Where(backup => backup.IsDamaged || Backups is [{ IsDamaged: false }, ..]).ToList();
        return [.. thinned.Except(kept).Select(backup => backup.Archive)
            .Concat(thinned.Except(keys).Select(backup => backup.Keys)).Where(Files.ContainsKey)];
    }

    /// <summary>A backup that a wrong clock has dated ahead is as old as the next one with a possible date.</summary>
    public bool HasExpired(BackupName backup) =>
        (backup.IsDamaged && Backups is [var any, ..] ? any : NewestGood) is { } newest
        && backup.Position < newest.Position
        && newest.At - All.Last(next => next.Position >= backup.Position && next.At <= newest.At).At >= KeysLifetime;

    // Any admin can cause backups by rotating a key, and those must not push out the earlier hours.
    private static IEnumerable<BackupName> Recent(IEnumerable<BackupName> backups) =>
    [
        .. backups.Take(NewestKept),
        .. backups.DistinctBy(backup => backup.At.UtcTicks / TimeSpan.TicksPerHour).Take(NewestKept),
        .. backups.Where(backup => backup.Step == 0).DistinctBy(backup => backup.At.UtcDateTime.Date).Take(DaysKept),
    ];

    private static IEnumerable<BackupName> Monthly(IEnumerable<BackupName> backups) =>
        backups.Where(backup =>
            backup.Step == 0).DistinctBy(backup => (backup.At.Year, backup.At.Month)).Take(MonthsKept);

    // The newest keys from before the next rotation.
    private BackupName WholeKeysOf(BackupName backup) =>
        AllKeysOf(backup).FirstOrDefault(keys => keys.Series == backup.Series, backup);

    private bool Has(BackupName backup, string suffix) =>
        _files[backup].Any(file => file.Key.EndsWith(suffix, StringComparison.Ordinal));
}

/// <summary>An automatic backup that is kept.</summary>
/// <param name="Name">Name of its archive.</param>
/// <param name="At">The moment that a restore leads back to.</param>
/// <param name="Bytes">Size of its archive.</param>
/// <param name="IsDamaged">Whether the node's data failed the check.</param>
/// <param name="OpensUntil">When the last keys that open it are deleted; null if the newest keys open it.</param>
internal sealed record StoredBackup(
    string Name, DateTimeOffset At, long Bytes, bool IsDamaged, DateTimeOffset? OpensUntil)
{
    /// <summary>Name of the full archive that this differential one needs; null for a full one.</summary>
    public string? Needs { get; init; }

    /// <summary>
    /// Set if an organization has rotated its data key since. After this time, the backup restores without that
    /// organization's names, contacts, profiles and notes.
    /// </summary>
    public DateTimeOffset? PersonalDataUntil { get; init; }
}
