using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Node.Documents;

/// <summary>
/// The documents that were signed, and contracts that wait for it, each under its hash: what was signed stays readable
/// as it was, whatever becomes of the loan and of the words of later agreements. A document is kept once and never
/// changed; signatures may be added. Safe for many threads.
/// </summary>
internal interface IDocuments
{
    /// <summary>Stores one from a copy, with the signatures that it has.</summary>
    void Restore(TenantId tenant, string hash, SignedDocument document);

    /// <summary>
    /// Keeps a document, which is stored when this returns. One that is kept already stays as it is, with its
    /// signatures.
    /// </summary>
    void Keep(TenantId tenant, SignableDocument document, Func<ImmutableArray<string>> sign);

    /// <summary>
    /// Puts a signature beside those of a document that is kept, which is stored when this returns; one that it has
    /// changes nothing.
    /// </summary>
    /// <exception cref="InvalidDataException">The document is damaged.</exception>
    void Add(TenantId tenant, string hash, string signature);

    /// <summary>The document with a hash; null when none was signed.</summary>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    SignedDocument? Find(TenantId tenant, string hash);

    /// <summary>The hashes of an organization's documents: all, or those that begin with some hex digits.</summary>
    IReadOnlyList<string> HashesOf(TenantId tenant, string prefix = "");

    /// <summary>How much room they take.</summary>
    long BytesOf(TenantId tenant);
}

/// <summary>A document and the detached signature of each of its parties.</summary>
internal sealed record SignedDocument(string Title, byte[] Content, ImmutableArray<string> Signatures)
{
    /// <summary>Nothing else is passed off as what was signed.</summary>
    /// <exception cref="InvalidDataException">Its content does not have this hash.</exception>
    public SignedDocument Checked(string hash, string place) =>
        Content is not null && SignableDocument.HashOf(Content) == hash
            ? this
            : throw new InvalidDataException($"{place} is damaged.");
}
