using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Upgrades;

/// <summary>
/// Release 1.x has not remembered hosts. Present ones date from the upgrade, so stored proofs and months still count.
/// A node that still writes books that the lender has closed is a former host.
/// </summary>
internal static class EarlierHosts
{
    public static async Task ConvertAsync(GrowrNode node, TenantId tenant)
    {
        if (tenant != MembershipRules.Node) return;
        await node.Get<AccountsStore>().DoAsync(async db =>
        {
            var listings = (await db.SecondListings.ToListAsync()).ToLookup(row => row.Did);
            foreach (var lender in await db.KnownOrganizations.Where(row => row.Hosts == null).ToListAsync())
            {
                var (hosts, present) = (lender.ReadHosts(node.Now), OrganizationManifest.ReadStored(lender.Manifest));
                var earlier = listings[lender.Did].Select(row => OrganizationManifest.ReadStored(row.Manifest))
                    .Where(present.Follows).Select(manifest => manifest.Node).ToList();
                lender.MonthsFrom = lender.AcceptedAt;
                lender.Write(earlier is []
                    ? hosts
                    : hosts.Bar(earlier) with { Earlier = [.. earlier], KnownMovedAt = node.Now });
            }
            return true;
        });
    }
}
