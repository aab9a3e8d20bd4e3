using Growr.Actors.Marketplace.Watching;
using Growr.Features.Network.Witnessing;

namespace Growr.Features.Network.Watching;

/// <summary>
/// A lender's score and warnings. Nodes that trust the same witnesses compute the same score. Null if the lender is not
/// in `networkOrganizations`.
/// </summary>
/// <param name="OrganizationDid">DID of the organization.</param>
// The figures of a lender that is no longer listed still count.
[Named("reputation"), Anyone, Costly]
internal sealed record GetReputation(string OrganizationDid) : Query<Reputation?>
{
    protected override async Task<Reputation?> RunAsync(Call call) =>
        await call.Get<Lenders>().FindAsync(OrganizationDid) is { } lender
            ? Reputation.Of(lender.Facts, await call.Get<Cosignatures>().TrustedAsync(lender.Did), call.Now)
            : null;
}
