using System.Globalization;
using System.Text.RegularExpressions;

namespace Growr.Features.Backups;

/// <summary>
/// The name of an automatic backup. The node cannot open its backups, so the name contains all that thinning needs.
/// </summary>
/// <param name="Node">The start of the node's public key, so that nodes can share a place.</param>
/// <param name="Number">Orders the backups, also when a clock was wrong.</param>
/// <param name="At">The moment that a restore leads back to.</param>
/// <param name="Series">All backups of a <see cref="KeySeries"/> open with its newest keys.</param>
/// <param name="IsDamaged">Whether the node's data failed the check.</param>
internal sealed partial record BackupName(string Node, long Number, DateTimeOffset At, string Series, bool IsDamaged)
{
    // Backups have no index, because it could be lost or disagree with the files. Nor does an archive have a readable
    // part, which would reveal the organizations that the node hosts.

    public const string ArchiveSuffix = ".tar.gz.age", KeysSuffix = ".keys.age";
    public const int IdChars = 8;

    public string Archive => Stem + ArchiveSuffix;

    public string Keys => Stem + KeysSuffix;

    private string Stem => string.Create(CultureInfo.InvariantCulture,
        $"growr-{Node}-{Number:D6}-{At.UtcDateTime:yyyyMMdd-HHmmss}-{Series}{(IsDamaged ? "-damaged" : "")}");

    /// <summary>The backup that an archive, a file of keys or a draft belongs to; null for any other file.</summary>
    public static BackupName? Parse(string file) =>
        Pattern().Match(file) is { Success: true, Groups: var parts } && DateTimeOffset.TryParseExact(
            parts[3].Value, "yyyyMMdd-HHmmss", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at)
            ? new(parts[1].Value, long.Parse(parts[2].Value, CultureInfo.InvariantCulture), at, parts[4].Value,
                parts[5].Success)
            : null;

    [GeneratedRegex(@"^growr-([0-9a-f]{8})-([0-9]{6,12})-([0-9-]{15})-([0-9a-f]{8})(-damaged)?"
        + @"\.(tar\.gz|keys)\.age(\.unfinished)?\z")]
    private static partial Regex Pattern();
}
