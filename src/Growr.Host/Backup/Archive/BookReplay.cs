using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Hypercore.Log;

namespace Growr.Host.Backup;

/// <summary>Writes the books again from the events of an archive, and compares them with their signed heads.</summary>
internal sealed class BookReplay : IDisposable
{
    private const int EventsPerAppend = 2_000;

    // The books in it are public or encrypted.
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("growr-books-");
    private readonly Dictionary<TenantId, (JournalFold Fold, Book[] Books)> _open = [];
    private readonly RocksCoreStorage _cores;
    private readonly KeyStore _secret;

    // With its real key, a book that differs would be a signed fork. A tree hash does not depend on the key.
    private readonly KeyStore _throwaway = KeyStore.Ephemeral();
    private long _events;

    public BookReplay(NodeKeys keys) =>
        (_secret, _cores) = (keys.OpenSecret(), RocksCoreStorage.Open(_folder.FullName));

    public void Open(Organization organization) => _open[organization.Id] = (AllBooks.Fold(),
    [
        .. from kind in AllBooks.Kinds
           let name = BookCores.NameOf(organization.Id, kind, organization.BookEditions?.LastOrDefault())
           let core = _cores.Open(_throwaway.Writer(name).CoreKey)
           let rows = new BookWriter(kind, core, kind.IsPublic ? null : _secret.Encryption(name))
           select new Book(_throwaway.Writer(name), core, rows),
    ]);

    public void Take(StoredEvent stored)
    {
        if (!_open.TryGetValue(stored.Entity.Tenant, out var own)) return;
        try
        {
            foreach (var entry in own.Fold.Next([stored]))
                foreach (var book in own.Books) book.Rows.Add(entry);
        }
        // The rules trust their events, so a changed one can make them fail in any way.
        catch (Exception fault) when (fault is not IOException)
        {
            throw new InvalidDataException($"Event {stored.Offset} does not fit those before it.", fault);
        }
        if (++_events % EventsPerAppend == 0) Append();
    }

    /// <param name="heads">By the keys of the books, in hex.</param>
    /// <returns>The names of the books that do not reach their heads.</returns>
    public IEnumerable<string> Differing(IReadOnlyDictionary<string, SignedHead> heads)
    {
        Append();
        return from book in Books
               let head = heads.GetValueOrDefault(_secret.Writer(book.Writer.Name!).CoreKey.ToHex())
               where head.Length > 0 && !(MerkleTree.TryReadRoots(book.Core, (ulong)head.Length, out var roots)
                   && MerkleTree.TreeHash(roots).ToHex() == head.Hash)
               select book.Writer.Name;
    }

    public void Dispose()
    {
        _cores.Dispose();
        _secret.Dispose();
        _throwaway.Dispose();
        _folder.Delete(recursive: true);
    }

    private IEnumerable<Book> Books => _open.Values.SelectMany(own => own.Books);

    private void Append()
    {
        foreach (var (writer, core, rows) in Books.Where(book => book.Rows.HasPendingBlocks))
        {
            core.Commit(Feed.PlanAppend(core, writer.Manifest, writer.KeyPair, rows.PendingBlocks));
            rows.Committed();
        }
    }

    private sealed record Book(FeedWriter Writer, ICoreStore Core, BookWriter Rows);
}

/// <summary>
/// How far a book was signed: its blocks, their tree hash in hex, and the offset of their last event.
/// </summary>
internal readonly record struct SignedHead(long Length, string Hash, long Offset);
