using System.Collections.Immutable;
using System.Text.Json;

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

    /// <summary>The own backups at the last listing, the newest first.</summary>
    public IReadOnlyList<StoredBackup> Kept { get; init; } = [];

    /// <summary>Only release 1.3.0 writes it; see <see cref="BackupHistory.Skipped"/>.</summary>
    public IReadOnlyList<long> Skipped { get; init; } = [];

    public BackupHistory History { get; init; } = new();

    /// <summary>The findings of the last backup that are not accepted.</summary>
    public IReadOnlyList<string> Damage { get; init; } = [];

    /// <summary>What the check of the last full backup had to leave out.</summary>
    public IReadOnlyList<string> Unchecked { get; init; } = [];

    /// <summary>Why the place still has young files that are no longer needed, as under a lock.</summary>
    public string? Undeleted { get; init; }

    /// <summary>Why a file that is due could not be read back.</summary>
    public string? Unread { get; init; }

    /// <summary>Why the place may still have parts of interrupted uploads.</summary>
    public string? Unaborted { get; init; }

    public CurrentBackup? Current { get; init; }

    /// <summary>Release 1.3.0 stores no history, and removes one. It then follows from the last listing.</summary>
    public static BackupState Parse(string json)
    {
        var stored = JsonElement.Parse(json);
        var state = stored.Deserialize<BackupState>()!;
        return state.Wish is null || stored.TryGetProperty(nameof(History), out _)
            ? state
            : state with { History = state.HistoryOfListing() };
    }

    public ImmutableArray<BackupAlert> Alerts() => BackupAlert.AllOf(History, Damage);

    /// <summary>What an operator should know, although it makes no backup fail.</summary>
    public ImmutableArray<string> Notes() => [.. Unchecked.Concat([Undeleted, Unread, Unaborted]).OfType<string>()];

    /// <summary>Backups in a former place do not count.</summary>
    public BackupState In(string? place) =>
        Wish?.Place == place ? this : new() { Series = Series, History = History.InAnotherPlace() };

    /// <summary>Notes a full backup that has arrived, with what its check had to leave out.</summary>
    public BackupState AfterFull(BackupName backup, IReadOnlyList<string> gaps)
    {
        // Releases before 2.0.0 did not note their last checked backup.
        var previous = History.LastChecked ?? Kept.Where(kept => kept is { Needs: null, IsDamaged: false })
            .Select(kept => kept.Name).FirstOrDefault(name => name != backup.Archive);
        var lastChecked = gaps is [] && !backup.IsDamaged ? backup.Archive : previous;
        return this with { Unchecked = gaps, History = History with { LastChecked = lastChecked } };
    }

    /// <summary>Nothing changes if the alert has ended or changed meanwhile.</summary>
    public BackupState Resolving(BackupAlert alert) => Alerts().All(open => open.Id != alert.Id)
        ? this
        : this with { History = History.Resolving(alert.Kind), Damage = [.. Damage.Except(alert.Subjects)] };

    /// <summary>Such a fault makes no backup overdue, so it needs an alarm of its own.</summary>
    public bool HasFaultInThinning() => Stage != BackupStage.Failed && Damage is [] && Fault is not null;

    public DateTimeOffset? LastGoodAt() => Kept.FirstOrDefault(backup => !backup.IsDamaged) is not { } good ? null
        : good.Name == Current?.Name ? Current.At
        : good.At;

    /// <summary>A try that never ended counts as failed, so a backup that kills the node cannot keep it down.</summary>
    public bool IsDue(BackupWish wish, TimeSpan every, DateTimeOffset now) => wish != Wish
        || (now - TriedAt).Duration() >= Pause(every);

    /// <summary>The time from the last try to the next.</summary>
    public TimeSpan Pause(TimeSpan every) => Stage == BackupStage.Stored || every < RetryAfter ? every : RetryAfter;

    /// <summary>A backup has an hour for its retries and its upload.</summary>
    public bool IsOverdue(TimeSpan every, DateTimeOffset now) =>
        LastGoodAt() is not { } at || (now - at).Duration() > every + TimeSpan.FromHours(1);

    // A try that has not ended well may have stored one more backup, or deleted some.
    private BackupHistory HistoryOfListing()
    {
        var newest = Kept is [var first, ..] ? BackupName.Parse(first.Name) : null;
        var next = (newest?.Number ?? 0) + (Stage == BackupStage.Stored ? 1 : 2);
        var expected = Kept.Where(backup =>
            Stage == BackupStage.Stored && Fault is null && !Skipped.Contains(BackupName.Parse(backup.Name)!.Number));
        return new()
        {
            Own = [new(default, next * BackupName.StepsMax - 1)],
            LastAt = newest?.At ?? TriedAt,
            Skipped = Skipped,
            Files = expected.ToImmutableDictionary(backup => backup.Name, backup => backup.Bytes),
        };
    }
}

/// <summary>The newest backup, and when the node last had exactly its content.</summary>
internal sealed record CurrentBackup(string Name, string Fingerprint, DateTimeOffset At);

/// <summary>What the operator wants. Any change makes a backup due at once.</summary>
internal sealed record BackupWish(string Place, string Recipient, long Requests)
{
    /// <summary>For an organization's last copy, its version since the move.</summary>
    public long? MovedVersion { get; init; }
}

/// <summary>These numbers are stored.</summary>
internal enum BackupStage { Failed = 0, Begun = 1, Stored = 2 }
