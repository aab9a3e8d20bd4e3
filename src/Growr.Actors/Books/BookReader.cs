using System.Text;
using System.Text.Json.Nodes;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;

namespace Growr.Actors.Books;

/// <summary>Reads a book, our own or a replica: the one way lists and reports get their rows.</summary>
/// <param name="core">The core the book stands in.</param>
/// <param name="encryption">What its blocks are hidden with, if they are.</param>
public sealed class BookReader(ICoreReader core, BlockEncryption? encryption = null)
{
    private readonly IBeeBlocks _blocks = Plain(core, encryption);

    /// <summary>The rows whose keys start with a prefix, in key order, as of now; only those after a key when one is given.</summary>
    public IEnumerable<(string Key, JsonObject Value)> Rows(string prefix = "", ulong? limit = null, string? after = null)
    {
        var range = Below(prefix, limit);
        if (after is not null) range = range with { Gte = null, Gt = Encoding.UTF8.GetBytes(after) };
        foreach (var row in RowsOf(BeeTree.Newest(_blocks), range)) yield return row;
    }

    /// <summary>For many reads by one caller: the book stays as it is now, and its upper nodes are read once.</summary>
    public RowsBelow AsOfNow()
    {
        var tree = BeeTree.Newest(_blocks);
        return prefix => RowsOf(tree, Below(prefix));
    }

    /// <summary>How many blocks the book has now; it only grows.</summary>
    public ulong LengthBlocks => _blocks.LengthBlocks;

    /// <summary>
    /// The rows below a prefix that changed between two lengths of the book: as they are at the later one, or null for those taken away. From length 0 that is
    /// every row there is.
    /// </summary>
    public IEnumerable<(string Key, JsonObject? Value)> Changes(string prefix, ulong fromBlocks, ulong toBlocks)
    {
        var (tree, below) = (BeeTree.At(_blocks, toBlocks), Encoding.UTF8.GetBytes(prefix));
        // Most rows were written more than once: who has none yet reads the tree and not its history.
        var changes = fromBlocks == 0
            ? tree.Range(Below(prefix)).Select(entry => new BeeChange(BeeChangeKind.Put, entry))
            : tree.History(new BeeHistoryRange { From = fromBlocks }).Where(change => change.Entry.Key.Span.StartsWith(below));
        foreach (var (kind, entry) in changes)
            yield return (Encoding.UTF8.GetString(entry.Key.Span), kind == BeeChangeKind.Put ? JsonNode.Parse(entry.Value.Span) as JsonObject : null);
    }

    /// <summary>One row, or null.</summary>
    public JsonObject? Row(string key) =>
        BeeTree.Newest(_blocks).TryGet(Encoding.UTF8.GetBytes(key), out var entry)
            ? JsonNode.Parse(entry.Value.Span) as JsonObject
            : null;

    /// <summary>The plain blocks of a core.</summary>
    public static IBeeBlocks Plain(ICoreReader core, BlockEncryption? encryption) =>
        encryption is null ? new CoreBeeBlocks(core) : new DecryptedBeeBlocks(new CoreBeeBlocks(core), encryption);

    /// <summary>The range of all keys with a prefix.</summary>
    public static BeeRange Below(string prefix, ulong? limit = null)
    {
        var from = Encoding.UTF8.GetBytes(prefix);
        if (from.Length == 0) return new BeeRange { LimitEntries = limit };
        // UTF-8 never holds the byte 255, so everything with the prefix stands before prefix + 255.
        return new BeeRange { Gte = from, Lt = (byte[])[.. from, byte.MaxValue], LimitEntries = limit };
    }

    private static IEnumerable<(string Key, JsonObject Value)> RowsOf(BeeTree tree, BeeRange range)
    {
        foreach (var entry in tree.Range(range))
            if (JsonNode.Parse(entry.Value.Span) is JsonObject value)
                yield return (Encoding.UTF8.GetString(entry.Key.Span), value);
    }
}

/// <summary>The rows whose keys start with a prefix, in key order.</summary>
public delegate IEnumerable<(string Key, JsonObject Value)> RowsBelow(string prefix);
