using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Swarm;
using Growr.Features.Network.Witnessing;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Network.Watching;

/// <summary>Reads the books of one organization if they grew. Whatever is wrong with them concerns no other.</summary>
internal sealed class RowIntake(WatchedRows rows, Conflicts conflicts, NetworkMetrics metrics, TimeProvider clock)
{
    /// <returns>True if a row has changed.</returns>
    public async Task<bool> TakeAsync(KnownOrganization lender, OfferedBooks offer, Reading.Source source)
    {
        var state = await rows.FindAsync(lender.Did) ?? new() { Did = lender.Did };
        var (loans, projects) = (lender.Manifest.Book("loans"), lender.Manifest.Book("projects"));
        if (lender.IsInConflict || !offer.Has(loans) || !offer.Has(projects)) return false;
        var mark = $"{loans?.Key.ToId()} {offer.LengthOf(loans)} {projects?.Key.ToId()} {offer.LengthOf(projects)}";
        if (state.Refused == mark && clock.GetUtcNow() - state.RefusedAt < RetryAfter) return false;
        if (state.Stamp is null || offer.Differs(loans, state.LoansBook, state.LoansLength)
            || offer.Differs(projects, state.ProjectsBook, state.ProjectsLength)
            || (state.Refused is not null && offer.AreWritten))
            return await ReadAsync(lender, source, mark, offer.AsOf);
        if (offer.AsOf is { } at && !(at - state.SeenAt < SeenStep)) await rows.SeenAsync(lender.Did, at);
        return false;
    }

    private async Task<bool> ReadAsync(
        KnownOrganization lender, Reading.Source source, string mark, DateTimeOffset? asOf)
    {
        try
        {
            if (await Reading.OfAsync(lender.Manifest, source, clock.GetUtcNow()) is { } read
                && (lender.Node.Trust == NodeTrust.Trusted
                    || await rows.HasRoomAsync(lender.Manifest, ForeignRows.SizeOf(read.Rows))))
                return await rows.StoreAsync(lender.Manifest, read, asOf);
            metrics.Refused("row");
            await rows.RefuseAsync(lender.Manifest, mark);
        }
        catch (BookConflictException conflict)
        {
            await conflicts.FoundAsync(lender.Did, conflict);
        }
        catch (PeerLostException)
        {
            // The stored rows stay, and show their age.
            metrics.Refused("withheld");
        }
        return false;
    }

    // The same books may have become acceptable: by the date, by more trust, or by a newer release.
    private static readonly TimeSpan RetryAfter = TimeSpan.FromDays(1);

    private static readonly TimeSpan SeenStep = TimeSpan.FromSeconds(30);
}

/// <summary>What a node says that it has of an organization's books.</summary>
/// <param name="Lengths">By their keys.</param>
/// <param name="AsOf">When these were known to be the newest.</param>
internal sealed record OfferedBooks(IReadOnlyDictionary<CoreKey, ulong> Lengths, DateTimeOffset? AsOf)
{
    /// <summary>True at the node that writes them.</summary>
    public bool AreWritten { get; init; }

    public bool Has(ListedBook? book) => book is null || Lengths.ContainsKey(book.Key);

    public ulong LengthOf(ListedBook? book) => book is null ? 0 : Lengths.GetValueOrDefault(book.Key);

    /// <summary>A witness may just be behind, but a writer with a shorter book may have cut it back.</summary>
    public bool Differs(ListedBook? book, string? readKey, long readBlocks) => book?.Key.ToId() != readKey
        || (AreWritten ? LengthOf(book) != (ulong)readBlocks : LengthOf(book) > (ulong)readBlocks);
}
