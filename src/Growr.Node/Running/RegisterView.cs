using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Status;
using Microsoft.Extensions.DependencyInjection;

namespace Growr.Node.Running;

/// <summary>Finds lenders that have moved, and asks their present hosts.</summary>
internal interface IMovedIssuers
{
    /// <summary>Whether a lender of another node has moved, also to a host whose release has no register.</summary>
    Task<bool> HasMovedAsync(string did);

    /// <summary>For each DID, the moved lender that has or had it; null for any other DID.</summary>
    Task<Dictionary<string, MovedIssuer?>> FindAsync(IReadOnlyList<string> dids, TenantId asker);

    /// <returns>Its entries at these places, or <see cref="RegisterPart.Unread"/>.</returns>
    Task<RegisterPart> AskAsync(MovedIssuer issuer, IReadOnlyCollection<int> places);
}

/// <param name="Did">The lender's did:key.</param>
/// <param name="Web">Its did:web at the node at which it is followed, if that domain is proven.</param>
/// <param name="Since">When this node began to follow it there.</param>
internal sealed record MovedIssuer(string Did, string? Web = null, DateTimeOffset Since = default);

/// <summary>
/// What one request of one organization has read in the registers of moved lenders. Nothing is kept for the next one,
/// so a change of host counts at once, on every member of a cluster. Not thread-safe.
/// </summary>
internal sealed class RegisterView(GrowrNode node, TenantId asker)
{
    private ImmutableDictionary<string, MovedIssuer?> _lenders = [];
    private ImmutableDictionary<string, RegisterPart> _byPayload = [];
    private ImmutableDictionary<(string, StatusReference), RegisterPart> _byStatus = [];

    public TenantId Asker => asker;

    private IMovedIssuers? Moved => node.Services.GetService<IMovedIssuers>();

    /// <summary>The did:key of the moved lender that has or had a name; otherwise the name itself.</summary>
    public string LenderOf(string did) => _lenders.GetValueOrDefault(did)?.Did ?? did;

    /// <summary>A moved organization's did:key needs no document, so it fails here unless it was looked up.</summary>
    public RegisterPart? Of(Jws credential) =>
        !_byPayload.IsEmpty && _byPayload.TryGetValue(credential.Payload.GetRawText(), out var part) ? part
        : credential.Payload.Text("iss") is { } issuer && Here(issuer) is { } own
            && node.Identities.IsExposed(own, issuer, credential.KeyOf(issuer) ?? "") ? RegisterPart.Unread
        : null;

    public RegisterPart? Of(string issuer, StatusReference status) => _byStatus.GetValueOrDefault((issuer, status));

    /// <summary>Finds which of some issuers are lenders that have moved.</summary>
    public async Task LearnNamesAsync(IEnumerable<string> issuers)
    {
        var unknown = issuers.Distinct().Where(did => Here(did) is null && !_lenders.ContainsKey(did)).ToList();
        if (unknown.Count > 0 && Moved is { } moved)
            _lenders = _lenders.AddRange(await moved.FindAsync(unknown, asker));
    }

    /// <summary>Looks up those credentials that a former host could have signed.</summary>
    public async Task LearnAsync(IReadOnlyCollection<Sought> credentials)
    {
        await LearnNamesAsync(credentials.Select(one => one.Issuer));
        List<Sought> elsewhere = [];
        foreach (var one in credentials)
            if (Here(one.Issuer) is not { } own)
            {
                if (await IsExposedElsewhereAsync(one)) elsewhere.Add(one);
            }
            else if (one.Signed?.KeyOf(one.Issuer) is { } keyId && node.Identities.IsExposed(own, one.Issuer, keyId))
                Keep(one, await EntryAsync(own, one));
        var asked = elsewhere.GroupBy(one => _lenders[one.Issuer]!).ToList();
        var parts = await Task.WhenAll(
            asked.Select(same => Moved!.AskAsync(same.Key, [.. same.Select(one => one.Place).OfType<int>()])));
        foreach (var (same, part) in asked.Zip(parts))
            foreach (var one in same)
                Keep(one, part);
    }

    // The register of a stopped organization may lack revocations.
    private async Task<RegisterPart> EntryAsync(TenantId issuer, Sought one) =>
        node.WhyStopped(issuer) is not null ? RegisterPart.Unread
        : one.Place is not { } place ? new(Width: 1, [])
        : await node.Issuing.EntryAsync(issuer, place, one.Whole) with { Keys = node.Identities.KeysOf(issuer) };

    // The document at the present host lists only keys that were made there.
    private async Task<bool> IsExposedElsewhereAsync(Sought one)
    {
        if (_lenders.GetValueOrDefault(one.Issuer) is not { } lender) return false;
        if (one.Issuer != lender.Web) return true;
        // The lender may have taken its domain along.
        node.Verifiers.Foreign.Forget(one.Issuer, lender.Since);
        if (one.Signed?.KeyOf(one.Issuer) is not { } keyId) return false;
        await node.Verifiers.Foreign.LearnKeyAsync(keyId);
        return node.Verifiers.Foreign.Resolve(one.Issuer)?.Methods.Any(key => key.Id == keyId) != true;
    }

    private void Keep(Sought one, RegisterPart part)
    {
        if (one.Signed is { } signed) _byPayload = _byPayload.SetItem(signed.Payload.GetRawText(), part);
        // A forgery must not hide the status of the real credential in its place.
        if (one.Status is { } status && Of(one.Issuer, status)?.ValueOf(status) is null)
            _byStatus = _byStatus.SetItem((one.Issuer, status), part);
    }

    private TenantId? Here(string did) => node.Identities.OrganizationOf(LenderOf(did), asker);

    /// <summary>A credential to look up. Without <c>Signed</c>, only its status is wanted.</summary>
    internal sealed record Sought(
        string Issuer, StatusReference? Status, Jws? Signed = null, HeldCredential? Whole = null)
    {
        public int? Place => StatusAddress.TryPlace(Status, out var place) ? place : null;

        public static Sought Of(ParsedCredential shown, HeldCredential? whole = null) =>
            new(shown.Content!.Issuer, shown.Content.Status, shown.IssuerJwt, whole);
    }
}
