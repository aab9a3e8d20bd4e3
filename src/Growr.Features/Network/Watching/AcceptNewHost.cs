using Growr.Actors.Tenancy;
using Growr.Features.Network.Gossip;

namespace Growr.Features.Network.Watching;

/// <summary>
/// Follows an organization at a node that lists it, and ends OTHER_HOST; see `secondListings` of `networkStatus`. Ask
/// the organization first, because a former host can also sign in its name. To undo it, accept the other host.
/// </summary>
/// <param name="OrganizationDid">DID of the organization.</param>
/// <param name="NodeDid">DID of its new node, which this node must watch, or of the present one.</param>
[Needs(Act.ManageNode), OnRepeat(Repeat.OwnAnswer)]
internal sealed record AcceptNewHost(string OrganizationDid, string NodeDid) : Command<NetworkOrganization>
{
    protected override async Task<NetworkOrganization> RunAsync(Call call)
    {
        call.Get<OwnNetwork>().Require();
        if (!Ids.IsValid(OrganizationDid) || await call.Get<KnownOrganizations>().FindAnyAsync(OrganizationDid) is null)
            throw new RefusedError(Codes.NotFound,
                "This node knows no lender with this DID. Check that the letter is from a lender that you follow.",
                "organizationDid");
        if (!await call.Get<HostChanges>().TryAcceptAsync(call, OrganizationDid, NodeDid))
            throw Unlisted(Ids.IsValid(NodeDid) ? await call.Get<KnownNodes>().FindAsync(NodeDid) : null);
        call.Get<RoundJob>().VisitSoon(NodeDid);
        return await RepeatAsync(call);
    }

    protected override async Task<NetworkOrganization> RepeatAsync(Call call) =>
        await call.Get<Lenders>().AllAsync(OrganizationDid) is [var lender]
            ? NetworkOrganization.Of(lender, call.Now)
            : throw RefusedError.NotFound("No such organization.");

    private static RefusedError Unlisted(KnownNode? node) => node switch
    {
        null => new RefusedError(Codes.IllegalState,
            "No node with this DID is known here. Compare it with the lender's letter, and trust it.", "nodeDid"),
        { IsWatched: true } when OrganizationReading.IsRead(node) => new RefusedError(Codes.IllegalState,
            "That node does not list this lender. Check that both DIDs are from the same letter.", "nodeDid"),
        _ => new RefusedError(Codes.IllegalState,
            "That node is not known to list this organization. Trust it, and wait for the next visit.", "nodeDid"),
    };
}
