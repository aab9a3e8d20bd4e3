using Growr.Actors.Marketplace.Witnessing;
using Growr.Actors.Swarm;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Network.Witnessing;

/// <summary>
/// What a mirror does when it visits a watched node: it copies, signs, and fetches status lists. If the node is not
/// reached, it copies from other mirrors.
/// </summary>
internal sealed class MirrorVisit(
    OwnNetwork network,
    KnownNodes nodes,
    Visits visits,
    KnownOrganizations organizations,
    Heads heads,
    Mirror mirror,
    Cosigning cosigning,
    WitnessedLists lists,
    TimeProvider clock) : IVisitStep
{
    public async Task<bool> VisitAsync(NodeVisit visit)
    {
        if (!network.Settings.IsMirror || !visit.Node.IsWatched) return false;
        var listed = (await organizations.OfNodeAsync(visit.Node.Did)).FindAll(one => one.IsListed);
        var (told, hasNews) = (await heads.AskAsync(visit, listed.Select(one => one.Did)), false);
        foreach (var organization in listed.Where(one => told.ContainsKey(one.Did)))
        {
            var isSigned = await KeepAsync(visit, organization, told[organization.Did]);
            // A revocation lengthens the book of projects.
            await lists.FetchAsync(visit, organization, isChanged: isSigned);
            hasNews |= isSigned;
        }
        return hasNews;
    }

    public async Task MissedAsync(KnownNode missed, CancellationToken stop)
    {
        if (!network.Settings.IsMirror || !missed.IsWatched) return;
        var lenders = (await organizations.OfNodeAsync(missed.Did)).FindAll(lender => !lender.IsInConflict);
        if (lenders is []) return;
        // In a new order each time, so that a mirror that stalls does not hold up the others.
        foreach (var other in (await nodes.MirrorsOfAsync(missed)).Shuffle())
            try
            {
                await visits.RunAsync(other.Did, visit => RefillAsync(visit, lenders), stop);
            }
            catch (Exception fault) when (fault is PeerLostException or RefusedError)
            {
                // The next mirror may have the blocks, and this one is asked again at the next visit.
            }
    }

    private async Task RefillAsync(NodeVisit visit, List<KnownOrganization> lenders)
    {
        lenders = lenders.FindAll(lender => !lender.Hosts.IsHost(visit.Node.Did));
        var offered = await heads.AskAsync(visit, lenders.Select(lender => lender.Did));
        foreach (var lender in lenders.Where(lender => offered.ContainsKey(lender.Did)).Shuffle())
            await mirror.RefillAsync(lender, offered[lender.Did], visit);
    }

    private async Task<bool> KeepAsync(
        NodeVisit visit, KnownOrganization organization, IReadOnlyDictionary<CoreKey, ulong> lengths)
    {
        var last = await cosigning.LastAsync(organization.Did);
        if (last is not null && MirrorRules.IsOfToday(last, clock.GetUtcNow())
            && lengths.All(of => of.Value == (last.Books.FirstOrDefault(one => one.Key == of.Key)?.LengthBlocks ?? 0)))
            return false;
        try
        {
            var signed = await mirror.KeepAsync(organization, visit.Line, visit.Stop);
            return signed is not null && signed.Text != last?.Text;
        }
        catch (RefusedError)
        {
            // Lack of room and conflicts are stored and raise alarms. The node's other organizations go on.
            return false;
        }
    }
}
