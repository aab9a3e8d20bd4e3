using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Hypercore.Log;

namespace Growr.Actors.Books;

/// <summary>The cores a tenant's books stand in. Their keys derive from the node's seed, the tenant and the book's name.</summary>
public static class BookCores
{
    // Full books once stood unencrypted under "full". The same core with other bytes would be a fork, so they have another name.
    public static string NameOf(TenantId tenant, BookKind kind, string? edition = null) =>
        $"books/{tenant}/{kind.Name}/{(kind.IsPublic ? "public" : "encrypted")}{(edition is null ? "" : $"/{edition}")}";

    public static string NameOf(TenantId tenant, ClosedBook book) =>
        NameOf(tenant, AllBooks.Kinds.First(kind => kind.IsPublic && kind.Name == book.Name), book.Edition);

    /// <summary>The names of all books that an organization has had, in its first edition and in these later ones.</summary>
    public static IEnumerable<string> NamesOf(TenantId tenant, IEnumerable<string> editions) =>
        from edition in editions.Prepend<string?>(null)
        from kind in AllBooks.Kinds
        select NameOf(tenant, kind, edition);

    /// <summary>The organization whose book has a name; null for a core that is no book of ours.</summary>
    public static TenantId? TenantOf(string name) =>
        name.Split('/') is ["books", var tenant, _, _, ..] ? new TenantId(tenant) : null;

    /// <summary>The cores of one member of a cluster, whose books are agreed with the others.</summary>
    /// <param name="local">The cores on its disk; from now on they are the member's to dispose.</param>
    /// <param name="keys">The key store that all members have.</param>
    /// <param name="commits">Where the books are agreed; the member's to dispose, too.</param>
    /// <param name="heardFile">Where the lengths of books that it does not keep are noted.</param>
    public static MemberCoreStorage OfMember(
        ICoreStorage local, KeyStore keys, BookCommits commits, string? heardFile = null) =>
        new(local, keys, commits, TenantOf, BookWriter.OffsetName) { Heard = new(heardFile) };

    /// <summary>
    /// Opens the core of each book, creating it the first time. Public books are plain and shared with peers, full ones are
    /// encrypted and stay here unless they are to be shared, too. A core that is out of service keeps nobody from the other books.
    /// </summary>
    /// <exception cref="IOException">A core cannot be opened; the message says how to mend it.</exception>
    public static async Task<OpenedBooks> OpenAsync(
        IActorRef feeds, TenantId tenant, IReadOnlyList<BookKind> kinds, bool sharesFull = false,
        string? edition = null)
    {
        var (handles, outOfService) = (new List<BookHandle>(), new List<BookOutOfService>());
        await PrepareAsync(feeds, [.. kinds.Select(kind => NameOf(tenant, kind, edition))]);
        foreach (var kind in kinds)
        {
            var open = new FeedCommands.OpenOwn(
                NameOf(tenant, kind, edition), kind.IsPublic || sharesFull, IsEncrypted: !kind.IsPublic);
            switch (await feeds.Ask<object>(open, Deadline))
            {
                case FeedReplies.Opened opened: handles.Add(new BookHandle(kind, opened.CoreKey, opened.Core, opened.Encryption, open.IsShared)); break;
                case FeedReplies.OpenRefused { IsOutOfService: true } refused: outOfService.Add(new BookOutOfService(kind, refused.CoreKey, refused.Message)); break;
                case FeedReplies.OpenRefused refused: throw new IOException(refused.Message);
                case var other: throw new InvalidOperationException($"Opening a core was answered with {other}.");
            }
        }
        handles.ForEach(book => CoresOutOfService.Remove(book.Key));
        outOfService.ForEach(book => CoresOutOfService.Add(book.Key));
        return new OpenedBooks(handles, outOfService);
    }

    /// <summary>
    /// Opens one book. A member of a cluster may have to copy all of it first: each step of that has a deadline, and
    /// the whole has none.
    /// </summary>
    /// <returns>The catalog's answer.</returns>
    public static async Task<object> OpenOneAsync(IActorRef feeds, FeedCommands.OpenOwn open)
    {
        await PrepareAsync(feeds, [open.Name]);
        return await feeds.Ask<object>(open, Deadline);
    }

    /// <summary>
    /// Makes open books what they are in the cluster. For the new home of an organization, before it writes them.
    /// </summary>
    /// <exception cref="IOException">The database is away, or the disk refuses.</exception>
    public static async Task CatchUpAsync(IActorRef feeds, IEnumerable<BookHandle> books)
    {
        foreach (var book in books)
            if (await feeds.Ask<object>(new FeedCommands.CatchUp(book.Key), Deadline) is FeedReplies.WriteFailed failed)
                throw new IOException(failed.Message);
    }

    /// <summary>Removes books from this disk, by their names. Those that are gone already stay so.</summary>
    /// <exception cref="IOException">The disk refuses.</exception>
    public static async Task DeleteAsync(IActorRef feeds, IEnumerable<string> names)
    {
        foreach (var delete in names.Select(name => new FeedCommands.DeleteOwn(name)))
            if (await feeds.Ask<object>(delete, Deadline) is FeedReplies.WriteFailed failed)
                throw new IOException(failed.Message);
    }

    private static async Task PrepareAsync(IActorRef feeds, IReadOnlyList<string> names) =>
        await await feeds.Ask<Task>(new FeedCatalogActor.Prepare(names), Deadline);

    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(30);
}
