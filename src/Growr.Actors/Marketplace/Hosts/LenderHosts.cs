using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Marketplace.Witnessing;

namespace Growr.Actors.Marketplace.Hosts;

/// <summary>
/// The hosts at which one node has followed a lender, and so whose signatures it believes. Every host that a lender
/// ever had can sign as the lender, under any date, and can sign the books of its time. It cannot sign later books.
/// </summary>
/// <param name="Stays">Oldest first. The last one is at the present host.</param>
public sealed record LenderHosts(ImmutableArray<Stay> Stays)
{
    /// <summary>When this node first knew that the lender has moved; null if it knows of no move.</summary>
    public DateTimeOffset? KnownMovedAt { get; init; }

    /// <summary>Former hosts at which this node has no stay.</summary>
    public ImmutableArray<string> Earlier { get; init; } = [];

    /// <summary>The nodes to which only the operator can change.</summary>
    public ImmutableArray<string> Barred { get; init; } = [];

    /// <summary>True from the first sight until it is checked, because that sight may have been at a former host.
    /// </summary>
    public bool IsTentative { get; init; }

    /// <summary>True until trusted mirrors have had their say on the host, at first sight and after a restore.
    /// </summary>
    [JsonIgnore]
    public bool IsUnchecked { get; init; }

    /// <summary>True while a trusted witness names a host that this node has neither followed nor barred.</summary>
    [JsonIgnore]
    public bool IsDisputed { get; init; }

    [JsonIgnore]
    public string Present => Stays[^1].Node;

    [JsonIgnore]
    public IEnumerable<string> Former => Stays.Select(stay => stay.Node).Concat(Earlier).Except([Present]);

    /// <summary>When this node last changed the host; null if it never has.</summary>
    [JsonIgnore]
    public DateTimeOffset? ChangedAt => Stays.Length > 1 ? Stays[^1].Since : null;

    /// <summary>For a lender that was followed before hosts were remembered.</summary>
    public static LenderHosts From(OrganizationManifest manifest, DateTimeOffset now) =>
        new LenderHosts([new(manifest.Node, now)]).Saw(manifest, now);

    public static LenderHosts AtFirstSight(OrganizationManifest manifest, DateTimeOffset now) =>
        From(manifest, now) with { IsTentative = true, IsUnchecked = true };

    /// <summary>Whether a node is or was the host. Such a node is no witness or mirror of this lender.</summary>
    public bool IsHost(string node) => node == Present || Former.Contains(node);

    /// <summary>Takes a manifest of the present host.</summary>
    public LenderHosts Saw(OrganizationManifest manifest, DateTimeOffset now)
    {
        var open = manifest.Books.Where(book => book.ClosedAt is null).Select(book => book.Key.ToId());
        var stay = Stays[^1] with { Books = [.. Stays[^1].Books.Union(open).Take(BooksMax)] };
        var saysMoved = manifest.MovedAt is not null || manifest.RestartReason == MoveReason;
        return this with { Stays = [.. Stays[..^1], stay], KnownMovedAt = KnownMovedAt ?? (saysMoved ? now : null) };
    }

    /// <summary>Changes to the host of a manifest.</summary>
    /// <param name="manifest">As the new host lists it.</param>
    /// <param name="held">How many blocks this node holds of the lender's books, by their keys.</param>
    /// <param name="now">The time.</param>
    public LenderHosts ChangeTo(
        OrganizationManifest manifest, ImmutableDictionary<string, long> held, DateTimeOffset now) => (this with
        {
            Stays = WasMistaken
                ? [new(manifest.Node, now)]
                : [.. Stays[..^1], Stays[^1] with { Until = now, Held = held }, new(manifest.Node, now)],
            Earlier = WasMistaken ? [.. Earlier, Present] : Earlier,
            Barred = Barred.Remove(manifest.Node),
            KnownMovedAt = KnownMovedAt ?? now,
            IsDisputed = false,
        }).Checked().Saw(manifest, now);

    /// <summary>True if trusted witnesses have never confirmed the host of the first sight, and name another.</summary>
    [JsonIgnore]
    public bool WasMistaken => IsTentative && IsDisputed;

    public LenderHosts Checked() => this with { IsTentative = false, IsUnchecked = false };

    public LenderHosts Bar(IEnumerable<string> nodes) =>
        this with { Barred = [.. Barred.Union(nodes).Except([Present])] };

    /// <summary>Whether a former host may be able to sign a book. So it is with every book that was not seen open at
    /// the present host, because a former host can invent books.</summary>
    public bool IsRetired(string book) =>
        KnownMovedAt is not null && Stays[^1].Books is { Length: < BooksMax } open && !open.Contains(book);

    /// <summary>The last stay during which a book was open.</summary>
    public Stay? StayOf(string book) => Stays.LastOrDefault(stay => stay.Books.Contains(book));

    /// <summary>Whether what was known of a book at a time, in Unix seconds, is safe from its former hosts.</summary>
    /// <param name="book">Its key.</param>
    /// <param name="at">The time.</param>
    /// <param name="node">The host at which somebody else has seen the book open.</param>
    public bool Predates(string book, long at, string? node = null)
    {
        // Each book has its own day. Otherwise a second move would bring in what the first host has forged since.
        var stay = StayOf(book) ?? Stays.LastOrDefault(one => one.Node == node);
        return !IsRetired(book) || (stay is null ? KnownMovedAt : stay.Until) is not { } end
            || at <= end.ToUnixTimeSeconds();
    }

    /// <summary>Whether a new proof of two histories marks the lender. One that has counted is never judged again.
    /// </summary>
    public bool Counts(string book, Backing? backing) => backing switch
    {
        not null when IsHost(backing.By) => Counts(book, null),
        // An earlier release tells no time, but what it tells at our first sight is older than that sight.
        MirrorsWord word => word.FoundAt is { } at ? Predates(book, at, word.Node) : IsTentative || !IsRetired(book),
        Contradiction found when IsRetired(book) =>
            StayOf(book) is { } stay && stay.Compares(book, found.SignedAt) && found.LengthBlocks <= stay.Held[book],
        _ => !IsRetired(book) && !IsUnchecked,
    };

    // A host of release 1.5.0 tells of a move only so.
    private const string MoveReason = "The organization has moved to another node, or was restored from its own copy.";

    // A host that lists more books than this loses its protection, rather than push a forked book out of the list.
    private const int BooksMax = MirrorRules.OrganizationBooksMax;
}

/// <summary>The time for which a lender was followed at one host.</summary>
public sealed record Stay(string Node, DateTimeOffset Since)
{
    public DateTimeOffset? Until { get; init; }

    /// <summary>The keys of the books that were seen open there.</summary>
    public ImmutableArray<string> Books { get; init; } = [];

    /// <summary>The lengths of our copies at its end. A former host may have written what came later.</summary>
    public ImmutableDictionary<string, long> Held { get; init; } = ImmutableDictionary<string, long>.Empty;

    /// <summary>Whether our copy and a head that was cosigned at a time are both from this stay.</summary>
    public bool Compares(string book, long signedAt) =>
        Held.ContainsKey(book) && signedAt <= Until?.ToUnixTimeSeconds();
}

/// <summary>What a trusted node adds to a proof, whose own signatures have no date.</summary>
public abstract record Backing(string By);

/// <summary>A mirror has itself told us that it holds the proof; see <see cref="Conflict.FoundAt"/>.</summary>
public sealed record MirrorsWord(string By, long? FoundAt, string? Node) : Backing(By);

/// <summary>Within a length, our copy contradicts a head that a witness has cosigned.</summary>
public sealed record Contradiction(string By, long SignedAt, long LengthBlocks) : Backing(By);
