using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Hypercore.Crypto;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network;

/// <summary>The manifest of this node. A cluster has one, which only the member that visits signs.</summary>
internal sealed class OwnManifest(
    GrowrNode node, OwnNetwork network, OwnOrganizations organizations, AccountsStore store)
{
    private readonly SemaphoreSlim _signing = new(1);
    private volatile NodeManifest? _signed;
    private long _highestSeq;

    /// <summary>Makes the directory at the first start.</summary>
    /// <exception cref="UserError">The data belongs to another network.</exception>
    public Task BeginAsync() => store.DoAsync(async db =>
    {
        var (name, head) = (network.Settings.Name, await db.Directory.SingleOrDefaultAsync());
        if (head?.Network == name) return head;
        // A name with a typing error has met nobody, and can be corrected.
        if (head is not null && await db.Nodes.AnyAsync(row => row.Manifest != null))
            throw new UserError($"This node has taken part in the network {head.Network}, and cannot change to "
                + $"{name}. Start it with --network {head.Network}.");
        if (head is not null) db.Directory.Remove(head);
        return db.Directory.Add(new DirectoryRow { Network = name }).Entity;
    });

    /// <exception cref="RefusedError">TIMEOUT: the cluster has not signed one yet.</exception>
    public async Task<NodeManifest> CurrentAsync()
    {
        if (network.VisitsHere) return _signed is { } signed && !signed.IsDue(node.Now) ? signed : await RenewAsync();
        return await store.DoAsync(db => db.Directory.Select(row => row.Manifest).SingleAsync()) is { } text
            ? NodeManifest.ReadStored(text)
            : throw new RefusedError(PeerCalls.NotNow);
    }

    /// <summary>Another node holds a genuine manifest of ours, perhaps from before a restore.</summary>
    public void Saw(NodeManifest own) => Interlocked.Exchange(ref _highestSeq, Math.Max(_highestSeq, own.Seq));

    /// <summary>Signs a new manifest if something has changed, or if it is time.</summary>
    public async Task<NodeManifest> RenewAsync()
    {
        await _signing.WaitAsync();
        try
        {
            await organizations.ListNewAsync();
            organizations.ReadDueDates();
            var listed = (await organizations.ListedAsync()).Take(OrganizationSet.CountMax)
                .ToDictionary(one => one.Did, one => one.Manifest.Text);
            var content = Content(OrganizationSet.Of(listed.Values));
            return _signed = await store.DoAsync(db => StoreAsync(db, content, listed));
        }
        finally { _signing.Release(); }
    }

    private async Task<NodeManifest> StoreAsync(AccountsDb db, NodeManifest content, Dictionary<string, string> listed)
    {
        var (head, now) = (await db.Directory.SingleAsync(), node.Now);
        var before = head.Manifest is null ? null : NodeManifest.ReadStored(head.Manifest);
        if (before?.SaysTheSameAs(content) == true && !before.IsDue(now) && before.Seq >= _highestSeq) return before;

        var signed = content.Sign(network.Signer, now, Math.Max(before?.Seq ?? 0, _highestSeq));
        (head.Manifest, head.OwnNumber) = (signed.Text, ++head.LastNumber);
        foreach (var row in await db.Listings.ToListAsync()) row.Manifest = listed.GetValueOrDefault(row.Did);
        if (node.Homes?.Fence is { } fence)
            db.AtStoring(() => Task.Run(
                () => fence.Enter(db.Database.GetDbConnection(), [EntityExtractor.ShardOf(MembershipRules.Node)])));
        return signed;
    }

    private NodeManifest Content(OrganizationSet listed) => new()
    {
        Did = network.Did,
        Network = network.Settings.Name,
        Name = network.Settings.NodeName,
        Web = node.Identities.DocumentOfNode()?.Id,
        Release = $"{Releases.Present}",
        Mirror = network.Settings.IsMirror,
        Unlisted = network.Settings.IsUnlisted,
        Witnesses = network.Settings.Witnesses,
        Organizations = listed,
        Peers = [.. Peers().DistinctBy(peer => peer.Key).Take(NodeManifest.PeersMax)],
    };

    // This member comes first, also without the role swarm: those whom it visits must know its key.
    private IEnumerable<NodePeer> Peers() =>
        (from member in node.Gossip?.Directory.Entries ?? []
         where member.Reach is not null
         select new NodePeer(new PublicKey(Convert.FromHexString(member.Key)), member.Reach!.Tcp, member.Reach.IsInDht))
        .Prepend(NetworkReach.Of(node) is { } own
            ? new NodePeer(node.Peers!.OwnKey, own.Tcp, own.IsInDht)
            : new NodePeer(node.Peers!.OwnKey));
}
