using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Elsewhere;
using Growr.Actors.Identity.Jose;
using Growr.Node.Outbound;
using Growr.Node.Running;

namespace Growr.Host.Commands;

/// <summary>Finds the keys of who signed: a did:key is its own, those of a did:web stand in a document, which comes from a file or from its place.</summary>
/// <param name="given">Documents of signers whose places are not asked.</param>
/// <param name="isLoopbackAllowed">For tests: places may be on this machine.</param>
internal sealed class SignerKeys(ImmutableArray<DidDocument> given, bool isLoopbackAllowed) : IDisposable
{
    private readonly OutsideWeb _web = new(isLoopbackAllowed);

    /// <summary>Reads a signer's document as its place serves it.</summary>
    /// <exception cref="UserError">The file holds none.</exception>
    public static DidDocument Read(string file, byte[] bytes) =>
        StrictJson.TryParse(bytes, IdentityLimits.DidDocumentBytesMax, out var json) && json.Text("id") is { } did && DidDocument.TryParse(did, System.Text.Encoding.UTF8.GetString(bytes), out var document)
            ? document
            : throw new UserError($"{file} is not a DID document, which a signer publishes as did.json.");

    /// <summary>The key that a signature names.</summary>
    /// <exception cref="UserError">It cannot be found, or was not this signer's.</exception>
    public async Task<VerificationKey> FindAsync(string file, DetachedJws signature)
    {
        // A did:key is its key, whatever a document says of it.
        var document = DidKey.TryParse(signature.Did, out var key) ? DidDocument.OfKey(key) : given.FirstOrDefault(one => one.Id == signature.Did) ?? await AskAsync(file, signature);
        return document.AssertionKey(signature.KeyId, signature.SignedAt ?? TimeProvider.System.GetUtcNow())
            ?? throw new UserError($"{file} is signed with {signature.KeyId}, which is not a key of {signature.Did}, "
                + "or was no longer one at that time.");
    }

    public void Dispose() => _web.Dispose();

    private async Task<DidDocument> AskAsync(string file, DetachedJws signature)
    {
        if (!DidWeb.TryPlace(signature.Did, out var place))
            throw new UserError($"{file} is signed with {signature.KeyId}, whose key cannot be found. Only the keys of "
                + "a did:key or did:web can be.");
        var elsewhere = new ForeignIssuers(_web, TimeProvider.System);
        await elsewhere.LearnKeyAsync(signature.KeyId);
        return elsewhere.Resolve(signature.Did) ?? throw new UserError($"The keys of {signature.Did} could not be read "
            + $"from {place}. Get that DID document another way, and give it with --did-document.");
    }
}
