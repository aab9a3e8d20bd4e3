using System.Collections.Concurrent;
using Growr.Features.Core.Store;
using Growr.Features.Relays;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr;

/// <summary>
/// The replies to the posts that people look at. They are only in memory, so the node stores nothing that strangers
/// write there, and what relays delete disappears.
/// </summary>
internal sealed class ReplyCache(GrowrNode node, AccountsStore store, NostrSettings settings, RelayDialer relays)
    : Job<FeedKey>("nostr-replies")
{
    private readonly ConcurrentDictionary<FeedKey, (DateTimeOffset At, ILookup<string, NostrReply> ByPost)> _known = [];

    public override bool IsOn => settings.IsOn;

    /// <summary>What is known now, by the IDs of posts. It never waits for a relay.</summary>
    public ILookup<string, NostrReply> Of(TenantId tenant, ProjectKey project)
    {
        var key = new FeedKey(tenant, project);
        if (!IsFresh(key)) Wake(key);
        return Known(key);
    }

    public override Task<IEnumerable<FeedKey>> FindAsync()
    {
        foreach (var old in _known.Where(one => one.Value.At < node.Now - KeptFor)) _known.TryRemove(old);
        return Found([]);
    }

    public override async Task<Next> RunAsync(FeedKey key, CancellationToken stop)
    {
        if (IsFresh(key)) return Next.Done;
        var rows = await store.DoAsync(db => db.PostsOf(key.Organization, key.Project).AsNoTracking()
            .Where(row => row.SentAt != null).Take(PostsMax).ToListAsync(stop));
        if (rows.ConvertAll(row => row.Text("id")) is not [_, ..] posts) return Next.Done;
        var found = await relays.FindAsync(
            settings.Relays, new NostrFilter(EventKinds.Post) { RefersTo = posts, Limit = RepliesMax }, stop);
        _known[key] = (node.Now, found is null ? Known(key) : ByPost(found, posts));
        return Next.Done;
    }

    private ILookup<string, NostrReply> ByPost(List<NostrEvent> newestFirst, List<string> posts) => (
        from reply in newestFirst
        let at = DateTimeOffset.FromUnixTimeSeconds(reply.CreatedAt)
        where at < node.Now + AheadMax
        group (reply, at) by reply.Values("e").First(posts.Contains) into thread
        from one in thread.Take(PerPostMax).Reverse()
        select (thread.Key, Reply: new NostrReply(
            Nip19.Npub(one.reply.Author), StrangerText.Shown(one.reply.Content), one.at)))
        .ToLookup(one => one.Key, one => one.Reply);

    private bool IsFresh(FeedKey key) => _known.TryGetValue(key, out var known) && known.At > node.Now - FreshFor;

    private ILookup<string, NostrReply> Known(FeedKey key) => _known.GetValueOrDefault(key).ByPost ?? ByPost([], []);

    private const int PostsMax = 20, PerPostMax = 10, RepliesMax = 100;

    /// <summary>A reply from the future would stay the latest for ever.</summary>
    private static readonly TimeSpan AheadMax = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan FreshFor = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan KeptFor = TimeSpan.FromDays(7);
}

/// <summary>Every cluster member has a cache of its own, so this key has no home.</summary>
internal sealed record FeedKey(TenantId Organization, ProjectKey Project);
