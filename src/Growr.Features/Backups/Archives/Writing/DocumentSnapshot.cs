using Growr.Node.Documents;

namespace Growr.Features.Backups.Archives;

/// <summary>Reads the signed documents from a node's folder, or from the database of a cluster.</summary>
internal sealed class DocumentSnapshot(string folder, TableSnapshot? cluster, TenantId? only)
{
    // A differential archive takes the documents that are new or have grown, and not those that its events name,
    // because a signature can be added without such an event.

    public SortedDictionary<string, long> Sizes => field ??= new(ReadSizes().ToDictionary(), StringComparer.Ordinal);

    /// <summary>Those that a full archive lacks, or has with fewer signatures; all if there is none.</summary>
    public IEnumerable<ArchivePart> Parts(ArchiveIndex? full) => RowBatch.Parts(RowBatch.Documents, ["hash", "file"],
        from document in Sizes
        where full?.Documents.GetValueOrDefault(document.Key, -1) != document.Value
        let owner = Path.GetFileName(Path.GetDirectoryName(document.Key))
        let hash = Path.GetFileName(document.Key)
        let file = cluster is null ? PrivateFile.Find($"{folder}/{document.Key}.json") : ReadRow(owner, hash)
        where file is not null
        select (owner, new object?[] { hash, file }));

    private IEnumerable<(string, long)> ReadSizes() => cluster is null
        ? from path in PrivateFile.Below(Path.Combine(folder, only?.Value ?? ""), "*.json")
          let file = new FileInfo(path)
          where file.Exists
          select (Path.ChangeExtension(Path.GetRelativePath(folder, path), null), file.Length)
        : cluster.Rows("SELECT tenant || '/' || hash, cardinality(signatures)::bigint FROM growr_document"
                + (only is { } tenant ? $" WHERE tenant = {TableSnapshot.Literal(tenant.Value)}" : ""))
            .Select(row => ((string)row[0]!, (long)row[1]!));

    private byte[] ReadRow(string owner, string hash)
    {
        var row = cluster!.Rows("SELECT title, content, signatures FROM growr_document "
            + $"WHERE tenant = {TableSnapshot.Literal(owner)} AND hash = {TableSnapshot.Literal(hash)}").Single();
        return DocumentStore.BytesOf(new((string)row[0]!, (byte[])row[1]!, [.. (string[])row[2]!]));
    }
}
