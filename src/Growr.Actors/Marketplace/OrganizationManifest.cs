using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Tenancy;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Marketplace;

/// <summary>What an organization says about itself and its public books, signed by the key of its contracts.</summary>
/// <remarks>The lender's profile is here, because a book could never drop a phone number.</remarks>
public sealed record OrganizationManifest
{
    public const string Type = "growr-organization+jwt";
    public const int CharsMax = 32 * 1024;
    public const int BooksMax = 64;
    public const int ReasonCharsMax = 300;

    [JsonPropertyName("iss")]
    public required string Did { get; init; }

    /// <summary>The DID of its node.</summary>
    public required string Node { get; init; }

    /// <summary>Its ID on that node.</summary>
    public required string Id { get; init; }

    public required string Name { get; init => field = TypedText.OneLine(value); }

    public string LegalName { get; init => field = TypedText.OneLine(value); } = "";

    /// <summary>A code such as COOPERATIVE. Later releases may have more.</summary>
    public string Kind { get; init; } = "OTHER";

    public required string Country { get; init; }

    /// <summary>The did:web that it claims. Nothing proves it.</summary>
    public string? Web { get; init; }

    public required IReadOnlyList<ListedBook> Books { get; init; }

    /// <summary>Why it has last closed its books, in its own words.</summary>
    public string? RestartReason { get; init => field = value is null ? null : TypedText.OneLine(value); }

    /// <summary>When it came to this node from another, in Unix seconds. Nothing proves it.</summary>
    [JsonConverter(typeof(PeerJson.NullIfMalformed<long?>))]
    public long? MovedAt { get; init; }

    /// <summary>What it says of its office. Nothing proves it.</summary>
    [JsonConverter(typeof(PeerJson.NullIfMalformed<PublicProfile>))]
    public PublicProfile? Profile { get; init => field = value?.Cleaned(); }

    /// <summary>Those of its public projects with senior terms, which their rows in the book do not have.</summary>
    [JsonConverter(typeof(PeerJson.NullIfMalformed<IReadOnlyList<ListedDueDates>>))]
    public IReadOnlyList<ListedDueDates>? DueDates { get; init; }

    /// <summary>The signed text, which is passed on unchanged.</summary>
    [JsonIgnore]
    public string Text { get; private init; } = "";

    /// <summary>The book of a name that is still written; null if there is none.</summary>
    public ListedBook? Book(string name) => Books.FirstOrDefault(book => book.Name == name && book.ClosedAt is null);

    /// <summary>Whether the book with a key, in z-base-32, is still written.</summary>
    public bool IsOpen(string key) => Books.Any(book => book.ClosedAt is null && book.Key.ToId() == key);

    /// <summary>Whether it has closed a book that another manifest still writes. A former host can pretend so.
    /// </summary>
    public bool Follows(OrganizationManifest other) =>
        Books.Any(book => book.ClosedAt is not null && other.IsOpen(book.Key.ToId()));

    public ListedDueDates? DueDatesOf(ProjectKey project) =>
        DueDates?.FirstOrDefault(dates => dates.Project == project && dates.FirstOn <= dates.LastOn);

    /// <summary>Leaves out due dates that would make the text too long for its readers.</summary>
    public OrganizationManifest Sign(ISigner signer)
    {
        var text = SignedForm.Sign(Type, this, signer);
        return text.Length > CharsMax && DueDates is [_, ..]
            ? (this with { DueDates = [.. DueDates.Take(DueDates.Count / 2)] }).Sign(signer)
            : this with { Text = text };
    }

    /// <summary>Reads a genuine manifest, all of whose books are proven to be the organization's.</summary>
    public static bool TryRead(string text, [NotNullWhen(true)] out OrganizationManifest? manifest)
    {
        manifest = SignedForm.TryRead<OrganizationManifest>(text, Type, CharsMax, out var read) && read.IsWellFormed()
            ? read with { Text = text }
            : null;
        return manifest is not null;
    }

    public static OrganizationManifest ReadStored(string text) =>
        SignedForm.ReadStored<OrganizationManifest>(text) with { Text = text };

    private bool IsWellFormed() =>
        Ids.IsValid(Id) && Ids.IsValid(Kind) && Name.Length is > 0 and <= NameCharsMax
        && LegalName.Length <= NameCharsMax && Country is [>= 'A' and <= 'Z', >= 'A' and <= 'Z']
        && Books.Count <= BooksMax && Books.DistinctBy(book => book.Key).Count() == Books.Count
        && Books.Where(book => book.ClosedAt is null).CountBy(book => book.Name).All(name => name.Value == 1)
        && RestartReason?.Length is null or <= ReasonCharsMax && Books.All(book => book.IsOf(Did));

    private const int NameCharsMax = 400;
}

/// <summary>A public book of an organization.</summary>
/// <param name="Name">Its name, such as loans.</param>
/// <param name="Key">The key of its core.</param>
/// <param name="Signer">The key that signs the core.</param>
/// <param name="Proof">The signer's word on whose book it is, because the book itself names no owner.</param>
/// <param name="ClosedAt">Its length, if it is no longer written.</param>
public sealed record ListedBook(string Name, CoreKey Key, PublicKey Signer, string Proof, long? ClosedAt = null)
{
    public static ListedBook Of(string organizationDid, string name, KeyPair signer) => new(
        name, Manifest.ForWriter(signer.PublicKey).DeriveKey(), signer.PublicKey,
        Base64UrlText.Encode(signer.Sign(Claim(organizationDid, name))));

    public bool IsOf(string organizationDid) =>
        Ids.IsValid(Name) && ClosedAt is not < 0 && Manifest.ForWriter(Signer).DeriveKey() == Key
        && Base64UrlText.TryDecode(Proof, ProofChars, out var signature)
        && KeyPair.Verify(Signer, Claim(organizationDid, Name), signature);

    private static byte[] Claim(string organizationDid, string name) =>
        Encoding.UTF8.GetBytes($"growr book of\0{organizationDid}\0{name}");

    private const int ProofChars = 86;
}
