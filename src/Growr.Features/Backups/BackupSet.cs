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

    private readonly Dictionary<string, long> _files;
    private readonly List<BackupName> _all;
    private readonly IReadOnlyList<long> _skipped;

    /// <param name="node">The node as its names have it.</param>
    /// <param name="files">All files of the place, with their sizes.</param>
    /// <param name="skipped">Backups that a restore has skipped. Later keys lack the people who came with them.</param>
    public BackupSet(string node, IReadOnlyDictionary<string, long> files, IReadOnlyList<long>? skipped = null)
    {
        _skipped = skipped ?? [];
        _files = files.Where(file => BackupName.Parse(file.Key)?.Node == node).ToDictionary();
        _all = [.. _files.Keys.Select(file => BackupName.Parse(file)!).Distinct()
            .OrderByDescending(one => (one.Number, one.At))];
        WithKeys = _all.FindAll(one => _files.ContainsKey(one.Keys));
        Backups = [.. _all.Where(one => _files.ContainsKey(one.Archive) && KeysOf(one) is not null)];
    }

    /// <summary>The archives for which there are keys, the newest first.</summary>
    public IReadOnlyList<BackupName> Backups { get; }

    public BackupName? NewestGood => Backups.FirstOrDefault(one => !one.IsDamaged);

    /// <summary>The backups that still have their own keys, the newest first.</summary>
    public IReadOnlyList<BackupName> WithKeys { get; }

    public long NextNumber => _all is [var newest, ..] ? newest.Number + 1 : 1;

    /// <summary>What interrupted uploads have left.</summary>
    public IEnumerable<string> Drafts =>
        _files.Keys.Where(file => file.EndsWith(FolderPlace.DraftSuffix, StringComparison.Ordinal));

    public static IEnumerable<BackupSet> AllIn(IReadOnlyDictionary<string, long> files) =>
        files.Keys.Select(file => BackupName.Parse(file)?.Node).OfType<string>().Distinct()
            .Select(node => new BackupSet(node, files)).Where(set => set.Backups.Count > 0);

    /// <summary>The backup with the newest keys that open this one.</summary>
    public BackupName? KeysOf(BackupName backup) => AllKeysOf(backup).FirstOrDefault();

    /// <summary>All backups whose keys open this one, the newest first. A damaged one shares no keys.</summary>
    public IEnumerable<BackupName> AllKeysOf(BackupName backup) => WithKeys.Where(one => backup.IsDamaged
        ? one == backup
        : !one.IsDamaged && one.Series == backup.Series && one.Number >= backup.Number
            && (IsSkipped(one) || !IsSkipped(backup)));

    public IEnumerable<StoredBackup> Describe() =>
        from backup in Backups
        let keys = KeysOf(backup)!
        select new StoredBackup(backup.Archive, backup.At, _files[backup.Archive], backup.IsDamaged,
            backup.IsDamaged || IsSkipped(backup) || backup.Series != NewestGood!.Series
                ? keys.At + KeysLifetime
                : null);

    /// <summary>The files to delete. Archives come first, so an interruption leaves none without its keys.</summary>
    public IReadOnlyList<string> Surplus()
    {
        var opening = Backups.Where(one => !AllKeysOf(one).All(HasExpired)).ToLookup(one => one.IsDamaged);
        var (good, damaged) = (opening[false], opening[true]);
        HashSet<BackupName> kept =
        [
            .. good.Take(NewestKept),
            .. good.DistinctBy(one => one.At.UtcDateTime.Date).Take(DaysKept),
            .. good.DistinctBy(one => (one.At.Year, one.At.Month)).Take(MonthsKept),
            .. good.DistinctBy(one => one.Series),
            .. damaged.Take(1),
            .. damaged.TakeLast(1),
        ];
        var keys = kept.Where(one => !HasExpired(one)).Concat(kept.Select(one => KeysOf(one)!));
        var thinned = Backups is [{ IsDamaged: false }, ..] ? _all : _all.FindAll(one => one.IsDamaged);
        return [.. thinned.Except(kept).Select(one => one.Archive).Concat(thinned.Except(keys).Select(one => one.Keys))
            .Where(_files.ContainsKey)];
    }

    private bool IsSkipped(BackupName backup) => _skipped.Contains(backup.Number);

    // Keys that a wrong clock has dated ahead are as old as the next backup with a possible date.
    private bool HasExpired(BackupName keys) => NewestGood is { } newest && keys.Number < newest.Number
        && newest.At - _all.Last(one => one.Number >= keys.Number && one.At <= newest.At).At >= KeysLifetime;
}

/// <summary>An automatic backup that is kept.</summary>
/// <param name="Name">Name of its archive.</param>
/// <param name="At">The moment that a restore leads back to.</param>
/// <param name="Bytes">Size of its archive.</param>
/// <param name="IsDamaged">Whether the node's data failed the check.</param>
/// <param name="OpensUntil">When the last keys that open it are deleted; null if the newest keys open it.</param>
internal sealed record StoredBackup(
    string Name, DateTimeOffset At, long Bytes, bool IsDamaged, DateTimeOffset? OpensUntil);
