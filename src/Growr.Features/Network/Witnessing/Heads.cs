using Growr.Actors.Marketplace.Hosts;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Features.Core.Store;
using Growr.Features.Network.Gossip;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Network.Witnessing;

/// <summary>Asks a lender or a mirror for heads, and takes in the cosignatures and conflicts that come too.</summary>
internal sealed class Heads(
    KnownNodes nodes,
    KnownOrganizations organizations,
    Conflicts conflicts,
    OwnConflicts own,
    HeadChecks checks,
    HostChanges hosts,
    AccountsStore store,
    NetworkMetrics metrics,
    TimeProvider clock)
{
    /// <returns>By organization, the lengths that the peer claims. Those that it does not know are missing.</returns>
    public async Task<Dictionary<string, IReadOnlyDictionary<CoreKey, ulong>>> AskAsync(
        NodeVisit visit, IEnumerable<string> dids) =>
        (await ReadAsync(visit, dids, hasHistory: false)).ToDictionary(one => one.Organization, one => one.Lengths);

    public async Task<List<Told>> ReadAsync(NodeVisit visit, IEnumerable<string> dids, bool hasHistory)
    {
        var told = new List<Told>();
        var trusted = (await nodes.TrustedAsync()).Select(node => node.Did).ToHashSet();
        foreach (var open in dids.Distinct().Chunk(GetHeads.CountMax).Select(some => some.ToList()))
            for (var goesOn = true; goesOn && open.Count > 0;)
            {
                var answer = await visit.CallAsync<HeadList>("heads", new GetHeads(open, hasHistory));
                var asked = answer.Organizations.Where(one => open.Remove(one.Id)).ToList();
                foreach (var heads in asked)
                    told.Add(new(heads.Id, LengthsOf(heads), await TakeAsync(heads, visit.Node, trusted)));
                goesOn = answer.More && asked.Count > 0;
            }
        return told;
    }

    private async Task<int> TakeAsync(OrganizationHeads heads, KnownNode from, HashSet<string> trusted)
    {
        foreach (var conflict in heads.Conflicts.Take(Conflicts.OfOrganizationMax))
            await own.TakeAsync(heads.Id, conflict);
        if (heads is { Conflicts: [], Cosignatures: [] } || await organizations.FindAsync(heads.Id) is not { } known)
            return 0;
        foreach (var conflict in heads.Conflicts.Take(Conflicts.OfOrganizationMax))
            await conflicts.TakeAsync(known, conflict, trusted.Contains(from.Did) && from.Manifest.Mirror
                ? new MirrorsWord(from.Did, conflict.FoundAt, conflict.Node)
                : null);
        var (month, namesOther) = (0, false);
        foreach (var signed in Genuine(heads).Where(one => !known.Hosts.IsHost(one.Witness)).GroupBy(by => by.Witness))
        {
            // A lender's own witnesses earn it nothing, but they can still show that it has two histories.
            if (trusted.Contains(signed.Key) || known.Node.Manifest.Witnesses.Contains(signed.Key))
                checks.Add(NewestOf(signed)!);
            if (!trusted.Contains(signed.Key)) continue;
            foreach (var stay in known.Hosts.Stays)
                if (NewestOf(signed.Where(one => one.Books.Any(head => stay.Compares(head.Key.ToId(), one.Iat))))
                    is { } last)
                    checks.Add(last, stay.Until);
            if (signed.Key == from.Did) month = signed.Max(one => one.Month);
            namesOther |= signed.Any(one => (one.Node ?? known.Node.Did) != known.Node.Did);
            await store.DoAsync(async db =>
            {
                foreach (var one in signed) await Cosignatures.KeepAsync(db, one);
                return true;
            });
        }
        if (namesOther || known.Hosts.IsDisputed) await hosts.ReviewAsync([known.Did]);
        return month;
    }

    private static Cosignature? NewestOf(IEnumerable<Cosignature> signed) =>
        signed.Aggregate(default(Cosignature), (newest, one) => newest is null || one.IsAfter(newest) ? one : newest);

    private IEnumerable<Cosignature> Genuine(OrganizationHeads heads)
    {
        foreach (var text in heads.Cosignatures)
            if (Cosignature.TryRead(text, clock.GetUtcNow(), out var read) && read.Organization == heads.Id)
                yield return read;
            else
                metrics.Refused("cosignature");
    }

    private Dictionary<CoreKey, ulong> LengthsOf(OrganizationHeads heads)
    {
        var lengths = new Dictionary<CoreKey, ulong>();
        foreach (var (text, length) in heads.Lengths.Take(MirrorRules.OrganizationBooksMax))
            if (CoreKey.TryParse(text, out var key) && length < 1UL << 53) lengths[key] = length;
            else metrics.Refused("head");
        return lengths;
    }

    /// <summary>What a peer told of an organization. The month is that of its own newest cosignature, or 0.</summary>
    internal sealed record Told(string Organization, IReadOnlyDictionary<CoreKey, ulong> Lengths, int Month);
}
