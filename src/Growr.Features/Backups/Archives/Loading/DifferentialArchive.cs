namespace Growr.Features.Backups.Archives;

/// <summary>Joins a differential archive with its full one, so that the check and the loader see a whole node.
/// </summary>
internal static class DifferentialArchive
{
    /// <exception cref="UserError">The full archive is needed, and is missing, damaged or another one.</exception>
    public static void RequireFull(BackupSource backup, BackupNote note, Progress progress)
    {
        var needed = note.Filter?.GetValueOrDefault(BackupNote.AfterFilter);
        if (needed != (backup.Full is { } full ? BackupFile.Verify(full, progress).Hash : null))
            throw new UserError($"{backup.Name} is not beside the full backup that it continues. Put both in one "
                + "place, encrypted and with their original names, or use another backup.");
    }

    /// <summary>The parts of an archive, with the history from its full one if it has one.</summary>
    public static IEnumerable<ArchivePart> Joined(IEnumerable<ArchivePart> own, BackupSource? full) =>
        full is null ? own : Join(own, full);

    // Attachments and documents are the last parts of each archive, and the check needs documents after all events.
    private static IEnumerable<ArchivePart> Join(IEnumerable<ArchivePart> newer, BackupSource full)
    {
        using var file = new BackupFile(full);
        using var history = file.Parts().Where(part => part.IsHistory).GetEnumerator();
        var hasMore = history.MoveNext();
        for (; hasMore && !history.Current.IsChosenHistory; hasMore = history.MoveNext())
            yield return history.Current;
        var replaced = new HashSet<(string Owner, object? Hash)>();
        var fileOfAttachment = new Dictionary<string, object?>();
        foreach (var part in newer)
        {
            if (part.Table == RowBatch.Documents && RowBatch.In(part) is { } documents)
                replaced.UnionWith(documents.Rows.Select(row => (documents.Owner, row[0])));
            if (part.Table != AttachmentSnapshot.Unchanged)
                yield return part;
            else
                foreach (var row in RowBatch.In(part)!.Rows)
                    fileOfAttachment[$"{row[0]}"] = row[1];
        }
        for (; hasMore; hasMore = history.MoveNext())
        {
            var batch = RowBatch.In(history.Current)!;
            yield return batch.PartWith(batch.Table == RowBatch.Documents
                ? batch.Rows.Where(row => !replaced.Contains((batch.Owner, row[0])))
                : from row in batch.Rows
                  let owner = fileOfAttachment.GetValueOrDefault($"{batch[row, "Id"]}")
                  where owner is not null
                  select row.Zip(batch.Columns, (value, column) => column == "FileId" ? owner : value).ToArray());
        }
    }
}
