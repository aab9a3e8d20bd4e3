namespace Growr.Features.Backups.Archives;

/// <summary>
/// The history that a full archive contains, and that a differential one therefore leaves out. The node cannot open
/// its archives, so it keeps this. It has no personal data.
/// </summary>
/// <param name="Ends">How far each series of each <see cref="GrowingTable"/> goes.</param>
/// <param name="Documents">By <c>organization/hash</c>, a size that grows with each signature.</param>
internal sealed record ArchiveIndex(IReadOnlyList<SeriesEnd> Ends, SortedDictionary<string, long> Documents)
{
    /// <inheritdoc cref="BackupNote.Hash"/>
    public string Hash { get; init; } = "";

    /// <summary>The IDs of the attachments of members' files.</summary>
    public SortedSet<string> Attachments { get; init; } = [];

    /// <summary>The program and the data keys. A change of either needs a full archive.</summary>
    public string MadeWith { get; init; } = "";

    public Dictionary<string, SeriesEnd> EndsOf(string table) =>
        Ends.Where(end => end.Table == table).ToDictionary(end => end.Series);
}

/// <summary>The position of the last row of a series, and the number of its rows.</summary>
internal sealed record SeriesEnd(string Table, string Series, long Last, long Count);
