using Growr.Actors.Swarm;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Network.Recovery;

/// <summary>
/// Serves the public books that our organizations have closed. They are kept as copies, which no peer can put out of
/// service. No backup has them and no journal gives them, so a process that lacks one gets it from the witnesses.
/// </summary>
internal sealed class ClosedBooks(GrowrNode node, OwnNetwork network, Visits visits)
    : NetworkJob<WholeNode>(node, network, "closed-books")
{
    private const int PauseRounds = 12;

    // Books are closed only while the node is stopped, so one search is enough.
    public override TimeSpan FindEvery => Timeout.InfiniteTimeSpan;

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        var lacking = await ServeAsync();
        foreach (var witness in Network.Settings.Witnesses.TakeWhile(_ => lacking.Count > 0))
        {
            try { await visits.RunAsync(witness, visit => CopyAsync(visit, lacking), stop); }
            catch (Exception fault) when (fault is PeerLostException or BookConflictException)
            {
                // Another witness may have them, or this one later.
            }
            lacking = await ServeAsync();
        }
        return lacking.Count > 0 ? Next.After(Network.Settings.VisitEvery * PauseRounds) : Next.Done;
    }

    /// <returns>Those that are not held whole. A mirror would wait in vain for the rest of them.</returns>
    private async Task<List<(CoreKey Key, ulong LengthBlocks)>> ServeAsync()
    {
        var lacking = new List<(CoreKey, ulong)>();
        foreach (var organization in Node.Organizations)
        {
            var closed = Node.Guard.Read(organization.Id, () =>
                from book in organization.ClosedBooks ?? []
                where book.LengthBlocks > 0
                select (Node.Keys.ListingOf(organization.Id, book).Key, (ulong)book.LengthBlocks));
            foreach (var (key, length) in closed)
            {
                using var copy = await Node.Copies.OpenAsync(key);
                if (copy?.Core.ContiguousLengthBlocks >= length) await Node.Copies.ServeAsync(key);
                else lacking.Add((key, length));
            }
        }
        return lacking;
    }

    private static async Task CopyAsync(NodeVisit visit, List<(CoreKey Key, ulong LengthBlocks)> books)
    {
        foreach (var (key, length) in books)
        {
            using var book = await visit.Line.OpenAsync(key, visit.Stop);
            if (book?.Core.Head.LengthBlocks >= length) await book.CopyAllAsync(length, visit.Stop);
        }
    }
}
