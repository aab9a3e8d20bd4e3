namespace Growr.Features.Backups;

/// <summary>Tells from the names in a bucket's folder whether an organization has gone on at another host.</summary>
internal static class LaterWriters
{
    /// <summary>
    /// A writer that has begun only after this host's newest copy; null without one. A former host, or a neighbour who
    /// shares the folder, has older files too.
    /// </summary>
    /// <param name="files">The names in the folder.</param>
    /// <param name="lastCopyAt">The time of this host's newest copy there.</param>
    /// <param name="own">The IDs under which this node writes, for itself or for any organization.</param>
    public static string? FirstIn(IEnumerable<string> files, DateTimeOffset lastCopyAt, IEnumerable<string> own) =>
        files.Select(BackupName.Parse).OfType<BackupName>().GroupBy(name => name.Node)
            .Where(written => written.All(name => name.At > lastCopyAt))
            .Select(written => written.Key).Except(own).Order(StringComparer.Ordinal).FirstOrDefault();
}
