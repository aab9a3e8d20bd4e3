using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Gossip;

/// <summary>Stores the manifests that <see cref="GossipIntake"/> takes. Its allowances end with the process.</summary>
internal sealed class ManifestIntake(
    OwnNetwork network, AccountsStore store, KnownNodes nodes, NodeStandings standings, NetworkMetrics metrics,
    TimeProvider clock)
{
    private readonly GossipIntake _rules = new();

    /// <summary>Reads the manifest of a greeting, and says what is wrong with it.</summary>
    /// <param name="text">A stranger's.</param>
    /// <param name="known">If it has this very text, the signature need not be checked again.</param>
    /// <exception cref="RefusedError">VALIDATION.</exception>
    public NodeManifest Read(string text, KnownNode? known = null)
    {
        var manifest = known?.Row.Manifest == text ? known.Manifest : null;
        if (manifest is null && !NodeManifest.TryRead(text, out manifest))
            throw Counted(RefusedError.Invalid("manifest", "This is not a manifest that its node has signed."));
        if (manifest.Network != network.Settings.Name)
            throw Counted(RefusedError.Invalid("manifest", "The two nodes are in different networks."));
        return manifest.IsInForce(clock.GetUtcNow()) ? manifest : throw Counted(
            RefusedError.Invalid("manifest", "This manifest is not in force. Check the clocks of both nodes."));
    }

    /// <summary>Stores one verified manifest, if it is newer and within the limits.</summary>
    /// <returns>The node with the newest manifest that we have seen. One that was not stored has no number.</returns>
    public async Task<KnownNode> OfferAsync(NodeManifest manifest, GossipSource source)
    {
        var known = await nodes.FindAsync(manifest.Did);
        if (!(known?.Row.Seq >= manifest.Seq) && await ChooseAsync([new(manifest.Did, manifest.Seq)], source) is [_])
        {
            await StoreAsync([manifest]);
            await standings.ReviewAsync();
            known = await nodes.FindAsync(manifest.Did);
        }
        if (known?.Row.Seq >= manifest.Seq) return known;
        var passing = known?.Row ?? new NodeRow { Did = manifest.Did, Trust = await nodes.TrustAsync(manifest.Did) };
        passing.Store(manifest, clock.GetUtcNow());
        passing.Number = 0;
        return new KnownNode(passing);
    }

    /// <summary>The DIDs of those entries whose manifests we take.</summary>
    public async Task<List<string>> ChooseAsync(IReadOnlyList<DirectoryEntry> entries, GossipSource source)
    {
        if (entries.Count == 0) return [];
        var (ids, now, chosen) = (entries.Select(entry => entry.Id).ToList(), clock.GetUtcNow(), new List<string>());
        var (rows, strangers) = await store.DoAsync(async db => (
            await db.Nodes.AsNoTracking().Where(row => ids.Contains(row.Did)).ToDictionaryAsync(row => row.Did),
            await CountStrangersAsync(db, now)));
        lock (_rules)
        {
            foreach (var entry in entries.DistinctBy(entry => entry.Id).Where(entry => entry.Id != network.Did))
            {
                var held = rows.GetValueOrDefault(entry.Id)?.Held(network.Settings) ?? default;
                var intake = _rules.Offer(entry.Seq, held, source, strangers, now);
                if (intake == Intake.OverLimit) metrics.Skipped(1);
                if (intake != Intake.Take) continue;
                chosen.Add(entry.Id);
                if (!rows.ContainsKey(entry.Id)) strangers++;
            }
        }
        return chosen;
    }

    /// <summary>Stores verified manifests that were chosen, and lists them at the end of our directory.</summary>
    public async Task StoreAsync(IReadOnlyList<NodeManifest> manifests)
    {
        if (manifests.Count == 0) return;
        var (ids, now) = (manifests.Select(one => one.Did).ToList(), clock.GetUtcNow());
        var isChanged = await store.DoAsync(async db =>
        {
            var head = await db.Directory.SingleAsync();
            var rows = await db.Nodes.Where(row => ids.Contains(row.Did)).ToDictionaryAsync(row => row.Did);
            // Other visits may have taken the last places meanwhile.
            var room = GossipIntake.StrangersMax - await CountStrangersAsync(db, now);
            foreach (var manifest in manifests)
            {
                if (!rows.TryGetValue(manifest.Did, out var row) && room-- > 0)
                    row = rows[manifest.Did] = db.Nodes.Add(new NodeRow { Did = manifest.Did }).Entity;
                if (row is null || row.Seq >= manifest.Seq) continue;
                row.Store(manifest, now);
                row.Number = ++head.LastNumber;
            }
            return db.HasChanges;
        });
        if (isChanged) standings.Touch();
    }

    /// <inheritdoc cref="GossipIntake.EntriesLeft"/>
    public int EntriesLeft(string did)
    {
        lock (_rules) return _rules.EntriesLeft(did, clock.GetUtcNow());
    }

    public void CountEntries(string did, int count)
    {
        lock (_rules) _rules.CountEntries(did, count);
    }

    private RefusedError Counted(RefusedError refusal)
    {
        metrics.Refused("manifest");
        return refusal;
    }

    // Vanished lenders are remembered, and must not hold places for ever.
    private static Task<int> CountStrangersAsync(AccountsDb db, DateTimeOffset now) =>
        db.Nodes.CountAsync(row => row.Trust == NodeTrust.Unknown && row.ExpiresAt > now);
}
