using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Gossip;

/// <summary>
/// Works out whom we trust and watch from the options, the operator's choices, introductions and domains, and forgets
/// strangers whose manifests have expired.
/// </summary>
internal sealed class NodeStandings(OwnNetwork network, AccountsStore store, HostChanges hosts, TimeProvider clock)
{
    private readonly SemaphoreSlim _reviewing = new(1);
    private long _touches;
    private (long Touches, long Number, long Hour)? _reviewed;

    public event Action? Changed;

    /// <summary>Says that something was stored from which the standings follow.</summary>
    public void Touch()
    {
        Interlocked.Increment(ref _touches);
        Changed?.Invoke();
    }

    /// <summary>Brings the standings up to date. It costs one look while nothing has changed.</summary>
    public async Task ReviewAsync()
    {
        await _reviewing.WaitAsync();
        try { await ReviewIfChangedAsync(); }
        finally { _reviewing.Release(); }
    }

    private async Task ReviewIfChangedAsync()
    {
        var now = clock.GetUtcNow();
        // The number shows what other members of a cluster have stored.
        var state = (Interlocked.Read(ref _touches),
            await store.DoAsync(db => db.Directory.Select(row => row.LastNumber).SingleAsync()),
            now.UtcTicks / TimeSpan.TicksPerHour);
        if (state == _reviewed || !network.VisitsHere) return;
        await store.DoAsync(ReviewTrustAsync);
        if (state.Item3 != _reviewed?.Hour) await store.ChangeAsync(db => ForgetAsync(db, now));
        await store.DoAsync(db => ReviewWatchedAsync(db, now));
        await hosts.FollowAsync();
        _reviewed = state;
    }

    private async Task<bool> ReviewTrustAsync(AccountsDb db)
    {
        var head = await db.Directory.SingleAsync();
        var rows = await db.Nodes.Where(row => row.Trust != NodeTrust.Unknown || row.Choice != NodeTrust.Unknown)
            .ToListAsync();
        var choices = rows.ToLookup(row => row.Choice, row => row.Did);
        var trusted = choices[NodeTrust.Trusted].Union(network.Settings.Trusted).Except(choices[NodeTrust.Blocked])
            .ToHashSet();
        var introductions = (await db.Introductions.ToListAsync()).ToLookup(row => trusted.Contains(row.ByDid));
        db.Introductions.RemoveRange(introductions[false]);
        var introduced = introductions[true].Select(row => row.Did).ToHashSet();

        var named = rows.Select(row => row.Did).Concat([.. trusted, .. introduced, .. network.Settings.Witnesses]);
        foreach (var did in named.Except([network.Did]))
        {
            var row = await db.NodeAsync(did);
            var trust = row.Choice == NodeTrust.Blocked ? NodeTrust.Blocked
                : trusted.Contains(did) ? NodeTrust.Trusted
                : introduced.Contains(did) ? NodeTrust.Introduced : NodeTrust.Unknown;
            if (trust != row.Trust) Change(row, trust, head);
        }
        return true;
    }

    private static void Change(NodeRow row, NodeTrust trust, DirectoryRow head)
    {
        (row.Trust, row.Number) = (trust, ++head.LastNumber);
        // Its marks were passed over while it was not trusted.
        if (trust == NodeTrust.Trusted) row.Cursor = null;
        // A blocked node has no entry that could take back our introduction. Readers begin again, and miss it.
        if (trust == NodeTrust.Blocked) (head.Epoch, row.IsWatched) = (DirectoryRow.NewEpoch(), false);
    }

    private async Task<bool> ReviewWatchedAsync(AccountsDb db, DateTimeOffset now)
    {
        var takesStrangers = network.Settings.Watch != WatchedNodes.Trusted;
        var organizations = db.KnownOrganizations;
        var candidates = await db.Nodes.Where(row => row.Seq != null)
            .Where(row => takesStrangers || row.IsWatched || row.HasOurMoney || row.Trust != NodeTrust.Unknown)
            .Select(row => new WatchCandidate(
                row.Did, row.Trust, row.OrganizationCount, organizations.Count(one => one.NodeDid == row.Did),
                row.HasOurMoney, row.Domain != null, row.IsWatched, row.ExpiresAt <= now))
            .ToListAsync();
        var chosen = Watchlist.Choose(candidates, network.Settings.Watch);
        var changed = candidates.Where(one => one.IsWatched != chosen.Contains(one.Did)).Select(one => one.Did);
        foreach (var some in changed.Chunk(1_000))
            foreach (var row in await db.Nodes.Where(row => some.Contains(row.Did)).ToListAsync())
                row.IsWatched = chosen.Contains(row.Did) || (row.HasOurMoney && row.Trust != NodeTrust.Blocked);
        return true;
    }

    private async Task<int> ForgetAsync(AccountsDb db, DateTimeOffset now)
    {
        var (witnesses, organizations) = (network.Settings.Witnesses, db.KnownOrganizations);
        await db.Nodes.Where(row => row.Trust == NodeTrust.Unknown && row.Choice == NodeTrust.Unknown)
            .Where(row => row.ExpiresAt <= now && !row.HasOurMoney && !witnesses.Contains(row.Did))
            .Where(row => !organizations.Any(one => one.NodeDid == row.Did)).ExecuteDeleteAsync();
        var known = db.Nodes.Select(row => row.Did);
        return await db.SecondListings.Where(row => !known.Contains(row.NodeDid)).ExecuteDeleteAsync();
    }
}
