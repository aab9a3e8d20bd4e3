using Growr.Actors.Marketplace;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Watching;

/// <summary>Frees the disk of the rows and copies of blocked nodes. What was held against them is kept.</summary>
internal sealed class BlockedRows(GrowrNode node, OwnNetwork network, AccountsStore store)
    : NetworkJob<WholeNode>(node, network, "blocked-nodes")
{
    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        if (!Network.VisitsHere) return Next.Done;
        var blocked = await store.DoAsync(db => (
            from row in db.KnownOrganizations
            join home in db.Nodes on row.NodeDid equals home.Did
            join state in db.Readings on row.Did equals state.Did
            where home.Trust == NodeTrust.Blocked && (state.Stamp != null || state.Refused != null)
            select row.Manifest).ToListAsync(stop));
        foreach (var lender in blocked.Select(OrganizationManifest.ReadStored))
        {
            foreach (var book in lender.Books) await Node.Copies.DeleteAsync(book.Key);
            await store.DoAsync(async db =>
            {
                db.AtStoring(() => db.CopiedRows.Where(row => row.Did == lender.Did).ExecuteDeleteAsync(stop));
                db.AtStoring(() => db.CopiedProofs.Where(row => row.Did == lender.Did).ExecuteDeleteAsync(stop));
                var state = await db.Readings.SingleAsync(row => row.Did == lender.Did, stop);
                (state.Stamp, state.Refused, state.SizeBytes) = (null, null, 0);
                return true;
            });
        }
        return Next.Done;
    }
}
