using System.Collections.Concurrent;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;
using Growr.Actors.Swarm;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Gossip;

/// <summary>Reads the directory of a visited node from the stored cursor, and fetches what is newer.</summary>
internal sealed class DirectoryReading(
    OwnNetwork network, OwnManifest own, AccountsStore store, KnownNodes nodes, ManifestIntake intake,
    NodeStandings standings, NetworkMetrics metrics, TimeProvider clock)
{
    /// <summary>The nodes that one trusted node can introduce.</summary>
    public const int IntroductionsMax = 2_000;

    private readonly ConcurrentDictionary<string, bool> _reading = [];

    /// <returns>True if the node's introductions have changed.</returns>
    public async Task<bool> ReadAsync(NodeVisit visit)
    {
        // A neighbour may be trusted or joined too. Two readings at once would use its allowance twice.
        if (!_reading.TryAdd(visit.Node.Did, true)) return false;
        try
        {
            var hasNews = await ReadPagesAsync(visit, (await nodes.FindAsync(visit.Node.Did) ?? visit.Node).Row);
            var missing = await store.DoAsync(db => db.Nodes
                .Where(row => row.Seq == null && row.Trust != NodeTrust.Blocked).Select(row => row.Did).ToListAsync());
            // A mirror also has the expired manifest of a lender that has vanished.
            await FetchAsync(visit, missing.Shuffle().Take(GetManifests.CountMax), takesExpired: true);
            return hasNews;
        }
        finally
        {
            _reading.TryRemove(visit.Node.Did, out _);
        }
    }

    private async Task<bool> ReadPagesAsync(NodeVisit visit, NodeRow from)
    {
        var source = new GossipSource(from.Did)
        {
            IsTrusted = from.Trust == NodeTrust.Trusted,
            IsFirstReading = from is { IsRead: false, JoinAddress: not null },
        };
        var (cursor, hasNews) = (from.Cursor, false);
        while (Math.Min(intake.EntriesLeft(from.Did), ReadDirectory.CountMax) is > 0 and var first)
        {
            var page = await visit.CallAsync<DirectoryPage>("directory", new ReadDirectory(cursor, first));
            if (page.Entries.Count > first || page.Cursor.Length > DirectoryCursor.CharsMax
                || !page.Entries.All(entry => Ids.IsValid(entry.Id)))
                throw Malformed();
            if (page.Cursor == cursor && page.Entries.Count == 0) break;

            intake.CountEntries(from.Did, page.Entries.Count);
            if (source.IsTrusted) hasNews |= await TakeIntroductionsAsync(from.Did, page);
            var wanted = await intake.ChooseAsync(page.Entries, source);
            var ownSeq = (await own.CurrentAsync()).Seq;
            if (page.Entries.Any(entry => entry.Id == network.Did && entry.Seq > ownSeq)) wanted.Add(network.Did);
            await FetchAsync(visit, wanted, takesExpired: false);

            var isOver = !page.More || page.Entries.Count == 0;
            cursor = page.Cursor;
            // If it has become trusted or joined meanwhile, its directory must be read again from the beginning.
            await store.ChangeAsync(db => db.Nodes.Where(row => row.Did == from.Did && row.Trust == from.Trust)
                .Where(row => row.JoinAddress == null || from.JoinAddress != null)
                .ExecuteUpdateAsync(set => set
                    .SetProperty(row => row.Cursor, cursor).SetProperty(row => row.IsRead, from.IsRead || isOver)));
            if (isOver) break;
        }
        return hasNews;
    }

    private async Task FetchAsync(NodeVisit visit, IEnumerable<string> dids, bool takesExpired)
    {
        var taken = new List<NodeManifest>();
        foreach (var ids in dids.Chunk(GetManifests.CountMax))
        {
            var texts = (await visit.CallAsync<ManifestTexts>("manifests", new GetManifests(ids))).Manifests;
            if (texts.Count > ids.Length) throw Malformed();
            foreach (var text in texts)
            {
                var now = clock.GetUtcNow();
                if (!NodeManifest.TryRead(text, out var one) || one.Network != network.Settings.Name
                    || !ids.Contains(one.Did))
                    metrics.Refused("manifest");
                else if (one.Did == network.Did) own.Saw(one);
                else if (one.IsInForce(now) || (takesExpired && one.ExpiresAt <= now)) taken.Add(one);
                else metrics.Refused("manifest");
            }
        }
        await intake.StoreAsync(taken);
    }

    private async Task<bool> TakeIntroductionsAsync(string by, DirectoryPage page)
    {
        var (epoch, now) = (DirectoryCursor.EpochOf(page.Cursor), clock.GetUtcNow());
        var isChanged = await store.DoAsync(async db =>
        {
            var rows = await db.Introductions.Where(row => row.ByDid == by).ToDictionaryAsync(row => row.Did);
            foreach (var entry in page.Entries.DistinctBy(entry => entry.Id))
            {
                if (rows.TryGetValue(entry.Id, out var row) && entry.Trusted) row.Epoch = epoch;
                else if (row is not null) db.Introductions.Remove(row);
                else if (entry.Trusted && rows.Count < IntroductionsMax && SignedForm.IsDid(entry.Id))
                    rows[entry.Id] = db.Introductions.Add(new() { ByDid = by, Did = entry.Id, Epoch = epoch }).Entity;
            }
            // The whole directory was read again without them. That says nothing about a node that has expired.
            foreach (var row in rows.Values.Where(row => !page.More && row.Epoch != epoch))
                if (await db.Nodes.FindAsync(row.Did) is not { Seq: not null } node || now < node.ExpiresAt)
                    db.Introductions.Remove(row);
            return db.HasChanges;
        });
        if (isChanged) standings.Touch();
        if (isChanged) await standings.ReviewAsync();
        return isChanged;
    }

    private PeerLostException Malformed()
    {
        metrics.Refused("answer");
        return new PeerLostException("The node's directory is malformed.");
    }
}
