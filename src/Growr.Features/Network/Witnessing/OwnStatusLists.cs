using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Status;

namespace Growr.Features.Network.Witnessing;

/// <summary>Signs our status lists for peers. Each token is new, because peers take one for only 36 hours.</summary>
internal sealed class OwnStatusLists(GrowrNode node)
{
    /// <summary>The list of one of an organization's names as an issuer, by default the first one.</summary>
    /// <returns>Null if there is no such list, or it is not published.</returns>
    public async Task<string?> SignAsync(TenantId tenant, string issuer, string? uri)
    {
        // The time comes first: the token must have every revocation up to it, also those of other cluster members.
        var now = node.Now;
        if (!node.Has(tenant) || node.IsSandbox(tenant)) return null;
        await node.Issuers.LearnAsync(tenant);
        var (firstUri, number) = uri is null ? (null, 0) : StatusAddress.Split(uri);
        if (node.Issuers.StatusPlaces(tenant).FirstOrDefault(one => one.Signer.Did() == issuer) is not { } place
            || node.StatusLists.ListOf(tenant, number) is not { } list)
            return null;
        // Credentials from before the node had a public URL name another address.
        var earlier = NodeSettings.PublicUrlDefault + place.Uri[node.Settings.PublicUrl.Length..];
        return uri is null || firstUri == place.Uri || firstUri == earlier
            ? StatusListToken.Sign(uri ?? place.Uri, list, now, now.AddDays(30), place.Signer, node.StatusBook(tenant))
            : null;
    }

    /// <summary>The addresses of the newest lists after the first, under one of an organization's names.</summary>
    public List<string> FurtherOf(TenantId tenant, string issuer) =>
    [
        .. from place in node.Issuers.StatusPlaces(tenant)
           where place.Signer.Did() == issuer
           from number in Enumerable.Range(0, node.StatusLists.CountOf(tenant)).Skip(1)
               .TakeLast(WitnessedLists.FurtherMax)
           select StatusAddress.Of(place.Uri, number),
    ];

    public async IAsyncEnumerable<string> SignFurtherAsync(TenantId tenant)
    {
        foreach (var issuer in node.Issuers.StatusPlaces(tenant).Select(place => place.Signer.Did()))
            foreach (var uri in FurtherOf(tenant, issuer))
                if (await SignAsync(tenant, issuer, uri) is { } token)
                    yield return token;
    }

    /// <summary>The first list under each name.</summary>
    public async Task<IEnumerable<string>> SignAllAsync(TenantId tenant) => (await Task.WhenAll(
        node.Issuers.StatusPlaces(tenant).Select(place => SignAsync(tenant, place.Signer.Did(), uri: null))))
        .OfType<string>();
}
