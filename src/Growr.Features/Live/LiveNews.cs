using System.Runtime.CompilerServices;
using Akka.Actor;

namespace Growr.Features.Live;

/// <summary>What subscriptions are made of: keys of what changed, from the node's actors.</summary>
internal sealed class LiveNews : IDisposable
{
    private readonly IActorRef _news;
    private readonly ActorSystem _system;

    public LiveNews(GrowrNode node, LiveSessions sessions) : this(node, node.Actors, node.Feeds, sessions) { }

    internal LiveNews(GrowrNode node, ActorSystem system, IActorRef feeds, LiveSessions sessions)
    {
        (_system, Node, Sessions) = (system, node, sessions);
        _news = system.ActorOf(Props.Create(() => new NewsActor(feeds, sessions)));
    }

    public GrowrNode Node { get; }

    /// <summary>The sessions whose end this hears of.</summary>
    public LiveSessions Sessions { get; }

    /// <summary>Keys of what changed since the listening began; it ends with the enumeration.</summary>
    public async IAsyncEnumerable<string> KeysAsync(Topic topic, [EnumeratorCancellation] CancellationToken stop)
    {
        var keys = new PendingKeys();
        try
        {
            await _news.Ask<NewsActor.Listening>(new NewsActor.Listen(topic, keys), Deadline, stop);
            await foreach (var key in keys.ReadAllAsync(stop)) yield return key;
        }
        finally        // also when the answer came too late, or nobody waits for it any more
        {
            _news.Tell(new NewsActor.Leave(topic, keys));
        }
    }

    public void Dispose() => _system.Stop(_news);

    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(15);
}
