namespace Growr.Features.Backups;

/// <summary>What the node has sent under a name, and what it found when it last read that file back.</summary>
/// <param name="Bytes">Its size.</param>
/// <param name="Sha256">The hash of its encrypted content, in hex; null until the first reading of a file that
/// was sent before a restore, or by an earlier release.</param>
/// <param name="TriedAt">When it was sent, or when the node last tried to read it.</param>
internal sealed record FileHash(long Bytes, string? Sha256, DateTimeOffset TriedAt)
{
    // Providers charge for downloads. Only the twelve monthly backups get old enough to be read again.
    private static readonly TimeSpan ReadEvery = TimeSpan.FromDays(90);

    // Somebody may put the right file back.
    private static readonly TimeSpan ReadAlteredEvery = TimeSpan.FromDays(1);

    // Rotations and signatures request backups too.
    private static readonly TimeSpan ReadOnRequestEvery = TimeSpan.FromHours(1);

    private const long TicksPerWeek = 7 * TimeSpan.TicksPerDay;

    public bool IsAltered { get; init; }

    /// <summary>Whether a reading has failed, or has not ended.</summary>
    public bool IsUnread { get; init; }

    /// <summary>A date that a wrong clock has put far ahead delays nothing.</summary>
    public bool IsDue(DateTimeOffset now) =>
        IsUnread || (now - TriedAt).Duration() >= (IsAltered ? ReadAlteredEvery : ReadEvery);

    /// <summary>The newest backup is replaced long before it is a week old, so it is read when a week begins.</summary>
    public bool IsDueInNewest(DateTimeOffset now, bool isRequested) =>
        now.UtcTicks / TicksPerWeek != TriedAt.UtcTicks / TicksPerWeek
        || (isRequested && now - TriedAt >= ReadOnRequestEvery);

    /// <param name="found">Null if the disk could not read it.</param>
    /// <param name="now">The moment of the reading.</param>
    public FileHash ReadAs(string? found, DateTimeOffset now) => this with
    {
        Sha256 = Sha256 ?? found,
        IsAltered = found is null || found != (Sha256 ?? found),
        IsUnread = false,
        TriedAt = now,
    };
}
