using System.Collections.Concurrent;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Relays;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr;

/// <summary>
/// The replies to the posts that people look at. They are only in memory, so the node stores nothing that strangers
/// write there, and what relays delete disappears.
/// </summary>
internal sealed class ReplyCache(GrowrNode node, AccountsStore store, NostrSettings settings, RelayDialer relays)
    : Worker(node.Actors, "Nostr replies of")
{
    private readonly ConcurrentDictionary<string, (DateTimeOffset At, ILookup<string, NostrReply> ByPost)> _known = [];

    public static string LineOf(TenantId tenant, ProjectKey project) => $"{tenant} {project}";

    /// <summary>What is known now, by the IDs of posts. It never waits for a relay.</summary>
    public ILookup<string, NostrReply> Of(TenantId tenant, ProjectKey project)
    {
        var line = LineOf(tenant, project);
        if (!IsFresh(line)) Wake(line);
        return Known(line);
    }

    public override Task StartedAsync(CancellationToken cancellationToken) =>
        settings.IsOn ? base.StartedAsync(cancellationToken) : Task.CompletedTask;

    public override Task<WorkerActor.Wake[]> FindAsync()
    {
        foreach (var old in _known.Where(one => one.Value.At < node.Now - KeptFor)) _known.TryRemove(old);
        return Task.FromResult<WorkerActor.Wake[]>([]);
    }

    protected override async Task<TimeSpan?> RunAsync(string line, CancellationToken stop)
    {
        if (IsFresh(line) || line.Split(' ') is not [var tenant, var project]) return null;
        var rows = await store.DoAsync(db => db.PostsOf(new(tenant), new(project)).AsNoTracking()
            .Where(row => row.SentAt != null).Take(PostsMax).ToListAsync(stop));
        if (rows.ConvertAll(row => row.Text("id")) is not [_, ..] posts) return null;
        var found = await relays.FindAsync(
            settings.Relays, new NostrFilter(EventKinds.Post) { RefersTo = posts, Limit = RepliesMax }, stop);
        _known[line] = (node.Now, found is null ? Known(line) : ByPost(found, posts));
        return null;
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

    private bool IsFresh(string line) => _known.TryGetValue(line, out var known) && known.At > node.Now - FreshFor;

    private ILookup<string, NostrReply> Known(string line) => _known.GetValueOrDefault(line).ByPost ?? ByPost([], []);

    private const int PostsMax = 20, PerPostMax = 10, RepliesMax = 100;

    /// <summary>A reply from the future would stay the latest for ever.</summary>
    private static readonly TimeSpan AheadMax = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan FreshFor = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan KeptFor = TimeSpan.FromDays(7);
}
