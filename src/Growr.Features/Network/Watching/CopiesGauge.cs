using Growr.Actors.Marketplace;
using Growr.Features.Core.Store;
using Growr.Features.Operating;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Watching;

/// <summary>Measures what watched nodes use of <see cref="CopySpace"/> and of <see cref="WatchedRows"/>.</summary>
internal sealed class CopiesGauge(OwnNetwork network, AccountsStore store, TimeProvider clock) : ILimitGauge
{
    public async Task<List<LimitReading>> OfNodeAsync()
    {
        if (!network.IsOn) return [];
        var watched = await store.DoAsync(db => (
            from row in db.Readings.AsNoTracking()
            join home in db.Nodes on row.NodeDid equals home.Did
            where home.IsWatched
            select new { Row = row, home.Trust }).ToListAsync());
        var untrusted = watched.FindAll(lender => lender.Trust != NodeTrust.Trusted).ConvertAll(lender => lender.Row);
        var year = clock.GetUtcNow().Year;
        return
        [
            .. watched.Select(lender => new LimitReading(LimitKind.LenderCopies,
                new(lender.Row.CopiedIn(year), CopySpace.OrganizationBytesMax), lender.Row.NodeDid)),
            .. untrusted.GroupBy(row => row.NodeDid).Select(ofNode => new LimitReading(LimitKind.LenderCopies,
                FullnessOf([.. ofNode], CopySpace.NodeBytesMax, WatchedRows.NodeBytesMax), ofNode.Key)),
            new(LimitKind.LenderCopies,
                FullnessOf(untrusted, CopySpace.UntrustedBytesMax, WatchedRows.NewcomersBytesMax)),
        ];
    }

    private static Fullness FullnessOf(List<ReadingRow> rows, long copiedBytesMax, long heldBytesMax) =>
        Fullness.Highest(
            new(rows.Sum(row => row.CopiedBytes), copiedBytesMax), new(rows.Sum(row => row.SizeBytes), heldBytesMax));
}
