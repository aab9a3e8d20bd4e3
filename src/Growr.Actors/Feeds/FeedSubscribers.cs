using Akka.Actor;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Feeds;

/// <summary>The cores that each subscriber follows. The catalog watches them, because a sleeping feed cannot.</summary>
internal sealed class FeedSubscribers(IActorContext catalog)
{
    private readonly Dictionary<IActorRef, HashSet<CoreKey>> _followed = [];

    public void Add(IActorRef subscriber, CoreKey core)
    {
        if (_followed.TryAdd(subscriber, [])) catalog.Watch(subscriber);
        _followed[subscriber].Add(core);
    }

    public void Remove(IActorRef subscriber, CoreKey core)
    {
        if (!_followed.TryGetValue(subscriber, out var cores) || !cores.Remove(core) || cores.Count > 0) return;
        _followed.Remove(subscriber);
        catalog.Unwatch(subscriber);
    }

    /// <summary>Forgets a subscriber that has ended.</summary>
    /// <returns>The cores that it followed.</returns>
    public HashSet<CoreKey> End(IActorRef subscriber) => _followed.Remove(subscriber, out var cores) ? cores : [];
}
