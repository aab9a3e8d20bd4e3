using System.Data.Common;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Hypercore.Log;
using Microsoft.Data.Sqlite;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// Writes the books again from the events of an archive, as a restored node will, and compares them with their signed
/// heads. Like a node, it keeps only recent loans in memory, and reads the events of the others again.
/// </summary>
/// <param name="types">Reads events.</param>
/// <param name="node">The node whose archive is being written.</param>
/// <param name="keys">Its keys.</param>
/// <param name="folder">Takes the books, which are public or encrypted. The caller removes it.</param>
/// <param name="findings">Gets the books that differ.</param>
internal sealed class BookReplay(WireTypes types, NodePlace node, NodeKeys keys, string folder, Findings findings)
    : IDisposable
{
    // Each event may bring back the whole history of a forgotten loan.
    private const int EventsPerAppend = 250;
    private const int EventsPerCollection = 20_000;

    private readonly Dictionary<TenantId, (JournalFold Fold, Book[] Books)> _open = [];
    private readonly HashSet<TenantId> _misfits = [];
    private readonly List<StoredEvent> _waiting = [];
    private readonly KeyStore _secret = keys.OpenSecret();

    // With its real key, a book that differs would be a signed fork. A tree hash does not depend on the key.
    private readonly KeyStore _throwaway = KeyStore.Ephemeral();
    private RocksCoreStorage? _cores;
    private DbConnection? _journal;
    private long _events;

    /// <summary>The room for a copy of the books, for merging its tables, and for the logs of RocksDB.</summary>
    public static long BytesFor(NodePlace node) =>
        (48 << 20) + 2 * PrivateFile.Below(node.In(NodeFolder.CoresName), "*")
        .Select(path => new FileInfo(path)).Where(file => file.Exists).Sum(file => file.Length);

    /// <param name="organization">Only those of its books are written that show an event.</param>
    /// <param name="heads">By the keys of the books in hex, or by their names in a copy.</param>
    public void Open(Organization organization, IReadOnlyDictionary<string, SignedHead> heads) =>
        _open[organization.Id] = (AllBooks.Fold().Forgetting(HistoryOf).PassingHoles(PassHole),
        [
            .. from kind in AllBooks.Kinds
               let name = BookCores.NameOf(organization.Id, kind, organization.BookEditions?.LastOrDefault())
               let head = heads.GetValueOrDefault(_secret.Writer(name).CoreKey.ToHex(), heads.GetValueOrDefault(name))
               where head.Offset > 0
               let core = (_cores ??= RocksCoreStorage.Open(folder)).Open(_throwaway.Writer(name).CoreKey)
               let rows = new BookWriter(kind, core, kind.IsPublic ? null : _secret.Encryption(name))
               select new Book(_throwaway.Writer(name), core, rows, head),
        ]);

    public void Take(StoredEvent stored)
    {
        _waiting.Add(stored);
        if (_waiting.Count == EventsPerAppend) Append();
        // Forgotten loans die old, and the runtime would let them pile up. It collects them in the background.
        if (++_events % EventsPerCollection == 0)
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
    }

    public void Finish()
    {
        Append();
        foreach (var (tenant, own) in _open)
            foreach (var (writer, core, _, head) in own.Books)
                if (!MerkleTree.TryReadRoots(core, (ulong)head.Length, out var roots)
                    || MerkleTree.TreeHash(roots).ToHex() != head.Hash)
                    findings.Add(tenant.Value, "The events do not give the book that was signed", writer.Name!);
    }

    public void Dispose()
    {
        _cores?.Dispose();
        _journal?.Dispose();
        _secret.Dispose();
        _throwaway.Dispose();
    }

    private IReadOnlyList<StoredEvent> HistoryOf(IEnumerable<EntityId> entities, long upTo) =>
        JournalReader.ReadFrom(_journal ??= node.OpenJournal().Open(), types, entities, upTo);

    // The books that were begun after an accepted hole must still be compared.
    private bool PassHole(EntityId entity)
    {
        NoteMisfit(entity.Tenant);
        return true;
    }

    private void NoteMisfit(TenantId tenant)
    {
        if (_misfits.Add(tenant))
            findings.Add(tenant.Value, "The events of an organization do not fit together", tenant.Value);
    }

    private void Append()
    {
        foreach (var events in _waiting.GroupBy(one => one.Entity.Tenant).Where(own => _open.ContainsKey(own.Key)))
            try { Append(_open[events.Key].Fold, _open[events.Key].Books, events); }
            catch (Exception fault) when (IsDamage(fault))
            {
                _open.Remove(events.Key);
                NoteMisfit(events.Key);
            }
        _waiting.Clear();
    }

    private static void Append(JournalFold fold, Book[] books, IEnumerable<StoredEvent> events)
    {
        foreach (var entry in fold.Next(events))
            foreach (var book in books) book.Rows.Add(entry);
        foreach (var (writer, core, rows, _) in books.Where(book => book.Rows.HasPendingBlocks))
        {
            core.Commit(Feed.PlanAppend(core, writer.Manifest, writer.KeyPair, rows.PendingBlocks));
            rows.Committed();
        }
    }

    // The rules trust their events, so a changed one can make them fail in any way.
    private static bool IsDamage(Exception fault) => fault is SqliteException refused
        ? SqliteDatabase.IsDamage(refused)
        : fault is not (IOException or DbException or StorageException or OutOfMemoryException);

    private sealed record Book(FeedWriter Writer, ICoreStore Core, BookWriter Rows, SignedHead Head);
}

/// <summary>
/// How far a book was signed: its blocks, their tree hash in hex, and the offset of their last event.
/// </summary>
internal readonly record struct SignedHead(long Length, string Hash, long Offset);
