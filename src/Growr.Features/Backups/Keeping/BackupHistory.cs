using System.Collections.Immutable;

namespace Growr.Features.Backups;

/// <summary>
/// What a node has written to its place. A restored or copied node has the same key as the original, so a file with
/// the node's name may be another writer's. The node's own backups are those that lead to its present data; all others
/// belong to another branch. Each listing is compared with this record, and only the own backups are thinned out.
/// </summary>
internal sealed record BackupHistory
{
    /// <summary>The last span is the present timeline. A backup is added before its upload begins.</summary>
    public IReadOnlyList<TimelineSpan> Own { get; init; } = [new(default, 0)];

    public DateTimeOffset LastAt { get; init; }

    /// <summary>Whether the next backup begins a timeline.</summary>
    public bool MustBranch { get; init; }

    /// <summary>The numbers that a restore with release 1.3.0, which had no timelines, has passed over.</summary>
    public IReadOnlyList<long> Skipped { get; init; } = [];

    /// <summary>Other branches that a restore or the operator has told the node to pass over.</summary>
    public IReadOnlyList<TimelineSpan> Known { get; init; } = [];

    /// <summary>Other branches that the operator wants deleted as their keys expire.</summary>
    public IReadOnlyList<TimelineSpan> Discarded { get; init; } = [];

    /// <summary>The own files that must be in the place, with their sizes.</summary>
    public ImmutableDictionary<string, long> Files { get; init; } = [];

    /// <summary>The content of those files.</summary>
    public ImmutableDictionary<string, FileHash> Hashes { get; init; } = [];

    /// <summary>The files that were missing, or had another size or content, at the last listing.</summary>
    public IReadOnlyList<string> Lost { get; init; } = [];

    /// <summary>True until the first listing after a restore or a change of place.</summary>
    public bool IsPlaceNew { get; init; }

    /// <summary>The lost files that the operator has given up. What is left of them is deleted.</summary>
    public IReadOnlyList<string> GivenUp { get; init; } = [];

    /// <summary>The newest archive of each other branch that is not known.</summary>
    public IReadOnlyList<string> Unknown { get; init; } = [];

    /// <summary>The newest archive of each known branch that has expired keys, and is not discarded.</summary>
    public IReadOnlyList<string> WithOldKeys { get; init; } = [];

    /// <summary>Whether the node has found a newer backup at its start, so that its own data may be outdated.</summary>
    public bool IsHeld { get; init; }

    /// <summary>Stays while the place shows nothing from before a start, as an unmounted disk does.</summary>
    public OpenStartCheck? StartCheck { get; init; }

    /// <summary>The newest archive whose events were compared with the books. Later ones do not replace it.</summary>
    public string? LastChecked { get; init; }

    private TimelineSpan Present => Own[^1];

    /// <summary>The own files of a listing that are whole.</summary>
    public BackupSet OwnIn(BackupSet listed) =>
        listed.Only((backup, file) => Owns(backup) && !BackupSet.IsDraft(file) && !HasChanged(file, listed));

    public BackupHistory ComparedWith(BackupSet listed, DateTimeOffset now, bool isStart)
    {
        var others = listed.WithKeys.Where(backup => !Owns(backup)).ToLookup(IsKnown);
        var unknown = others[false];
        var withOldKeys = others[true].Where(backup => !IsDiscarded(backup)).GroupBy(backup => backup.Timeline)
            .Where(branch => branch.Any(backup => IsOld(backup, now)));
        var check = isStart ? new(StartCheck?.Last ?? Present.Last, StartCheck?.LastAt ?? LastAt, now) : StartCheck;
        var isBlind = check is { Last: > 0 } && listed.All.All(backup => Owns(backup) && backup.Position > check.Last);
        var expected = Files.RemoveRange((IsPlaceNew ? Files.Keys : GivenUp).Except(listed.Files.Keys));
        var lost = expected.Keys.Where(file => !listed.Files.ContainsKey(file) || HasChanged(file, listed)).ToList();
        var own = OwnIn(listed).Files;
        var files = expected.SetItems(own);
        var unhashed = own.Where(file => !Hashes.ContainsKey(file.Key))
            .ToDictionary(file => file.Key, file => new FileHash(file.Value, Sha256: null, now) { IsUnread = true });
        return this with
        {
            IsPlaceNew = false,
            Files = files,
            Hashes = Hashes.RemoveRange(Hashes.Keys.Where(file => !files.ContainsKey(file))).AddRange(unhashed),
            Lost = [.. lost.Except(GivenUp).OrderDescending(StringComparer.Ordinal)],
            GivenUp = [.. lost.Intersect(GivenUp)],
            Unknown = NewestOfEach(unknown.Concat(Parsed(Unknown))),
            WithOldKeys = NewestOfEach(withOldKeys.SelectMany(branch => branch)),
            StartCheck = isBlind ? check : null,
            IsHeld = IsHeld || unknown.Any(backup =>
                backup.Position > check?.Last && backup.At >= check.LastAt
                && (isStart || backup.At <= check.StartedAt)),
            // A plain copy of the data folder writes on the same timeline, perhaps to a disk that is not mounted now.
            MustBranch = MustBranch || unknown.Any(backup => backup.Timeline == Present.Timeline)
                || (isBlind && StartCheck is null),
        };
    }

    /// <summary>Whether an unknown branch began before the last own backup, and so lacks its work.</summary>
    public bool HasDiverged() =>
        Parsed(Unknown).Any(backup => backup.Timeline != Present.Timeline && backup.Timeline.From < Present.Last);

    /// <summary>The full backup that the next one can continue; null if the next one must be full.</summary>
    public BackupName? FullToContinue(BackupSet listed, string series, DateTimeOffset now) =>
        OwnIn(listed).Backups.FirstOrDefault(backup => backup.Step == 0) is { IsDamaged: false } full
        && !MustBranch && full.Number + 1 == NextNumber(listed)
        && Present.Last + 1 < full.Position + BackupName.StepsMax
        && full.Series == series && full.At.UtcDateTime.Date == now.UtcDateTime.Date
            ? full
            : null;

    /// <summary>Gives a new backup its number, step and timeline.</summary>
    public BackupName Numbered(BackupName backup, BackupSet listed, BackupName? full) => backup with
    {
        Number = full?.Number ?? NextNumber(listed),
        Step = full is null ? 0 : (int)(Present.Last - full.Position) + 1,
        Timeline = MustBranch ? NextTimeline(listed) : Present.Timeline,
    };

    public BackupHistory Claiming(BackupName backup) => this with
    {
        Own = [.. Own.Where(span => span.Timeline != backup.Timeline), TimelineSpan.UpTo(backup)],
        LastAt = DateTimeOffset.FromUnixTimeSeconds(backup.At.ToUnixTimeSeconds()),
        MustBranch = false,
    };

    /// <summary>What interrupted uploads have left. Another writer's upload may still be under way.</summary>
    public IEnumerable<string> DraftsIn(BackupSet listed) =>
        listed.Only((backup, file) => BackupSet.IsDraft(file) && HasNoOtherWriter(backup)).Files.Keys;

    /// <summary>Whether an unfinished upload of this backup can only be an interrupted one.</summary>
    public bool HasNoOtherWriter(BackupName backup) => Owns(backup) || IsKnown(backup);

    /// <summary>The files whose content can be compared, with the one that was tried longest ago first.</summary>
    public IEnumerable<KeyValuePair<string, FileHash>> ReadableIn(BackupSet listed) => Hashes
        .Where(file => listed.Files.GetValueOrDefault(file.Key, -1) == file.Value.Bytes && !GivenUp.Contains(file.Key))
        .OrderBy(file => file.Value.TriedAt).ThenBy(file => file.Key, StringComparer.Ordinal);

    public BackupHistory With(IEnumerable<KeyValuePair<string, FileHash>> hashes) =>
        this with { Hashes = Hashes.SetItems(hashes) };

    /// <summary>The files to delete.</summary>
    public IReadOnlyList<string> SurplusIn(BackupSet listed, DateTimeOffset now)
    {
        var own = OwnIn(listed);
        var others = listed.Only((backup, _) => !Owns(backup));
        var needed = others.All.Select(own.FullOf).Select(full => full?.Archive).OfType<string>();
        // A lost file may be put back, and then the backups that need it must still be there.
        var stranded = own.Only((backup, _) =>
            Lost is not [] && !own.Backups.Contains(backup) && !own.HasExpired(backup));
        var young = others.WithKeys.Where(backup => !IsDiscarded(backup) || !IsOld(backup, now)).ToList();
        var discarded = others.Only((backup, file) => IsDiscarded(backup) && (file == backup.Keys
            ? IsOld(backup, now)
            : !young.Exists(keys => keys.Continues(backup))));
        return
        [
            .. own.Surplus(LastChecked).Except(needed).Except(stranded.Files.Keys)
                .Where(file => MayThin(BackupName.Parse(file)!)),
            .. GivenUp.Where(file => listed.Files.ContainsKey(file) && HasChanged(file, listed)),
            .. discarded.Files.Keys,
        ];

        // Backups from before a restore also belong to the node that made them, which may turn out to be alive.
        bool MayThin(BackupName backup) =>
            backup.Timeline == Present.Timeline || (Unknown is [] && own.HasExpired(backup));
    }

    /// <summary>Call it before the files are deleted, so that a crash in between does not look like a loss.</summary>
    public BackupHistory Releasing(IEnumerable<string> files) =>
        this with { Files = Files.RemoveRange(files.Except(GivenUp)) };

    /// <summary>Notes an upload that the place has not kept as it was sent.</summary>
    public BackupHistory GivingUp(string file, long bytes) =>
        this with { Files = Files.SetItem(file, bytes), GivenUp = [.. GivenUp, file] };

    /// <summary>Misses no files, but still knows its own and their sizes if they are there.</summary>
    public BackupHistory InAnotherPlace() => this with { IsPlaceNew = true, Lost = [], WithOldKeys = [] };

    /// <param name="origin">Null for a backup by hand, whose restore has seen no automatic ones.</param>
    public BackupHistory Restored(RestoreOrigin? origin) =>
        (origin is null ? this : Claiming(origin.Backup)).InAnotherPlace() with
        {
            MustBranch = true,
            StartCheck = null,
            Known = TimelineSpan.Join(Known, origin?.Listed ?? []),
            Unknown = [],
            IsHeld = false,
        };

    /// <summary>Applies the operator's answer to an alert.</summary>
    public BackupHistory Resolving(BackupAlertKind alert) => alert switch
    {
        // The new timeline shows a later restore which branch the operator has chosen.
        BackupAlertKind.NewerBackup or BackupAlertKind.OtherWriter => this with
        {
            Known = TimelineSpan.Join(Known, Parsed(Unknown)),
            Unknown = [],
            IsHeld = false,
            MustBranch = true,
        },
        BackupAlertKind.LostFiles => this with { GivenUp = [.. GivenUp, .. Lost], Lost = [] },
        BackupAlertKind.OldKeys =>
            this with { Discarded = TimelineSpan.Join(Discarded, Parsed(WithOldKeys)), WithOldKeys = [] },
        _ => this,
    };

    private bool Owns(BackupName backup) => Own.Any(span => span.Contains(backup)) && !IsSkipped(backup);

    private bool IsKnown(BackupName backup) => Known.Any(span => span.Contains(backup)) || IsSkipped(backup);

    private bool IsSkipped(BackupName backup) => backup.Timeline == default && Skipped.Contains(backup.Number);

    private bool IsDiscarded(BackupName backup) => Discarded.Any(span => span.Contains(backup));

    private bool HasChanged(string file, BackupSet listed) =>
        (Files.TryGetValue(file, out var bytes) && bytes != listed.Files[file])
        || Hashes.GetValueOrDefault(file) is { IsAltered: true };

    // Until the operator has decided, the timeline overlaps the other writer's, so that no restore prefers it.
    private BackupTimeline NextTimeline(BackupSet listed)
    {
        var first = Parsed(Unknown).Select(backup => backup.Number).Append(NextNumber(listed)).Min();
        while (first > 0 && listed.All.Any(backup => backup.Timeline == new BackupTimeline(first, Present.Last)))
            first--;
        return new(first, Present.Last);
    }

    private long NextNumber(BackupSet listed) =>
        Math.Max(listed.NextNumber, Own.Concat(Known).Max(span => span.Last) / BackupName.StepsMax + 1);

    private static bool IsOld(BackupName backup, DateTimeOffset now) => now - backup.At >= BackupSet.KeysLifetime;

    private static IEnumerable<BackupName> Parsed(IEnumerable<string> files) => files.Select(BackupName.Parse)!;

    private static string[] NewestOfEach(IEnumerable<BackupName> backups) => [.. backups
        .OrderByDescending(backup => backup.Position).DistinctBy(backup => backup.Timeline)
        .Select(backup => backup.Archive)];
}

/// <summary>The position and time of a node's last backup when it started.</summary>
internal sealed record OpenStartCheck(long Last, DateTimeOffset LastAt, DateTimeOffset StartedAt);

/// <summary>The automatic backup that is restored, and all of the node's that were in its place then.</summary>
internal sealed record RestoreOrigin(BackupName Backup, IReadOnlyList<BackupName> Listed);
