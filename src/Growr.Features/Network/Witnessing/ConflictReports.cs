using Growr.Actors.Marketplace;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Witnessing;

/// <summary>Tells other nodes of conflicts, also after a restart, until each has answered.</summary>
internal sealed class ConflictReports(
    GrowrNode node, OwnNetwork network, KnownNodes nodes, Visits visits,
    KnownOrganizations organizations, AccountsStore store)
    : VisitingJob(node, network, nodes, "conflict-reports")
{
    protected override Task<IEnumerable<string>> DueAsync() => store.DoAsync(async db =>
    {
        var ended = (await db.ConflictReports.ToListAsync()).ToLookup(row => row.EndsAt <= Node.Now);
        db.ConflictReports.RemoveRange(ended[true]);
        return ended[false].Select(row => row.Node);
    });

    protected override Task WorkAsync(string did, CancellationToken stop) => visits.RunAsync(did, async visit =>
    {
        foreach (var report in await store.DoAsync(db => db.ConflictReports.Where(to => to.Node == did).ToListAsync()))
        {
            if (await organizations.FindAnyAsync(report.Organization) is { Node.Trust: not NodeTrust.Blocked })
                await TellAsync(visit, report);
            await store.ChangeAsync(db => db.ConflictReports
                .Where(row => row.Node == did && row.Organization == report.Organization && row.Book == report.Book)
                .ExecuteDeleteAsync());
        }
    }, stop);

    private async Task TellAsync(NodeVisit visit, ConflictReportRow report)
    {
        var row = await store.DoAsync(db => db.Conflicts.FindAsync(report.Organization, report.Book).AsTask());
        try
        {
            // It goes with the manifest that lists the book, because the lender may have shown this node another.
            var request = new ReportConflict(report.Organization, row!.Read());
            await visit.CallAsync<ReportConflict.Heard>("reportConflict", request);
        }
        catch (RefusedError refused) when (!refused.Refusal.Retryable)
        {
            visit.Metrics?.Refused("answer");
        }
    }
}
