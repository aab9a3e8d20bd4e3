namespace Growr.Features.Backups.Archives;

/// <summary>One small file in an archive: a <see cref="RowBatch"/>, or a file of the data folder.</summary>
internal sealed record ArchivePart(string Name, byte[] Content)
{
    /// <summary>The table of a <see cref="RowBatch"/>; null for a plain file.</summary>
    public string? Table =>
        Name.Split('/') is [RowBatch.Node or RowBatch.Organizations, .., var table, _] ? table : null;

    /// <summary>Whether it is of the kind that a differential archive adds to its full one, instead of replacing it.
    /// </summary>
    public bool IsHistory => IsChosenHistory || GrowingTable.Names.Contains(Table);

    /// <summary>History of which a differential archive decides what still counts.</summary>
    public bool IsChosenHistory =>
        Table is RowBatch.Documents or MemberFiles.AttachmentRow.Table or AttachmentSnapshot.Unchanged;

    /// <summary>Whether a name stays inside the folder that it is written to.</summary>
    public static bool IsInside(string name) => !Path.IsPathRooted(name) && !name.Split('/', '\\').Contains("..");
}
