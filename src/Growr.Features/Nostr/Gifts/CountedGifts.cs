using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Features.Projects;

namespace Growr.Features.Nostr.Gifts;

/// <summary>Which gifts count is read from the project's account, and never from a relay.</summary>
internal static class CountedGifts
{
    public static async Task<List<FundingRow>> OfAsync(GrowrNode node, ProjectShown project) =>
    [
        .. from entry in (await node.Funding.Find(project.OrganizationId, project.Key))?.Rows ?? []
           where entry.Status == FundingRowStatus.Confirmed && entry.Row is
           {
               Kind: FundingKind.Donation, FundingNetwork: FundingNetwork.Lightning,
               PaymentType: FundingDirection.Incoming, Reverts: null,
           }
           select entry.Row,
    ];
}
