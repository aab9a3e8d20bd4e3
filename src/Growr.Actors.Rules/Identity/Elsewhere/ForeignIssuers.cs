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
    private readonly KeptCopies<KeptList> _lists = new(ListsMax, clock);

    /// <summary>Who is asked for a list when its address does not answer; null outside a network.</summary>
    public IStatusPeers? Peers { get; set; }

    /// <summary>The document of a did:key, or that of a did:web as it was read last.</summary>
    public DidDocument? Resolve(string did) => _keys.Resolve(did) ?? _documents.Find(did);

    /// <summary>The signed status list of an address as it was read last; not verified yet.</summary>
    public string? FindList(string uri, string issuer) => _lists.Find(NameOf(uri, issuer))?.Token;

    /// <summary>When that list was signed, if it came from a peer and not from its address.</summary>
    public DateTimeOffset? HandedAsOf(string uri, string issuer) => _lists.Find(NameOf(uri, issuer))?.HandedAsOf;

    /// <summary>Drops what was read of an issuer until a time, when another host had its address.</summary>
    public void Forget(string issuer, DateTimeOffset until)
    {
        _documents.Forget(did => did == issuer, until);
        _lists.Forget(name => name.StartsWith(NameOf(uri: "", issuer), StringComparison.Ordinal), until);
    }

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
    public Task LearnAsync(string credential, Func<string, bool> isWanted, Func<string, bool> isKnown) =>
        LearnAsync(ParsedCredential.Of(credential), isWanted, isKnown);

    /// <summary>The same for a credential that was parsed before.</summary>
    public async Task LearnAsync(ParsedCredential? credential, Func<string, bool> isWanted, Func<string, bool> isKnown)
    {
        if (credential is not { IssuerJwt: { IsSandbox: false } jws })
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
        await _lists.EnsureAsync(NameOf(uri, issuer), _ => true,
            async () => await ReadListAsync(uri, place) ?? await AskPeersAsync(uri, issuer));
        if (FindList(uri, issuer) is { } token) await LearnSignerAsync(token, issuer);
    }

    /// <summary>Verifies a status list that a peer has handed over; null if it does not count.</summary>
    public async Task<HandedList?> VerifyAsync(string token, string issuer)
    {
        await LearnSignerAsync(token, issuer);
        return HandedList.Read(token, issuer, this, clock.GetUtcNow());
    }

    // The issuer may sign its list with a later key than the credential.
    private Task LearnSignerAsync(string token, string issuer) =>
        Jws.TryParse(token, IdentityLimits.StatusTokenCharsMax, out var jws) && jws.KeyOf(issuer) is { } keyId
            ? LearnKeyAsync(keyId)
            : Task.CompletedTask;

    private async Task<(KeptList, TimeSpan, TimeSpan)?> AskPeersAsync(string uri, string issuer)
    {
        if (Peers is not { } peers) return null;
        var own = await NewestAsync(await peers.AskIssuerAsync(issuer, uri));
        // Any node can claim to be that of a did:web, so only a token of this moment spares asking the witnesses.
        var witnessed = own?.IssuedAt > clock.GetUtcNow() - HandedList.FreshFor
            ? null
            : await NewestAsync(await peers.AskWitnessesAsync(issuer, uri));
        if (own is null && witnessed is null) return null;
        var held = _lists.FindLast(NameOf(uri, issuer)) is { } last ? await VerifyAsync(last.Token, issuer) : null;
        // Of tokens from the same second the first one wins, so a witness cannot undo a revocation of that second.
        var newest = new[] { own, held, witnessed }.MaxBy(list => list?.IssuedAt)!;
        return (new(newest.Token, newest.IssuedAt), HandedList.FreshFor, newest.UsableFor);

        async Task<HandedList?> NewestAsync(IEnumerable<string> tokens)
        {
            var genuine = new List<HandedList>();
            foreach (var token in tokens)
                if (await VerifyAsync(token, issuer) is { } list && list.Uri == uri) genuine.Add(list);
                else peers.Refused();
            return genuine.MaxBy(list => list.IssuedAt);
        }
    }

    private static string NameOf(string uri, string issuer) => $"{issuer} {uri}";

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
    private async Task<(KeptList, TimeSpan, TimeSpan)?> ReadListAsync(string uri, Uri place)
    {
        // Issuers without a public URL name this host, which is never theirs.
        if (place is { Host: "localhost", Port: 443 }) return null;
        if (await published.ReadAsync(place, IdentityLimits.StatusTokenCharsMax) is not { } found) return null;
        if (!Jws.TryParse(found.Text, IdentityLimits.StatusTokenCharsMax, out var jws)
            || jws.Payload.Text("sub") != uri)
            return null;
        var usable = jws.Payload.Seconds("ttl") is { } ttl && ttl > TimeSpan.Zero && ttl < Day ? ttl : Day;
        return (new(found.Text, null), found.MaxAge is { } age && age < usable ? age : usable, usable);
    }

    private sealed record KeptList(string Token, DateTimeOffset? HandedAsOf);

    // An organization trusts some hundred issuers at most; a document is some kilobytes, a list tens of them.
    private const int DocumentsMax = 1_000;
    private const int ListsMax = 200;
    private const int UriCharsMax = 2_000;
    private static readonly TimeSpan DocumentFresh = TimeSpan.FromHours(1);
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);
}
