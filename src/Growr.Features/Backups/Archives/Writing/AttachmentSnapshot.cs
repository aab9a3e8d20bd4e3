using Growr.Features.MemberFiles;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Reads the attachments of members' files. Their content never changes, so a differential archive only lists those
/// that its full one has. One that it does not list was removed, and is not restored.
/// </summary>
internal sealed class AttachmentSnapshot(TableSnapshot accounts)
{
    /// <summary>The table of that list, which exists only in an archive. A row has an attachment's ID and its file.
    /// </summary>
    public const string Unchanged = "attachments_unchanged";

    public SortedSet<string> Ids => field ??= new(
        accounts.Texts(AttachmentRow.Table, $"""SELECT "Id" FROM {AttachmentRow.Table}"""), StringComparer.Ordinal);

    public IEnumerable<ArchivePart> Parts(ArchiveIndex? full)
    {
        if (full is null || Ids.Count == 0)
            return accounts.Parts(AttachmentRow.Table, Owner);
        var listed = from row in accounts.Rows($"""SELECT {Owner}, "Id", "FileId" FROM {AttachmentRow.Table}""")
                     where full.Attachments.Contains($"{row[1]}")
                     select ($"{row[0]}", row[1..]);
        var added = Ids.Except(full.Attachments).Select(id => $"\"Id\" = {TableSnapshot.Literal(id)}");
        return RowBatch.Parts(Unchanged, ["Id", "FileId"], listed)
            .Concat(accounts.Parts(AttachmentRow.Table, Owner, added));
    }

    private const string Owner = "\"TenantId\"";
}
