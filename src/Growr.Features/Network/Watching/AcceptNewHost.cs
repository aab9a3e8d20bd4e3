using Growr.Actors.Tenancy;
using Growr.Features.Network.Gossip;

namespace Growr.Features.Network.Watching;

/// <summary>
/// Follows an organization to another node that lists it, as when its host has vanished; see `secondListings` of
/// `networkStatus`. Ask the organization first, because a former host can also sign in its name.
/// </summary>
/// <param name="OrganizationDid">DID of the organization.</param>
/// <param name="NodeDid">DID of its new node, which this node must watch.</param>
[Needs(Act.ManageNode), OnRepeat(Repeat.OwnAnswer)]
internal sealed record AcceptNewHost(string OrganizationDid, string NodeDid) : Command<NetworkOrganization>
{
    protected override async Task<NetworkOrganization> RunAsync(Call call)
    {
        call.Get<OwnNetwork>().Require();
        if (!Ids.IsValid(OrganizationDid) || await call.Get<KnownOrganizations>().FindAnyAsync(OrganizationDid) is null)
            throw RefusedError.NotFound("No such organization.");
        if (!await call.Get<HostChanges>().TryAcceptAsync(call, OrganizationDid, NodeDid))
            throw new RefusedError(Codes.IllegalState,
                "That node is not known to list this organization. Trust it, and wait for the next visit.", "nodeDid");
        call.Get<RoundJob>().VisitSoon(NodeDid);
        return await RepeatAsync(call);
    }

    protected override async Task<NetworkOrganization> RepeatAsync(Call call) =>
        await call.Get<Lenders>().AllAsync(OrganizationDid) is [var lender]
            ? NetworkOrganization.Of(lender, call.Now)
            : throw RefusedError.NotFound("No such organization.");
}
