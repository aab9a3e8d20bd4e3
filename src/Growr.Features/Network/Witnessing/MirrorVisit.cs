using Growr.Actors.Marketplace.Witnessing;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Network.Witnessing;

/// <summary>What a mirror does when it visits a watched node: it copies, signs, and fetches status lists.</summary>
internal sealed class MirrorVisit(
    OwnNetwork network,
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
