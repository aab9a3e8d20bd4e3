using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;
using Growr.Actors.Identity.Jose;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Marketplace.Witnessing;

/// <summary>A witness's word that it held these books of an organization, whole, at a time.</summary>
public sealed record Cosignature(
    [property: JsonPropertyName("iss")] string Witness,
    long Iat,
    string Organization,
    IReadOnlyList<CosignedHead> Books)
{
    public const string Type = "growr-witness+jwt";

    /// <summary>The DID of the host at which the witness follows the organization; null from earlier releases.
    /// </summary>
    [JsonConverter(typeof(PeerJson.NullIfMalformed<string>))]
    public string? Node { get; init => field = value is not null && SignedForm.IsDid(value) ? value : null; }

    /// <summary>When the witness first named that host after another, in Unix seconds.</summary>
    [JsonConverter(typeof(PeerJson.NullIfMalformed<long?>))]
    public long? Since { get; init; }

    /// <summary>The signed text, which is passed on unchanged.</summary>
    [JsonIgnore]
    public string Text { get; private init; } = "";

    [JsonIgnore]
    public DateTimeOffset IssuedAt => DateTimeOffset.FromUnixTimeSeconds(Iat);

    /// <summary>Its calendar month in UTC, such as 202701.</summary>
    [JsonIgnore]
    public int Month => (IssuedAt.Year * 100) + IssuedAt.Month;

    /// <summary>Books only grow, so they tell the order within one second.</summary>
    public bool IsAfter(Cosignature other) => (Iat, Blocks).CompareTo((other.Iat, other.Blocks)) > 0;

    /// <summary>A witness that has gone back to a backup names a former host again, but since an earlier time.
    /// </summary>
    public bool Replaces(Cosignature held) => IsAfter(held) && !(Node != held.Node && Since < held.Since);

    private long Blocks => Books.Sum(book => (long)book.LengthBlocks);

    public static Cosignature Sign(
        ISigner witness, string organization, IReadOnlyList<CosignedHead> books, DateTimeOffset now,
        string? node = null, long? since = null)
    {
        var unsigned = new Cosignature(witness.Did(), now.ToUnixTimeSeconds(), organization, books)
        {
            Node = node,
            Since = since,
        };
        return unsigned with { Text = SignedForm.Sign(Type, unsigned, witness) };
    }

    /// <summary>Reads a genuine cosignature of any witness that is at most an hour ahead.</summary>
    public static bool TryRead(string text, DateTimeOffset now, [NotNullWhen(true)] out Cosignature? cosignature)
    {
        cosignature = SignedForm.TryRead<Cosignature>(text, Type, CharsMax, out var read) && read.IsWellFormed(now)
            ? read with { Text = text }
            : null;
        return cosignature is not null;
    }

    public static Cosignature ReadStored(string text) => SignedForm.ReadStored<Cosignature>(text) with { Text = text };

    private bool IsWellFormed(DateTimeOffset now) =>
        Iat >= 0 && Iat <= now.AddHours(1).ToUnixTimeSeconds() && Books.Count <= OrganizationManifest.BooksMax
        && Books.DistinctBy(book => book.Key).Count() == Books.Count
        && Books.All(book => book.LengthBlocks < 1UL << 53 && CosignedHead.IsHash(book.TreeHash));

    // Enough for all books of a manifest.
    private const int CharsMax = 16 * 1024;
}

/// <summary>A book at one of its lengths, with the hash of its tree in hex.</summary>
public sealed record CosignedHead(
    CoreKey Key, [property: JsonPropertyName("length")] ulong LengthBlocks, string TreeHash)
{
    /// <summary>Whether a copy has this history; null if it is shorter, or holds too little of its tree.</summary>
    public bool? Fits(ICoreReader copy) =>
        LengthBlocks <= copy.Head.LengthBlocks && MerkleTree.TryReadRoots(copy, LengthBlocks, out var roots)
            ? MerkleTree.TreeHash(roots).ToHex() == TreeHash
            : null;

    internal static bool IsHash(string text) => text.Length == 64 && text.All(char.IsAsciiHexDigitLower);
}
