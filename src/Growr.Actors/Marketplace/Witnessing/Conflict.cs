using System.Text.Json.Serialization;
using Growr.Actors.Identity.Jose;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Marketplace.Witnessing;

/// <summary>The claim that a book has two histories, as it travels. Reading one proves nothing yet.</summary>
public sealed record Conflict(CoreKey Book)
{
    /// <summary>Two signed logs that contradict each other: <see cref="CoreConflict.Encode"/> in base64url.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Evidence { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CutHead? Head { get; init; }

    /// <summary>An earlier manifest of the organization, for a book that it no longer lists.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ListedIn { get; init; }

    /// <summary>When the node that answers <c>heads</c> stored it, in Unix seconds. It is only that node's word.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? FoundAt { get; init; }

    /// <summary>The host at which that node has seen the book open, if any. This too is only its word.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Node { get; init; }

    public static Conflict Of(CoreKey book, CoreConflict evidence) =>
        new(book) { Evidence = Base64UrlText.Encode(evidence.WithSignatures(one => Lean(one)).Encode()) };

    public static Conflict Of(CoreKey book, LogHead cut) => new(book)
    {
        Head = new(cut.Fork, cut.LengthBlocks, cut.TreeHash.ToHex(), Base64UrlText.Encode(Lean(cut.Signature))),
    };

    /// <summary>Checks that the organization has called the book its own, and that its signer signed twice.</summary>
    /// <returns>Only what is proven, with the manifest that lists the book; null if nothing is.</returns>
    public Conflict? ProvenAgainst(OrganizationManifest organization)
    {
        var listing = BookOf(organization) is null && ListedIn is not null
            && OrganizationManifest.TryRead(ListedIn, out var earlier) && earlier.Did == organization.Did
                ? earlier
                : organization;
        if (BookOf(listing) is not { } book) return null;
        var (signer, proven) = (Manifest.ForWriter(book.Signer), new Conflict(Book) { ListedIn = listing.Text });
        return HasEvidence(signer) ? proven with { Evidence = Evidence }
            : HasCutHead(signer) ? proven with { Head = Head }
            : null;
    }

    /// <summary>Leaves out the earlier manifest while the present one lists the book.</summary>
    public Conflict ForReadersOf(OrganizationManifest? organization) =>
        organization is null || BookOf(organization) is null ? this : this with { ListedIn = null };

    // A writer can pad its signatures until no proof fits into a request. For one signer only the first part counts.
    private static byte[] Lean(ReadOnlyMemory<byte> container) =>
        MultiSignature.TryDecode(container.Span, version: 1, out var parts) && parts is [var first, ..]
            ? MultiSignature.Assemble(version: 1, [first with { PatchBlocks = 0, PatchNodes = [] }])
            : container.ToArray();

    private ListedBook? BookOf(OrganizationManifest manifest) => manifest.Books.FirstOrDefault(one => one.Key == Book);

    private bool HasEvidence(Manifest signer) =>
        Base64UrlText.TryDecode(Evidence, ProofCharsMax, out var bytes)
        && CoreConflict.TryDecode(bytes, out var evidence) && evidence!.Verify(Book, signer) is null;

    private bool HasCutHead(Manifest signer) =>
        Head is { Fork: > 0 } cut && CosignedHead.IsHash(cut.TreeHash)
        && Base64UrlText.TryDecode(cut.Signature, ProofCharsMax, out var signature)
        && TreeSignature.Verify(
            signer, Book, new(cut.Fork, cut.Length, 0, new(Convert.FromHexString(cut.TreeHash)), signature)) is null;

    // With the longest manifest it still fits into a request.
    private const int ProofCharsMax = 30 * 1024;
}

/// <summary>A head that a writer has signed after cutting its book back, so that its fork is not 0.</summary>
public sealed record CutHead(ulong Fork, ulong Length, string TreeHash, string Signature);
