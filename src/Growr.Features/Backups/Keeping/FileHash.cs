namespace Growr.Features.Backups;

/// <summary>What the node has sent under a name, and what it found when it last read that file back.</summary>
/// <param name="Bytes">Its size.</param>
/// <param name="Sha256">The hash of its encrypted content, in hex.</param>
internal sealed record FileHash(long Bytes, string Sha256)
{
    // Providers charge for downloads, and a node keeps about forty full backups.
    public static readonly TimeSpan ReadEvery = TimeSpan.FromDays(7);

    public DateTimeOffset DueAt { get; init; }

    public bool IsAltered { get; init; }

    /// <summary>A date that a wrong clock has put far ahead delays nothing.</summary>
    public bool IsDue(DateTimeOffset now) => DueAt <= now || DueAt > now + ReadEvery;

    /// <summary>An altered file stays due, because somebody may put the right one back.</summary>
    /// <param name="found">Null if the disk could not read it.</param>
    /// <param name="now">The moment of the reading.</param>
    public FileHash ReadAs(string? found, DateTimeOffset now) =>
        this with { IsAltered = found != Sha256, DueAt = found == Sha256 ? now + ReadEvery : now };
}
