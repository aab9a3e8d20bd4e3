using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Network.Witnessing;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Network.Watching;

/// <summary>Decides where the rows of a watched node's organizations are read: there, or else at its witnesses.
/// </summary>
internal sealed class WatchStep(
    GrowrNode node, OwnNetwork network, KnownNodes nodes, KnownOrganizations organizations, Visits visits, Heads heads,
    Cosignatures cosignatures, Mirror mirror, WatchedRows rows, RowIntake intake, CopySpace space) : IVisitStep
{
    public async Task<bool> VisitAsync(NodeVisit visit)
    {
        if (!visit.Node.IsWatched) return false;
        var lenders = await organizations.OfNodeAsync(visit.Node.Did);
        var listed = lenders.FindAll(one => one.IsListed);
        var hasNews = await TryAsync(() => ReadAsync(visit, listed), () => MissedAsync(visit.Node, visit.Stop));
        return await AskWitnessesAsync(await WitnessesAheadAsync(lenders), lenders, visit.Stop) || hasNews;
    }

    public async Task MissedAsync(KnownNode missed, CancellationToken stop)
    {
        if (!missed.IsWatched || await organizations.OfNodeAsync(missed.Did) is not [_, ..] lenders) return;
        foreach (var lender in network.Settings.IsMirror ? lenders : [])
        {
            var lengths = await mirror.LengthsAsync(lender.Did);
            var offer = new OfferedBooks(lengths, await WitnessedAtAsync(lender, lengths));
            await intake.TakeAsync(lender, offer, (book, prefix) => ReadHeldAsync(book, prefix, lengths));
        }
        await AskWitnessesAsync(missed.Manifest.Witnesses.Union(await WitnessesAheadAsync(lenders)), lenders, stop);
    }

    private async Task<bool> ReadAsync(NodeVisit visit, List<KnownOrganization> lenders)
    {
        var (all, hasNews) = (await heads.AskAsync(visit, lenders.ConvertAll(one => one.Did)), false);
        foreach (var lender in lenders.Where(one => all.ContainsKey(one.Did)))
        {
            var lengths = all[lender.Did];
            var offer = visit.Node.Did == lender.Node.Did
                ? new OfferedBooks(lengths, node.Now) { AreWritten = true }
                : new OfferedBooks(lengths, await WitnessedAtAsync(lender, lengths));
            hasNews |= await intake.TakeAsync(lender, offer, async (book, prefix) =>
            {
                using var copy = await visit.Line.OpenAsync(book.Key, visit.Stop);
                var held = offer.AreWritten ? ulong.MaxValue : lengths[book.Key];
                // A lender without room is still compared with our copy, which opening has done.
                if (!await space.HasRoomAsync(lender)) return null;
                try { return await BookExcerpt.CopyAsync(copy, prefix, held, visit.Stop); }
                finally { await space.CountAsync(lender.Manifest, copy?.ReceivedBytes ?? 0); }
            });
        }
        return hasNews;
    }

    private async Task<BookExcerpt?> ReadHeldAsync(
        ListedBook book, string prefix, IReadOnlyDictionary<CoreKey, ulong> lengths)
    {
        using var copy = await node.Copies.OpenAsync(book.Key);
        return copy?.Core.Head is { } head && head.LengthBlocks == lengths[book.Key]
            ? BookExcerpt.Of(copy.Core, head, prefix)
            : throw new PeerLostException("The lender left before its book was copied.");
    }

    private async Task<bool> AskWitnessesAsync(
        IEnumerable<string> witnesses, List<KnownOrganization> lenders, CancellationToken stop)
    {
        var hasNews = false;
        foreach (var witness in witnesses.Where(did => did != network.Did))
            if (await nodes.TrustAsync(witness) != NodeTrust.Blocked)
                hasNews |= await TryAsync(() => visits.RunAsync(witness, at => ReadAsync(at, lenders), stop));
        return hasNews;
    }

    /// <summary>A lender could show its witnesses the bad months, and us only the part of its book before them.
    /// </summary>
    private async Task<HashSet<string>> WitnessesAheadAsync(List<KnownOrganization> lenders)
    {
        var ahead = new HashSet<string>();
        foreach (var lender in lenders.Where(one => !one.IsInConflict))
        {
            var (book, state) = (lender.Manifest.Book("loans")?.Key, await rows.FindAsync(lender.Did));
            var read = state is not null && state.LoansBook == book?.ToId() ? (ulong)state.LoansLength : 0;
            ahead.UnionWith((await cosignatures.TrustedAsync(lender.Did))
                .Where(one => one.Books.Any(head => head.Key == book && head.LengthBlocks > read))
                .Select(one => one.Witness));
        }
        return ahead;
    }

    /// <summary>A witness's copy is as old as the cosignature of it, however recently we have read it.</summary>
    private async Task<DateTimeOffset?> WitnessedAtAsync(
        KnownOrganization lender, IReadOnlyDictionary<CoreKey, ulong> lengths) =>
        (await cosignatures.TrustedAsync(lender.Did))
        .Where(one => one.Books.All(head => head.LengthBlocks <= lengths.GetValueOrDefault(head.Key)))
        .Max(one => (DateTimeOffset?)one.IssuedAt);

    // A node that is silent or refuses must not keep us from asking the next. Its rows show their age meanwhile.
    private static async Task<bool> TryAsync(Func<Task<bool>> read, Func<Task>? instead = null)
    {
        try
        {
            return await read();
        }
        catch (Exception fault) when (fault is PeerLostException or RefusedError)
        {
            if (instead is not null) await instead();
            return false;
        }
    }
}
