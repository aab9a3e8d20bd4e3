using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>The cores in the data folder of a node that is not running, and which books they are.</summary>
internal sealed class StoredBooks : IDisposable
{
    private readonly KeyStore _keys;
    private readonly BookOwner _owner;

    /// <summary>Of a node without a cluster.</summary>
    public StoredBooks(string folder) : this(new BookOwner(Path.GetFullPath(folder))) { }

    /// <exception cref="UserError">There is no node's data in the folder.</exception>
    /// <exception cref="IOException">A running node uses the folder, or it cannot be read.</exception>
    public StoredBooks(BookOwner owner)
    {
        (_owner, var folder) = (owner, owner.Folder);
        var cores = Path.Combine(folder, NodeFolder.CoresName);
        if (!Directory.Exists(cores) && Directory.Exists(Path.Combine(folder, NodeFolder.RebuiltName)))
            throw new UserError("A rebuild was interrupted. To finish it, rename "
                + $"{Path.Combine(folder, NodeFolder.RebuiltName)} to {NodeFolder.CoresName}.");
        if (!Directory.Exists(cores)) throw new UserError($"There are no books in {folder}. Name the data folder of a node with --data.");
        Cores = RocksCoreStorage.Open(cores);
        try
        {
            _keys = owner.OpenKeys();
            Quarantine = new FeedQuarantine(Path.Combine(folder, NodeFolder.QuarantineName));
            Organizations = owner.Organizations(_keys);
            Books = [.. Known(Organizations)];
        }
        catch
        {
            _keys?.Dispose();
            Cores.Dispose();
            throw;
        }
    }

    public RocksCoreStorage Cores { get; }

    public FeedQuarantine Quarantine { get; }

    public IReadOnlyList<Organization> Organizations { get; }

    /// <summary>This node's books first, then cores it knows no name for.</summary>
    public IReadOnlyList<StoredBook> Books { get; }

    /// <summary>The books with a name or key; all of them without one.</summary>
    /// <exception cref="UserError">There is none.</exception>
    public IReadOnlyList<StoredBook> Find(string? nameOrKey)
    {
        if (nameOrKey is null) return Books;
        StoredBook[] found = CoreKey.TryParse(nameOrKey, out var key)
            ? [.. Books.Where(book => book.Key == key)]
            : [.. Books.Where(book => book.Kind?.Name == nameOrKey)];
        if (found.Length > 0) return found;
        throw new UserError($"There is no book {nameOrKey} here. Names are {string.Join(", ", AllBooks.Kinds.Select(kind => kind.Name).Distinct())}; growr book audit without a name lists all.");
    }

    /// <summary>How far a book goes in the cluster; null without one, and for a core of somebody else.</summary>
    /// <exception cref="CoreDamagedException">The head of the copy cannot be read.</exception>
    public ClusterLengths? LengthsOf(StoredBook book) => _owner.Database is not null && book.Tenant is { } tenant
        ? _owner.Read(connection => ClusterLengths.Read(connection, tenant, Cores.Open(book.Key)))
        : null;

    /// <summary>Why a book of this node cannot go on although its bytes are sound; null for one that can.</summary>
    public BookFinding? StandstillOf(StoredBook book) =>
        BookFinding.OfStandstill(Cores.Open(book.Key), isOwn: true) ?? LengthsOf(book)?.Finding();

    public void Dispose()
    {
        _keys.Dispose();
        Cores.Dispose();
    }

    private IEnumerable<StoredBook> Known(IReadOnlyList<Organization> organizations)
    {
        var left = Cores.Keys.ToHashSet();
        foreach (var organization in organizations)
            foreach (var kind in AllBooks.Kinds)
            {
                var name = BookCores.NameOf(organization.Id, kind, organization.BookEdition);
                var key = _keys.Writer(name).CoreKey;
                if (!left.Remove(key)) continue;
                var encryption = kind.IsPublic ? null : _keys.Encryption(name);
                yield return new StoredBook(key, organization.Label, kind, encryption) { Tenant = organization.Id };
            }
        // Books that were given up stay on the disk, and are nobody's concern any more.
        left.ExceptWith(organizations.SelectMany(one => BookCores.NamesOf(one.Id, one.BookEditions ?? []))
            .Select(name => _keys.Writer(name).CoreKey));
        foreach (var key in left.OrderBy(key => key.ToId(), StringComparer.Ordinal))
            yield return OfInvestors(key, organizations) ?? new StoredBook(key, null, null, null);
    }

    /// <summary>An investors' book is known by the name that its core stores.</summary>
    private StoredBook? OfInvestors(CoreKey key, IReadOnlyList<Organization> organizations)
    {
        string? name;
        try { name = BookWriter.CoreNameOf(Cores.Open(key)); }
        catch (CoreDamagedException) { return null; }       // the audit reports it under its key
        return name is not null && _keys.Writer(name).CoreKey == key
            && organizations.FirstOrDefault(one => one.Id == BookCores.TenantOf(name)) is { } owner
            ? new StoredBook(key, owner.Label, InvestorsBook.KindOf(name), null) { Tenant = owner.Id }
            : null;
    }
}

/// <param name="Key">The core it stands in.</param>
/// <param name="Organization">Whose book it is, as far as this node knows.</param>
/// <param name="Kind">Which book it is, as far as this node knows.</param>
/// <param name="Encryption">What its blocks are hidden with; null for a public one, and for one of somebody else.</param>
internal sealed record StoredBook(CoreKey Key, string? Organization, BookKind? Kind, BlockEncryption? Encryption)
{
    public TenantId? Tenant { get; init; }

    /// <summary>Such as <c>loans, public</c>; the key for a core without a name.</summary>
    public string Title => Kind is null ? Key.ToId()
        : Kind.CoreName is not null ? Kind.Name
        : $"{Kind.Name}, {(Kind.IsPublic ? "public" : "full")}";
}
