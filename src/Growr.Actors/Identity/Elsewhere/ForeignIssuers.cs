using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;

namespace Growr.Actors.Identity.Elsewhere;

/// <summary>
/// Keys and status lists of issuers that are not of this node, read before their credentials are checked. Checks
/// themselves never wait: what could not be had is missing there, and nothing is believed without it.
/// </summary>
public sealed class ForeignIssuers(IPublished published, TimeProvider clock) : IDidResolver
{
    private readonly KnownDids _keys = new();
    private readonly KeptCopies<DidDocument> _documents = new(DocumentsMax, clock);
    private readonly KeptCopies<string> _lists = new(ListsMax, clock);

    /// <summary>The document of a did:key, or that of a did:web as it was read last.</summary>
    public DidDocument? Resolve(string did) => _keys.Resolve(did) ?? _documents.Find(did);

    /// <summary>The signed status list of an address as it was read last; not verified yet.</summary>
    public string? FindList(string uri) => _lists.Find(uri);

    /// <summary>Reads the key of a did:web, unless it is known.</summary>
    /// <param name="keyId">Full id of the key; of another DID than did:web nothing is read.</param>
    public Task LearnKeyAsync(string keyId)
    {
        var did = keyId.Split('#')[0];
        return DidWeb.TryPlace(did, out var place)
            ? _documents.EnsureAsync(did, document => document.Methods.Any(method => method.Id == keyId),
                () => ReadDocumentAsync(did, place))
            : Task.CompletedTask;
    }

    /// <summary>
    /// Reads what a check of a credential takes: its issuer's key, and the whole list in which its status is.
    /// </summary>
    /// <param name="credential">With or without key binding; anything else leads to nothing.</param>
    /// <param name="isWanted">Whether credentials of an issuer may count: nobody is asked for the others.</param>
    /// <param name="isKnown">Whether the list of an address is here already.</param>
    public async Task LearnAsync(string credential, Func<string, bool> isWanted, Func<string, bool> isKnown)
    {
        if (!SdJwtText.TrySplit(credential, out var parts)
            || !Jws.TryParse(parts.IssuerJwt, IdentityLimits.PresentationCharsMax, out var jws))
            return;
        if (jws.Payload.Text("iss") is not { } issuer || jws.KeyOf(issuer) is not { } keyId || !isWanted(issuer))
            return;
        await LearnKeyAsync(keyId);
        // The address of the list is the issuer's word, not that of whoever shows something.
        if (jws.Payload.Member("status")?.Member("status_list")?.Text("uri") is { } uri && !isKnown(uri)
            && SdJwtVerifier.IssuerFaultOf(jws, this) is null)
            await LearnListAsync(uri, issuer);
    }

    /// <summary>Reads the list of an address that an issuer has named in a credential.</summary>
    public async Task LearnListAsync(string uri, string issuer)
    {
        if (uri.Length > UriCharsMax || !Uri.TryCreate(uri, UriKind.Absolute, out var place)) return;
        await _lists.EnsureAsync(uri, _ => true, () => ReadListAsync(uri, place));
        // The issuer may sign its list with a later key than the credential.
        if (_lists.Find(uri) is { } token && Jws.TryParse(token, IdentityLimits.StatusTokenCharsMax, out var jws)
            && jws.KeyOf(issuer) is { } keyId)
            await LearnKeyAsync(keyId);
    }

    private async Task<(DidDocument, TimeSpan, TimeSpan)?> ReadDocumentAsync(string did, Uri place)
    {
        if (await published.ReadAsync(place, IdentityLimits.DidDocumentBytesMax) is not { } found
            || !DidDocument.TryParse(did, found.Text, out var document))
            return null;
        var fresh = found.MaxAge ?? DocumentFresh;
        if (fresh > Day) fresh = Day;
        return (document, fresh, fresh + Day);
    }

    /// <summary>
    /// A list is used no longer than it says itself, and read again earlier where its place says so: a revocation is
    /// seen the sooner.
    /// </summary>
    private async Task<(string, TimeSpan, TimeSpan)?> ReadListAsync(string uri, Uri place)
    {
        if (await published.ReadAsync(place, IdentityLimits.StatusTokenCharsMax) is not { } found) return null;
        if (!Jws.TryParse(found.Text, IdentityLimits.StatusTokenCharsMax, out var jws)
            || jws.Payload.Text("sub") != uri)
            return null;
        var usable = jws.Payload.Seconds("ttl") is { } ttl && ttl > TimeSpan.Zero && ttl < Day ? ttl : Day;
        return (found.Text, found.MaxAge is { } age && age < usable ? age : usable, usable);
    }

    // An organization trusts some hundred issuers at most; a document is some kilobytes, a list tens of them.
    private const int DocumentsMax = 1_000;
    private const int ListsMax = 200;
    private const int UriCharsMax = 2_000;
    private static readonly TimeSpan DocumentFresh = TimeSpan.FromHours(1);
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);
}
