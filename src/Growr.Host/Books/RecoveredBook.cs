using System.Text;
using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;

namespace Growr.Host.Books;

/// <summary>
/// A book of ours as a peer holds it, beside the same book as the journal gives it. The cores on the disk cannot stand
/// in for the journal: they are empty after a restore, and may have stood still since.
/// </summary>
internal sealed class RecoveredBook(BookKind kind, ICoreReader copy, BlockEncryption? encryption)
{
    private readonly IBeeBlocks _held = BookReader.Plain(copy, encryption);

    public BookKind Kind => kind;

    public ICoreReader Copy => copy;

    /// <summary>Is given all events before anything else is asked. Its blocks are never signed or stored.</summary>
    public BookWriter FromJournal { get; } = new(kind, new MemoryCoreStorage().Open(copy.Key));

    /// <summary>Whether our key has signed blocks that the journal does not give.</summary>
    public bool HasMore =>
        copy.Head.LengthBlocks > Written.LengthBlocks || CommonBlocks() < copy.ContiguousLengthBlocks;

    public ulong JournalBlocks => Written.LengthBlocks;

    private Blocks Written => field ??= new Blocks(FromJournal.PendingBlocks);

    /// <summary>What was done after the backup, by the newest form of each row.</summary>
    public IEnumerable<LostEntry> Lost()
    {
        if (kind.IsPublic) return [];
        var (rows, journal) = (new Dictionary<string, LostEntry>(), BeeTree.Newest(Written));
        var since = new BeeHistoryRange { From = CommonBlocks(), To = copy.ContiguousLengthBlocks };
        foreach (var (_, entry) in BeeTree.Newest(_held).History(since).Where(one => one.Kind == BeeChangeKind.Put))
        {
            if (Read(entry) is not { } held) continue;
            var (key, known) = (KeyOf(entry), journal.TryGet(entry.Key.Span, out var own) ? Read(own) : null);
            if (held.IsKnownAs(known)) rows.Remove(key);
            else rows[key] = held with { StatusInJournal = known?.Key == held.Key ? known.Status : null };
        }
        return rows.Values;
    }

    private ulong CommonBlocks()
    {
        var common = 0UL;
        while (Written.TryGetBlock(common, out var own) && _held.TryGetBlock(common, out var held)
            && own.Span.SequenceEqual(held.Span)) common++;
        return common;
    }

    private static string KeyOf(BeeEntry entry) => Encoding.UTF8.GetString(entry.Key.Span);

    private static LostEntry? Read(BeeEntry entry) =>
        JsonNode.Parse(entry.Value.Span) is JsonObject row ? LostEntry.Of(KeyOf(entry), row) : null;

    private sealed class Blocks(IReadOnlyList<ReadOnlyMemory<byte>> all) : IBeeBlocks
    {
        public ulong LengthBlocks => (ulong)all.Count;

        public bool TryGetBlock(ulong index, out ReadOnlyMemory<byte> block)
        {
            block = index < LengthBlocks ? all[(int)index] : default;
            return index < LengthBlocks;
        }
    }
}
