using Growr.Actors.Marketplace;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Gossip;

/// <summary>The manifests of listed nodes. A mirror also gives the expired ones of those that it has kept.</summary>
[Named("manifests")]
internal sealed record GetManifests(IReadOnlyList<string> Ids) : PeerCall<ManifestTexts>
{
    public const int CountMax = 100;

    protected override async Task<ManifestTexts> RunAsync(Call call)
    {
        if (Ids.Count > CountMax) throw RefusedError.Invalid("ids", $"A page has 1 to {CountMax} items.");
        var (network, now) = (call.Get<OwnNetwork>(), call.Now);
        var texts = await call.Get<AccountsStore>().DoAsync(db => db.Nodes
            .Where(row => Ids.Contains(row.Did) && row.Trust != NodeTrust.Blocked && !row.IsUnlisted)
            .Where(row => row.ExpiresAt > now || (network.Settings.IsMirror && row.OrganizationsDigest != null))
            .ToDictionaryAsync(row => row.Did, row => row.Manifest));
        if (Ids.Contains(network.Did) && !network.Settings.IsUnlisted)
            texts[network.Did] = (await call.Get<OwnManifest>().CurrentAsync()).Text;
        return new([.. Ids.Distinct().Select(texts.GetValueOrDefault).OfType<string>()]);
    }
}

internal sealed record ManifestTexts(IReadOnlyList<string> Manifests);
