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

    public DateTimeOffset? LastGoodAt() => Kept.FirstOrDefault(one => !one.IsDamaged)?.At;

    /// <summary>A try that never ended counts as failed, so a backup that kills the node cannot keep it down.</summary>
    public bool IsDue(BackupWish wish, TimeSpan every, DateTimeOffset now) => wish != Wish
        || (now - TriedAt).Duration() >= (Stage == BackupStage.Stored || every < RetryAfter ? every : RetryAfter);

    /// <summary>A backup has an hour for its retries and its upload.</summary>
    public bool IsOverdue(TimeSpan every, DateTimeOffset now) =>
        LastGoodAt() is not { } at || (now - at).Duration() > every + TimeSpan.FromHours(1);
}

/// <summary>What the operator wants. Any change makes a backup due at once.</summary>
internal sealed record BackupWish(string Place, string Recipient, long Requests);

/// <summary>These numbers are stored.</summary>
internal enum BackupStage { Failed = 0, Begun = 1, Stored = 2 }
