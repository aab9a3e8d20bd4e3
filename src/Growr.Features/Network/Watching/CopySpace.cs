using Growr.Actors.Marketplace;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Watching;

/// <summary>
/// Counts all that was ever copied for an organization's rows. Copies keep the blocks of replaced rows and books, so a
/// lender that rewrites them at every visit could otherwise fill the disk. An honest one adds some kilobytes a day.
/// </summary>
internal sealed class CopySpace(AccountsStore store, TimeProvider clock)
{
    /// <summary>In one calendar year, so that no number of years adds up to it.</summary>
    public const long OrganizationBytesMax = 1L << 30;

    /// <summary>In all years: for one node that the operator has not trusted, and for all of them together.</summary>
    public const long NodeBytesMax = 2L << 30, UntrustedBytesMax = 16L << 30;

    public Task<bool> HasRoomAsync(KnownOrganization lender) => store.DoAsync(async db =>
    {
        if ((await db.Readings.FindAsync(lender.Did))?.CopiedIn(Year) >= OrganizationBytesMax) return false;
        if (lender.Node.Trust == NodeTrust.Trusted) return true;
        var untrusted = db.Nodes.Where(row => row.IsWatched && row.Trust != NodeTrust.Trusted).Select(row => row.Did);
        return await SumAsync(db.Readings.Where(row => row.NodeDid == lender.Node.Did)) < NodeBytesMax
            && await SumAsync(db.Readings.Where(row => untrusted.Contains(row.NodeDid))) < UntrustedBytesMax;
    });

    public Task CountAsync(OrganizationManifest lender, long bytes) => store.DoAsync(async db =>
    {
        var state = await WatchedRows.StateAsync(db, lender);
        var year = Year;
        state.EarlierBytes = state.CopiedBytes - state.CopiedIn(year);
        state.CopiedYear = year;
        return state.CopiedBytes += bytes;
    });

    private int Year => clock.GetUtcNow().Year;

    private static Task<long> SumAsync(IQueryable<ReadingRow> rows) => rows.SumAsync(row => row.CopiedBytes);
}
