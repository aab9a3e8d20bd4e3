using Growr.Actors.Books;
using Growr.Actors.Feeds;

namespace Growr.Features.Backups.Archives;

/// <summary>What an archive contains of the books: only what their keys have signed. The blocks follow from events.
/// </summary>
/// <param name="OldestRelease">The oldest release that may run on the folder; null for any.</param>
/// <param name="Parts">The folder of the books without their blocks, and a table of their heads.</param>
internal sealed record BookHeads(Version? OldestRelease, IEnumerable<ArchivePart> Parts)
{
    /// <summary>In a copy the key is the name of the book, because its host's secret stays behind.</summary>
    public static readonly string[] Columns = ["key", "length", "hash", "offset"];

    /// <summary>Call it before the events are read, so that no book is ahead of them.</summary>
    public static BookHeads Read(NodePlace node, string scratch, Findings findings)
    {
        var (cores, emptied) = (node.In(NodeFolder.CoresName), Path.Combine(scratch, NodeFolder.CoresName));
        if (!Directory.Exists(cores)) return Lost($"the folder {NodeFolder.CoresName} is missing");
        var heads = new List<(string, object?[])>();
        try
        {
            var oldest = RocksCoreStorage.WritePledges(cores, emptied, Path.Combine(scratch, "notes"), core =>
                heads.Add((RowBatch.Node, [
                    core.Key.ToHex(), (long)core.Head.LengthBlocks, core.Head.TreeHash.ToHex(),
                    BookWriter.OffsetOf(core),
                ])));
            var files = Directory.GetFiles(emptied).Select(path =>
                new ArchivePart($"{NodeFolder.CoresName}/{Path.GetFileName(path)}", File.ReadAllBytes(path)));
            return new(oldest,
                files.Concat(RowBatch.Parts(RowBatch.Books, Columns, heads)));
        }
        catch (CorruptCoreException damage) { return Lost(damage.Found); }

        BookHeads Lost(string why)
        {
            findings.Add(RowBatch.Node, Findings.LostHeads, why);
            return new(null, []);
        }
    }
}
