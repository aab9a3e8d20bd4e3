using System.Text.Json;
using Growr.Actors.Books;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Watching;

/// <summary>Stores what was read of an organization: rows, proofs and lengths in one transaction.</summary>
internal sealed class WatchedRows(AccountsStore store, TimeProvider clock)
{
    /// <summary>Rows are held in memory, so a node that is not trusted gets this much for all its organizations.
    /// </summary>
    public const long NodeBytesMax = 64L * 1024 * 1024;

    /// <summary>And all such nodes together get this much.</summary>
    public const long UntrustedBytesMax = 512L * 1024 * 1024;

    /// <summary>From this much on, they get no room for an organization that is not shown yet.</summary>
    public const long NewcomersBytesMax = UntrustedBytesMax / 2;

    public Task<ReadingRow?> FindAsync(string did) =>
        store.DoAsync(db => db.Readings.AsNoTracking().SingleOrDefaultAsync(row => row.Did == did));

    public Task<bool> HasRoomAsync(OrganizationManifest lender, long sizeBytes) => store.DoAsync(async db =>
    {
        var others = db.Readings.Where(row => row.Did != lender.Did && db.Set<NodeRow>()
            .Any(node => node.Did == row.NodeDid && node.IsWatched && node.Trust != NodeTrust.Trusted));
        var ofNode = await others.Where(row => row.NodeDid == lender.Node).SumAsync(row => row.SizeBytes);
        // One that is shown already is not displaced by a flood of newcomers.
        var isShown = await db.Readings.AnyAsync(row => row.Did == lender.Did && row.Stamp != null);
        return sizeBytes + ofNode <= NodeBytesMax
            && sizeBytes + await others.SumAsync(row => row.SizeBytes)
                <= (isShown ? UntrustedBytesMax : NewcomersBytesMax);
    });

    /// <returns>True if a row is new, has changed or has vanished.</returns>
    public Task<bool> StoreAsync(OrganizationManifest lender, Reading read, DateTimeOffset? seenAt) =>
        store.DoAsync(async db =>
        {
            if (await db.HasLeftAsync(lender)) return false;
            var state = await StateAsync(db, lender);
            // A new home of a cluster has no copies, so a peer could hand it an earlier part of the same book.
            if (IsBehind(read.Loans, state.LoansBook, state.LoansLength)
                || IsBehind(read.Projects, state.ProjectsBook, state.ProjectsLength))
                return false;
            var hasChanged = await ReplaceRowsAsync(db, state, read.Rows);
            if (hasChanged || state.Stamp is null) state.Stamp = Ids.NewRandom();
            state.HasReplacedBook |= (state.LoansBook ?? read.Loans.Book) != read.Loans.Book
                || (state.ProjectsBook ?? read.Projects.Book) != read.Projects.Book;
            (state.LoansBook, state.LoansLength) = (read.Loans.Book, read.Loans.LengthBlocks);
            (state.ProjectsBook, state.ProjectsLength) = (read.Projects.Book, read.Projects.LengthBlocks);
            (state.SizeBytes, state.Refused, state.RefusedAt) = (ForeignRows.SizeOf(read.Rows), null, null);
            state.SeenAt = new[] { state.SeenAt, seenAt }.Max();
            db.AtStoring(() => db.CopiedProofs.Where(row => row.Did == lender.Did).ExecuteDeleteAsync());
            db.CopiedProofs.AddRange(ProofsOf(lender.Did, BookKeys.AllAggregates, read.Loans));
            db.CopiedProofs.AddRange(ProofsOf(lender.Did, BookKeys.AllProjects, read.Projects));
            return hasChanged;
        });

    /// <summary>Hides an organization. Its last sound rows stay, to be compared with the next sound ones.</summary>
    public Task RefuseAsync(OrganizationManifest lender, string books) => store.DoAsync(async db =>
    {
        if (await db.HasLeftAsync(lender)) return false;
        var state = await StateAsync(db, lender);
        (state.Refused, state.RefusedAt) = (books, clock.GetUtcNow());
        return true;
    });

    public Task SeenAsync(string did, DateTimeOffset at) => store.ChangeAsync(db =>
        db.Readings.Where(row => row.Did == did).ExecuteUpdateAsync(set => set.SetProperty(row => row.SeenAt, at)));

    private static bool IsBehind(BookExcerpt read, string? book, long lengthBlocks) =>
        read.Book == book && read.LengthBlocks < lengthBlocks;

    private static async Task<bool> ReplaceRowsAsync(AccountsDb db, ReadingRow state, Dictionary<string, string> read)
    {
        var held = await db.CopiedRows.FindAsync(state.Did) ?? db.CopiedRows.Add(new() { Did = state.Did }).Entity;
        var before = held.Json;
        state.HasRestated |= ForeignRows.Restates(held.Read(), read);
        held.Write(read);
        return held.Json != before;
    }

    private static IEnumerable<ProofRow> ProofsOf(string did, string prefix, BookExcerpt book) =>
        book.Proofs.Select(page => new ProofRow(did, prefix, page.Key, JsonSerializer.Serialize(page.Value)));

    public static async Task<ReadingRow> StateAsync(AccountsDb db, OrganizationManifest lender)
    {
        var state = await db.Readings.FindAsync(lender.Did) ?? db.Readings.Add(new() { Did = lender.Did }).Entity;
        state.NodeDid = lender.Node;
        return state;
    }
}
