namespace Growr.Features.Backups;

/// <summary>What the last try to make a backup has left. Its rules say when the next one is due.</summary>
internal sealed record BackupState
{
    public static readonly TimeSpan RetryAfter = TimeSpan.FromMinutes(10);

    public BackupWish? Wish { get; init; }
    public DateTimeOffset TriedAt { get; init; }
    public BackupStage Stage { get; init; }
    public string? Fault { get; init; }
    public KeySeries Series { get; init; } = KeySeries.First;

    /// <summary>What the place contained when it was last listed, the newest first.</summary>
    public IReadOnlyList<StoredBackup> Kept { get; init; } = [];

    /// <summary>After a restore, and until the place is listed: when the try began that made its backup.</summary>
    public DateTimeOffset? RestoredFrom { get; init; }

    /// <summary>The numbers of the backups that a restore of an older one has skipped.</summary>
    public IReadOnlyList<long> Skipped { get; init; } = [];

    /// <summary>Notes the backups that came after the restored one, and forgets those that are deleted.</summary>
    public BackupState WithSkipped(IReadOnlyList<BackupName> newestFirst) => this with
    {
        RestoredFrom = null,
        Skipped =
        [
            // A name has only whole seconds.
            .. newestFirst.Where(one => one.At.AddSeconds(1) > RestoredFrom).SkipLast(1)
                .Union(newestFirst.Where(one => Skipped.Contains(one.Number))).Select(one => one.Number),
        ],
    };

    public DateTimeOffset? LastGoodAt() => Kept.FirstOrDefault(one => !one.IsDamaged)?.At;

    /// <summary>A try that never ended counts as failed, so a backup that kills the node cannot keep it down.</summary>
    public bool IsDue(BackupWish wish, TimeSpan every, DateTimeOffset now) => wish != Wish
        || (now - TriedAt).Duration() >= Pause(every);

    /// <summary>The time from the last try to the next.</summary>
    public TimeSpan Pause(TimeSpan every) => Stage == BackupStage.Stored || every < RetryAfter ? every : RetryAfter;

    /// <summary>A backup has an hour for its retries and its upload.</summary>
    public bool IsOverdue(TimeSpan every, DateTimeOffset now) =>
        LastGoodAt() is not { } at || (now - at).Duration() > every + TimeSpan.FromHours(1);
}

/// <summary>What the operator wants. Any change makes a backup due at once.</summary>
internal sealed record BackupWish(string Place, string Recipient, long Requests);

/// <summary>These numbers are stored.</summary>
internal enum BackupStage { Failed = 0, Begun = 1, Stored = 2 }
