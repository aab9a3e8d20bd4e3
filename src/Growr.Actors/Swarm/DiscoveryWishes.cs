using Akka.Actor;
using Akka.Pattern;
using Growr.Hypercore;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Swarm;

/// <summary>
/// What this node wants of discovery, and the actor that does it. That actor may fail and start anew; then it is told everything again.
/// Belongs to the swarm's actor.
/// </summary>
internal sealed class DiscoveryWishes
{
    /// <summary>Cores that are searched or announced. The other half of what the DHT side takes is for cores being taken back.</summary>
    public const int CoresMax = ProtocolLimits.SwarmTopicsMax / 2;

    /// <summary>Time for the nodes of the DHT to forget us when this node stops.</summary>
    public static readonly TimeSpan LeaveTime = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan SoundTime = TimeSpan.FromMinutes(5);

    private readonly IActorRef _actor;
    private readonly Dictionary<CoreKey, Wish> _cores = [];
    private readonly HashSet<PublicKey> _dialled = [];
    private readonly HashSet<PublicKey> _banned = [];
    private bool _isSuspended;

    private DiscoveryWishes(IActorRef actor) => _actor = actor;

    /// <summary>Announces the topic of a network, however many books are announced. No answer.</summary>
    public sealed record AnnounceTopic(CoreKey Topic) : SwarmCommands.DiscoveryCommand;

    private readonly record struct Wish(bool IsFollowed, bool IsShared, bool IsAnnounced)
    {
        public bool IsServer => IsShared || IsAnnounced;
    }

    /// <summary>Starts the actor as a child of the swarm.</summary>
    public static DiscoveryWishes Start(SwarmSettings settings, SwarmMetrics metrics, IActorContext context)
    {
        // Whatever fails there, sockets or our own code, a new start is all that can help.
        var child = Backoff.OnFailure(
            DiscoveryActor.Props(settings, metrics, context.Self), "node", RedialDelay.First, RedialDelay.Longest, randomFactor: 0.2, maxNrOfRetries: -1);
        var actor = context.ActorOf(BackoffSupervisor.Props(child
            .WithAutoReset(SoundTime)
            .WithReplyWhileStopped(new SwarmReplies.NoDiscovery("Discovery has failed and will start again soon."))
            .WithSupervisorStrategy(new OneForOneStrategy(_ => Directive.Restart))), "discovery");
        CoordinatedShutdown.Get(context.System).AddTask(
            CoordinatedShutdown.PhaseBeforeServiceUnbind, "take-announces-back", () => LeaveAsync(actor));
        return new DiscoveryWishes(actor);
    }

    /// <summary>Searches a core, and announces it if it is shared.</summary>
    /// <returns>False when there are too many.</returns>
    public bool Follow(CoreKey core, bool isShared) =>
        Change(core, wish => wish with { IsFollowed = true, IsShared = wish.IsShared || isShared });

    /// <summary>A core is not followed any more.</summary>
    public void Unfollow(CoreKey core) => Change(core, wish => wish with { IsFollowed = false, IsShared = false });

    /// <summary>A peer broke the protocol.</summary>
    public void Ban(PublicKey peer) => Do(new SwarmCommands.Ban(peer), ActorRefs.NoSender);

    public void Do(SwarmCommands.DiscoveryCommand command, IActorRef? asker)
    {
        switch (command)
        {
            case SwarmCommands.Announce announce: Announce(announce.CoreKey, asker); return;
            case AnnounceTopic network:
                _cores.TryAdd(network.Topic, default);
                Change(network.Topic, wish => wish with { IsAnnounced = true });
                return;
            case SwarmCommands.StopAnnouncing stop: Change(stop.CoreKey, wish => wish with { IsAnnounced = false }); return;
            case SwarmCommands.DialKey dial: _dialled.Add(dial.PeerKey); break;
            case SwarmCommands.HangUpKey hangUp: _dialled.Remove(hangUp.PeerKey); break;
            case SwarmCommands.Ban ban when _banned.Count < ProtocolLimits.SwarmBansMax: _banned.Add(ban.PeerKey); break;
            case SwarmCommands.SuspendDiscovery: _isSuspended = true; break;
            case SwarmCommands.ResumeDiscovery: _isSuspended = false; break;
        }
        _actor.Tell(command, asker);
    }

    /// <summary>The actor has started anew, and knows nothing.</summary>
    public void TellAll()
    {
        if (_isSuspended) _actor.Tell(new SwarmCommands.SuspendDiscovery(), ActorRefs.NoSender);
        foreach (var peer in _banned) _actor.Tell(new SwarmCommands.Ban(peer), ActorRefs.NoSender);
        foreach (var peer in _dialled) _actor.Tell(new SwarmCommands.DialKey(peer), ActorRefs.NoSender);
        foreach (var core in _cores.Keys) Tell(core);
    }

    private void Announce(CoreKey core, IActorRef? asker) => asker?.Tell(Change(core, wish => wish with { IsAnnounced = true })
        ? new SwarmReplies.Announcing(core)
        : new SwarmReplies.AnnounceRefused(core, $"This node already announces or searches for {CoresMax} cores, and "
            + "more are not possible."));

    private bool Change(CoreKey core, Func<Wish, Wish> change)
    {
        var isKnown = _cores.TryGetValue(core, out var before);
        var after = change(before);
        if (after == before) return true;
        if (!isKnown && _cores.Count >= CoresMax) return false;
        if (after == default) _cores.Remove(core);
        else _cores[core] = after;
        Tell(core);
        return true;
    }

    private void Tell(CoreKey core)
    {
        var wish = _cores.GetValueOrDefault(core);
        _actor.Tell(new DiscoveryActor.Want(core, wish.IsServer, wish.IsFollowed), ActorRefs.NoSender);
    }

    private static async Task<Akka.Done> LeaveAsync(IActorRef actor)
    {
        try { await actor.Ask<object>(new DiscoveryActor.Leave(), LeaveTime); }
        catch (AskTimeoutException)
        {
            // Nodes that did not answer forget us when nobody renews the announce.
        }
        return Akka.Done.Instance;
    }
}
