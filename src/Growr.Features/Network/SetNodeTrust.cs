using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Network.Gossip;

namespace Growr.Features.Network;

/// <summary>
/// Trusts or blocks another node, or takes that back. It does not make the node's organizations trusted issuers.
/// </summary>
/// <param name="Did">The node's DID, as `growr network id` prints it there.</param>
/// <param name="Trust">TRUSTED, BLOCKED, or UNKNOWN to take either back.</param>
[Needs(Act.ManageNode), Essential, OnRepeat(Repeat.OwnAnswer)]
internal sealed record SetNodeTrust(string Did, NodeTrust Trust) : Command<NetworkNode>
{
    protected override async Task<NetworkNode> RunAsync(Call call)
    {
        var (did, store, standings) = (Did.Trim(), call.Get<AccountsStore>(), call.Get<NodeStandings>());
        Check(did, call.Get<OwnNetwork>());
        if (Trust == NodeTrust.Trusted && await call.Get<KnownOrganizations>().FindAnyAsync(did) is not null
            && await call.Get<KnownNodes>().FindAsync(did) is null)
            throw RefusedError.Invalid("did", "This is the DID of a lender. Give the DID of its host.");
        await store.DoAsync(async db =>
        {
            var row = await db.NodeAsync(did);
            if (!await call.HasActedAsync(db))
                row.Choice = Trust;
            return row.Choice;
        });
        standings.Touch();
        await standings.ReviewAsync();
        if (Trust == NodeTrust.Trusted) call.Get<RoundJob>().VisitSoon(did);
        return NetworkNode.Of(await store.DoAsync(db => db.NodeAsync(did)));
    }

    protected override async Task<NetworkNode> RepeatAsync(Call call) =>
        NetworkNode.Of(await call.Get<AccountsStore>().DoAsync(db => db.NodeAsync(Did.Trim())));

    private void Check(string did, OwnNetwork network)
    {
        network.Require();
        if (!SignedForm.IsDid(did))
            throw RefusedError.Invalid(
                "did", "This is not the DID of a node. Check each of its 56 characters. It begins with did:key:z6Mk.");
        if (did == network.Did) throw RefusedError.Invalid("did", "This is the DID of your own node.");
        if (Trust == NodeTrust.Introduced)
            throw RefusedError.Invalid("trust", "Only a trusted node can introduce another one.");
        if (Trust == NodeTrust.Unknown && network.Settings.Trusted.Contains(did))
            throw RefusedError.Invalid("trust", "The option --trust names this node. Remove it there first.");
    }
}
