using System.Collections.Concurrent;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Hosts;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Actors.Swarm;

namespace Growr.Features.Network.Witnessing;

/// <summary>
/// Compares cosigned heads with our copies. A cosignature is only a witness's word, so where one does not fit, the book
/// is opened at that witness: then the lender's own signatures prove the conflict, or there is none.
/// </summary>
internal sealed class HeadChecks(
    GrowrNode node, OwnNetwork network, KnownNodes nodes, Visits visits,
    KnownOrganizations organizations, Conflicts conflicts)
    : VisitingJob(node, network, nodes, "head-checks")
{
    // Not stored: witnesses are asked again after a restart.
    private readonly ConcurrentDictionary<(string Witness, string Organization, DateTimeOffset?), Cosignature>
        _waiting = [];

    /// <param name="signed">The newest of its witness.</param>
    /// <param name="before">Or its newest before this change of host.</param>
    public void Add(Cosignature signed, DateTimeOffset? before = null)
    {
        var pair = (signed.Witness, signed.Organization, before);
        _waiting.AddOrUpdate(pair, signed, (_, held) => held.IsAfter(signed) ? held : signed);
    }

    protected override async Task<IEnumerable<string>> DueAsync()
    {
        // This also bounds the list, because a lender can name new witnesses as often as it likes.
        foreach (var of in _waiting.GroupBy(one => one.Key.Witness))
            if (await Nodes.FindAsync(of.Key) is not { Trust: not NodeTrust.Blocked })
                foreach (var one in of) _waiting.TryRemove(one);
        return _waiting.Keys.Select(pair => pair.Witness);
    }

    protected override async Task WorkAsync(string did, CancellationToken stop)
    {
        // In a new order each time, so a book that always fails does not hold up the others.
        foreach (var waiting in _waiting.Where(one => one.Key.Witness == did).Shuffle())
        {
            await CheckAsync(waiting.Value, stop);
            _waiting.TryRemove(waiting);
        }
    }

    public async Task CheckAsync(Cosignature signed, CancellationToken stop)
    {
        if (await organizations.FindAsync(signed.Organization) is not { IsInConflict: false } lender) return;
        var isTrusted = await Nodes.TrustAsync(signed.Witness) == NodeTrust.Trusted;
        foreach (var head in signed.Books)
        {
            // The lender could leave a retired book out of its manifest.
            var book = head.Key.ToId();
            var isCompared = lender.Hosts.IsRetired(book)
                ? isTrusted && lender.Hosts.StayOf(book)?.Compares(book, signed.Iat) == true && !lender.HasGivenUp(book)
                : lender.ComparedBooks.Any(listed => listed.Key == head.Key);
            if (isCompared) await CompareAsync(lender, signed, head, stop);
        }
    }

    private async Task CompareAsync(
        KnownOrganization lender, Cosignature signed, CosignedHead head, CancellationToken stop)
    {
        using var copy = await Node.Copies.OpenAsync(head.Key);
        if (copy is null) return;
        if (head.Fits(copy.Core) is null && head.LengthBlocks < copy.Core.Head.LengthBlocks)
            await TryCopyTreeAsync(lender, head, stop);
        try
        {
            if (head.Fits(copy.Core) != true) await OpenAtAsync(signed.Witness, head, stop);
        }
        catch (BookConflictException found)
        {
            // The witness's book may have grown since, and a difference beyond the head says nothing about the head.
            var length = Math.Min(found.Evidence?.LengthBlocks ?? ulong.MaxValue,
                head.Fits(copy.Core) == false ? head.LengthBlocks : ulong.MaxValue);
            await conflicts.FoundAsync(lender.Did, found,
                length <= head.LengthBlocks ? new Contradiction(signed.Witness, signed.Iat, (long)length) : null);
        }
    }

    // A reader holds only some rows, and may lack the tree at the length that the witness has.
    private async Task TryCopyTreeAsync(KnownOrganization lender, CosignedHead head, CancellationToken stop)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(stop);
        deadline.CancelAfter(TimeSpan.FromMinutes(1));
        try
        {
            await OpenAtAsync(lender.Node.Did, head, deadline.Token);
        }
        catch (BookConflictException found)
        {
            await conflicts.FoundAsync(lender.Did, found);
        }
        catch (Exception fault) when (fault is PeerLostException or OperationCanceledException)
        {
            // The witness is asked next.
            stop.ThrowIfCancellationRequested();
        }
    }

    private Task OpenAtAsync(string did, CosignedHead head, CancellationToken stop) => visits.RunAsync(did, async at =>
    {
        using var book = await at.Line.OpenAsync(head.Key, stop);
        if (head.LengthBlocks <= book?.Core.Head.LengthBlocks) await book.CopyTreeAsync(head.LengthBlocks, stop);
    }, stop);
}
