using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Status;

namespace Growr.Features.Network.Witnessing;

/// <summary>Signs our status lists for peers. Each token is new, because peers take one for only 36 hours.</summary>
internal sealed class OwnStatusLists(GrowrNode node)
{
    /// <summary>The list of one of an organization's names as an issuer, by default for its present address.</summary>
    /// <returns>Null if there is no such list, or it is not published.</returns>
    public async Task<string?> SignAsync(TenantId tenant, string issuer, string? uri)
    {
        // The time comes first: the token must have every revocation up to it, also those of other cluster members.
        var now = node.Now;
        if (!node.Has(tenant) || node.IsSandbox(tenant)) return null;
        await node.Issuers.LearnAsync(tenant);
        if (node.Issuers.StatusPlaces(tenant).FirstOrDefault(one => one.Signer.Did() == issuer) is not { } place
            || node.StatusLists.ListOf(tenant) is not { } list)
            return null;
        // Credentials from before the node had a public URL name another address.
        var earlier = NodeSettings.PublicUrlDefault + place.Uri[node.Settings.PublicUrl.Length..];
        return uri is null || uri == place.Uri || uri == earlier
            ? StatusListToken.Sign(uri ?? place.Uri, list, now, now.AddDays(30), place.Signer, node.StatusBook(tenant))
            : null;
    }

    public async Task<IEnumerable<string>> SignAllAsync(TenantId tenant) => (await Task.WhenAll(
        node.Issuers.StatusPlaces(tenant).Select(place => SignAsync(tenant, place.Signer.Did(), uri: null))))
        .OfType<string>();
}
