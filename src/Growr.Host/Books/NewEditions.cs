using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Node.Clustering;
using Growr.Node.Custody;
using Growr.Node.Databases;
using Growr.Node.Running;
using Growr.Node.Upgrades;

namespace Growr.Host.Books;

/// <summary>Gives organizations of a stopped node new books, because a key must never sign a second version.</summary>
/// <param name="owner">The node.</param>
/// <param name="books">Its books, which keep it from starting meanwhile.</param>
/// <param name="database">Where its events are, if that is known and they are not in a file.</param>
internal sealed class NewEditions(BookOwner owner, StoredBooks books, string? database)
{
    /// <summary>What the manifest says about the new books.</summary>
    public string? Reason { get; init; }

    public OrganizationList Organizations { get; } = owner.Database is null
        ? new OrganizationFile(owner.Folder)
        : new OrganizationRows(new PostgresDatabase(owner.Database));

    public bool HasStoppedBook(Organization organization) => books.Books.Any(book =>
        book.Tenant == organization.Id && (books.StandstillOf(book) is not null || LacksEvents(book)))
        || HasHeardOfMore(organization);

    /// <exception cref="UserError">A member of the cluster is running.</exception>
    public void RequireStopped()
    {
        if (owner.Database is not null && owner.Read(MemberRows.Read).Find(one => one.IsRunning) is { } running)
            throw new UserError($"{running.Name} is still running. Stop all members first.");
    }

    /// <summary>Closes the books of an organization in one step. The next start writes the new ones.</summary>
    /// <param name="before">The organization.</param>
    /// <param name="heldBlocks">How much of a book was copied back; null to close it as it is on the disk.</param>
    public List<ReplacedBook> Begin(Organization before, Func<BookKind, ulong?> heldBlocks)
    {
        RequireStopped();
        using var keys = owner.OpenKeys();
        var edition = Ids.NewRandom();
        var replaced = AllBooks.Kinds.Where(kind => kind.IsPublic && !before.IsSandbox).Select(kind => new ReplacedBook(
            kind.Name, KeyOf(kind, before.BookEdition), (long)(heldBlocks(kind) ?? OnDisk(kind)), KeyOf(kind, edition)))
            .ToList();
        var closed = replaced.ConvertAll(book => new ClosedBook(book.Name, book.ClosedAt, before.BookEdition));
        var change = new OrganizationChange.AcceptLoss(edition, closed) { Command = new(edition), Reason = Reason };
        new DataRelease(books.Cores, database).Stamp();
        Organizations.Change(before.Id, change, TimeProvider.System.GetUtcNow());
        return Organizations.Find(before.Id)?.BookEdition == edition
            ? replaced
            : throw new UserError($"The books of {before.Label} could not be closed. Try again.");

        string KeyOf(BookKind kind, string? of) => keys.Writer(BookCores.NameOf(before.Id, kind, of)).CoreKey.ToId();

        ulong OnDisk(BookKind kind) => books.Books.Where(book => book.Tenant == before.Id && book.Kind == kind)
            .Select(book => books.Cores.Open(book.Key).Head.LengthBlocks).FirstOrDefault();
    }

    /// <summary>A member that keeps no copy of a book knows only how long it once was.</summary>
    private bool HasHeardOfMore(Organization organization)
    {
        var file = Path.Combine(owner.Folder, NodeFolder.HeardName);
        if (owner.Database is null || !File.Exists(file)) return false;
        using var keys = owner.OpenKeys();
        var heard = new HeardLengths(file);
        var cores = AllBooks.Kinds
            .Select(kind => keys.Writer(BookCores.NameOf(organization.Id, kind, organization.BookEdition)).CoreKey)
            .ToList();
        var agreed = owner.Read(connection => BookCommits.LengthsIn(connection, cores));
        return cores.Zip(agreed, (core, length) => heard.Of(core) > length).Contains(true);
    }

    /// <summary>A restored book that was signed with a lost event never reaches its signed head again.</summary>
    private bool LacksEvents(StoredBook book) => new RebuildPledge(books.Cores.Open(book.Key)).IsOwed
        && JournalHoles.HasAccepted(
            new CustodyFolder(Path.Combine(owner.Folder, NodeFolder.CustodyName)), book.Tenant!.Value);
}

/// <summary>A public book that was closed at a length, and the key of the one that takes its place.</summary>
internal sealed record ReplacedBook(string Name, string Key, long ClosedAt, string NewKey);
