using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Hosts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Gossip;

/// <summary>Reads the organizations of a watched node when its digest has changed, from it or from a mirror.</summary>
internal sealed class OrganizationReading(
    AccountsStore store, NetworkMetrics metrics, HostChanges hosts, TimeProvider clock)
{
    /// <summary>Organizations that are remembered of one node, with those that it no longer lists.</summary>
    public const int RememberedMax = 2 * OrganizationSet.CountMax;

    public static bool IsRead(KnownNode node) =>
        (node.Row.OrganizationsDigest ?? OrganizationSet.Empty.Digest) == node.Manifest.Organizations.Digest;

    /// <returns>True if new ones were stored.</returns>
    public async Task<bool> ReadAsync(NodeVisit visit, KnownNode of)
    {
        if (IsRead(of)) return false;
        var texts = new List<string>();
        for (string? after = null; texts.Count < of.Manifest.Organizations.Count;)
        {
            var page = await visit.CallAsync<OrganizationPage>("organizations", new GetOrganizations(of.Did, after));
            texts.AddRange(page.Manifests);
            after = page.Next;
            if (after is not { Length: <= CursorCharsMax } || page.Manifests.Count == 0
                || texts.Sum(text => text.Length) > OrganizationSet.CountMax * OrganizationManifest.CharsMax)
                break;
        }
        return await TakeAsync(of, texts);
    }

    /// <summary>Stores all manifests of a node, if they are those of its digest. A bad one hides no other.</summary>
    public async Task<bool> TakeAsync(KnownNode of, IReadOnlyCollection<string> texts)
    {
        if (texts.Count != of.Manifest.Organizations.Count || OrganizationSet.Of(texts) != of.Manifest.Organizations)
        {
            metrics.Refused("digest");
            return false;
        }
        var listed = new Dictionary<string, OrganizationManifest>();
        foreach (var text in texts)
            if (!OrganizationManifest.TryRead(text, out var one) || one.Node != of.Did || !listed.TryAdd(one.Did, one))
                metrics.Refused("organization");
        if (!await store.DoAsync(db => StoreAsync(db, of, listed))) return false;
        await hosts.FollowAsync();
        return true;
    }

    private async Task<bool> StoreAsync(AccountsDb db, KnownNode of, Dictionary<string, OrganizationManifest> listed)
    {
        if (await db.Nodes.FindAsync(of.Did) is not { } node) return false;
        var (dids, now) = (listed.Keys.ToList(), clock.GetUtcNow());
        var rows = await db.KnownOrganizations.Where(row => row.NodeDid == of.Did || dids.Contains(row.Did))
            .ToDictionaryAsync(row => row.Did);
        foreach (var row in rows.Values.Where(row => row.NodeDid == of.Did)) row.IsListed = listed.ContainsKey(row.Did);
        db.RemoveRange(await db.SecondListings.Where(row => row.NodeDid == of.Did).ToListAsync());
        foreach (var (did, manifest) in listed)
        {
            if (!rows.TryGetValue(did, out var row) && rows.Count < RememberedMax)
                db.KnownOrganizations.Add(row = rows[did] = new() { Did = did, NodeDid = of.Did, Manifest = "" });
            if (row?.NodeDid == of.Did)
                row.List(manifest, row.Manifest is ""
                    ? LenderHosts.AtFirstSight(manifest, now)
                    : row.ReadHosts(now).Saw(manifest, now));
            else if (row is not null)
                db.SecondListings.Add(new() { Did = did, NodeDid = of.Did, Manifest = manifest.Text });
        }
        node.OrganizationsDigest = of.Manifest.Organizations.Digest;
        return true;
    }

    private const int CursorCharsMax = 256;
}
