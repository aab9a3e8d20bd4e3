using Akka.Actor;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Sessions;
using Growr.Node.Clustering;

namespace Growr.Features.Live;

/// <summary>
/// Hears what happens on this node and tells those who listen which keys to look at; the content they fetch themselves, with the rights they
/// have. A restart would lose who listens, so whatever fails here fails the listeners' next look instead.
/// </summary>
internal sealed class NewsActor : ReceiveActor
{
    private readonly Dictionary<Topic, HashSet<PendingKeys>> _listeners = [];

    public NewsActor(IActorRef feeds, LiveSessions sessions)
    {
        Receive<Listen>(listen =>
        {
            if (!_listeners.TryGetValue(listen.Topic, out var there)) _listeners[listen.Topic] = there = [];
            if (there.Count == 0 && listen.Topic is Topic.Book book) feeds.Tell(new FeedCommands.Subscribe(book.Core));
            there.Add(listen.Keys);
            if (KeyOf(listen.Topic) is { } first) listen.Keys.Add(first);
            Sender.Tell(Listening.Instance);
        });
        Receive<Leave>(leave =>
        {
            if (!_listeners.TryGetValue(leave.Topic, out var there) || !there.Remove(leave.Keys) || there.Count > 0) return;
            _listeners.Remove(leave.Topic);
            if (leave.Topic is Topic.Book book) feeds.Tell(new FeedCommands.Unsubscribe(book.Core));
        });
        Receive<EntitiesGrew>(grew =>
        {
            foreach (var entity in grew.Entities)
            {
                Tell(new Topic.One(entity), entity.Key);
                Tell(new Topic.All(entity.Tenant, entity.Kind), entity.Key);
            }
        });
        // People outside an organization follow its projects one by one, on any member.
        Receive<MemberNews>(news =>
        {
            foreach (var entity in news.Entities) Tell(new Topic.One(entity), entity.Key);
        });
        Receive<FeedEvents.FeedGrew>(grew => Tell(new Topic.Book(grew.CoreKey), grew.CoreKey.ToId()));
        Receive<SessionEnded>(ended => sessions.End(ended.Session));
        ReceiveAny(_ => { });       // what else feeds tell their subscribers
    }

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe(Self, typeof(EntitiesGrew));
        Context.System.EventStream.Subscribe(Self, typeof(SessionEnded));
        Context.System.EventStream.Subscribe(Self, typeof(MemberNews));
    }

    protected override void PostStop() => Context.System.EventStream.Unsubscribe(Self);

    private void Tell(Topic topic, string key)
    {
        if (!_listeners.TryGetValue(topic, out var there)) return;
        foreach (var keys in there) keys.Add(key);
    }

    private static string? KeyOf(Topic topic) => topic switch
    {
        Topic.One one => one.Entity.Key,
        Topic.Book book => book.Core.ToId(),
        _ => null,
    };

    internal sealed record Listen(Topic Topic, PendingKeys Keys) : INoSerializationVerificationNeeded;

    internal sealed record Leave(Topic Topic, PendingKeys Keys) : INoSerializationVerificationNeeded;

    internal sealed record Listening : INoSerializationVerificationNeeded
    {
        public static readonly Listening Instance = new();
    }
}
