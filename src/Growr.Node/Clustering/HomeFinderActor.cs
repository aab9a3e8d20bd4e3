using Akka.Actor;
using Akka.Cluster;
using Growr.Actors.Common;

namespace Growr.Node.Clustering;

/// <summary>
/// Watches the home of every slot in use, and asks for the next one as soon as it is gone. Asking is what gives a slot
/// a home, so days end and open steps go on without any client. It runs on members that take requests, and they know
/// each other by it. While nothing moves it does nothing.
/// </summary>
internal sealed class HomeFinderActor : ReceiveActor
{
    public const string Name = "homes";

    private readonly Cluster _cluster = Cluster.Get(Context.System);
    private readonly IActorRef _region;
    private readonly Dictionary<int, IActorRef> _homes = [];
    private readonly HashSet<int> _missing = [];
    private readonly HomeMap _map;
    private int _quickTriesLeft;
    private bool _asksAgain;

    /// <param name="map">Kept up to date.</param>
    /// <param name="region">Reaches the homes.</param>
    /// <param name="regionEnded">Called when this member can reach no entity any more.</param>
    public HomeFinderActor(HomeMap map, IActorRef region, Action regionEnded)
    {
        (_map, _region) = (map, region);
        Receive<Want>(want => Miss(want.Slot));
        Receive<HomeReplies.Place>(Found);
        Receive<Terminated>(ended => ended.ActorRef.Equals(_region), _ => regionEnded());
        Receive<Terminated>(ended =>
        {
            foreach (var member in map.Ready.Where(member => member.Value.Equals(ended.ActorRef)))
                map.Ready.TryRemove(member);
            foreach (var home in _homes.Where(home => home.Value.Equals(ended.ActorRef)))
            {
                // What was asked so far has gone to the home that has ended.
                _missing.Remove(home.Key);
                Miss(home.Key);
            }
        });
        Receive<ActorIdentity>(found =>
        {
            if (found.Subject is { } finder)
                map.Ready[finder.Path.Address] = Context.Watch(finder);
        });
        Receive<ClusterEvent.MemberUp>(_ => AskAll());
        Receive<Again>(_ =>
        {
            _asksAgain = false;
            AskAll();
        });
    }

    /// <summary>The home of a slot is needed, and is not known or not where it was.</summary>
    public sealed record Want(int Slot) : INoSerializationVerificationNeeded;

    protected override void PreStart()
    {
        _map.Ready[_cluster.SelfAddress] = Self;
        Context.Watch(_region);
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.MemberUp));
    }

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    private void Miss(int slot)
    {
        _map.Slots[slot].Door = null;
        if (!_missing.Add(slot))
            return;
        _quickTriesLeft = QuickTriesMax;
        Ask(slot);
    }

    private void Found(HomeReplies.Place place)
    {
        var slot = SlotHomeActor.SlotOf(EntityId.Parse(Uri.UnescapeDataString(Sender.Path.Name)));
        var hasMoved = _homes.TryGetValue(slot, out var former) && !former.Equals(Sender);
        _homes[slot] = Context.Watch(Sender);
        _missing.Remove(slot);
        _map.Slots[slot].Door = new Uri(place.Door);
        _map.Slots[slot].Found.Raise();
        if (hasMoved)
            _map.Slots[slot].Moved.Raise();
    }

    private void AskAll()
    {
        foreach (var slot in _missing)
            Ask(slot);
        foreach (var member in _cluster.State.Members.Where(member => !_map.Ready.ContainsKey(member.Address)))
        {
            Context.ActorSelection($"{member.Address}/user/{Name}").Tell(new Identify(Name));
            AskAgainSoon();
        }
    }

    private void Ask(int slot)
    {
        // The region of a member that ends would wait until it has passed the question on.
        if (CoordinatedShutdown.Get(Context.System).ShutdownReason is not null)
            return;
        _region.Tell(new HomeQueries.Find(EntityExtractor.HomeOf(slot)));
        AskAgainSoon();
    }

    // What is on its way to a member that dies is lost without a word.
    private void AskAgainSoon()
    {
        if (_asksAgain)
            return;
        _asksAgain = true;
        _quickTriesLeft = Math.Max(0, _quickTriesLeft - 1);
        // Finer than the actors' timers.
        _ = Task.Delay(_quickTriesLeft > 0 ? BetweenQuickTries : BetweenTries)
            .PipeTo(Self, success: () => new Again());
    }

    private sealed record Again : INoSerializationVerificationNeeded;

    // For about a second, in which a member that was killed is replaced.
    private const int QuickTriesMax = 40;
    private static readonly TimeSpan BetweenQuickTries = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan BetweenTries = TimeSpan.FromMilliseconds(200);
}
