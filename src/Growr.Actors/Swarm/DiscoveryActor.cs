using Akka.Actor;
using Growr.Actors.Network;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Swarm;

/// <summary>
/// Owns the sockets and the node of the DHT, and hands connections to the swarm's actor. It remembers nothing: when something in it fails it
/// is started anew after a while, says so with <see cref="Opened"/>, and is told again what is wanted.
/// </summary>
internal sealed class DiscoveryActor : ReceiveActor
{
    private readonly NetworkLoop _loop;
    private readonly SwarmSettings _settings;
    private readonly SwarmMetrics _metrics;
    private readonly IActorRef _swarm;
    private readonly List<IActorRef> _askers = [];
    private DiscoveryNode? _node;
    private IDisposable? _watch;

    /// <summary>To the swarm: the sockets are open, and nothing is wanted so far.</summary>
    public sealed record Opened;

    /// <summary>To the swarm, which owns the link from then on.</summary>
    public sealed record Linked(IPeerLink Link, ConnectedPeer Peer);

    /// <summary>From the swarm: what is wanted of a core from now on.</summary>
    public sealed record Want(CoreKey CoreKey, bool IsServer, bool IsClient);

    /// <summary>Ends connections and takes back what was announced, before the node stops. Answer: <see cref="Left"/>.</summary>
    public sealed record Leave;

    /// <summary>Nothing is announced any more, as far as nodes of the DHT answered.</summary>
    public sealed record Left;

    /// <summary>Does something once with the node. Answer: this, or <see cref="SwarmReplies.NoDiscovery"/>.</summary>
    public sealed record Use(Action<DiscoveryNode> Work) : SwarmCommands.DiscoveryCommand;

    private sealed record Failed(Exception Cause);

    private sealed record NetworksMayHaveChanged;

    public DiscoveryActor(SwarmSettings settings, SwarmMetrics metrics, IActorRef swarm)
    {
        (_settings, _metrics, _swarm) = (settings, metrics, swarm);
        _loop = settings.Discovery?.Datagrams is { } open
            ? new NetworkLoop(settings.Nonces, settings.Time, open())
            : new NetworkLoop(settings.Nonces, settings.Time);
        Receive<DiscoveryNode>(Open);
        Receive<Failed>(failed => Fail(failed.Cause));
        Receive<SwarmCommands.GetDiscovery>(_ =>
        {
            if (_node is null) _askers.Add(Sender);
            else Answer(_node, Sender);
        });
        Receive<Leave>(_ => End());
        Receive<Use>(use =>
        {
            Sender.Tell(_node is null ? new SwarmReplies.NoDiscovery("Discovery has not started yet.") : use);
            Do(use.Work);
        });
        // Before the sockets are open nothing need be kept: it is all told again then.
        Receive<Want>(want => Do(node => node.Want(want.CoreKey, want.IsServer, want.IsClient)));
        Receive<SwarmCommands.DialKey>(dial => Do(node => node.Dial(dial.PeerKey)));
        Receive<SwarmCommands.HangUpKey>(hangUp => Do(node => node.HangUp(hangUp.PeerKey)));
        Receive<SwarmCommands.Ban>(ban => Do(node => node.Ban(ban.PeerKey)));
        Receive<SwarmCommands.RefreshDiscovery>(_ => Do(node => node.Refresh()));
        Receive<NetworksMayHaveChanged>(_ => Do(node => node.LookAtNetworks()));
        Receive<SwarmCommands.SuspendDiscovery>(_ => Do(node => node.Suspend()));
        Receive<SwarmCommands.ResumeDiscovery>(_ => Do(node => node.Resume()));
    }

    public static Props Props(SwarmSettings settings, SwarmMetrics metrics, IActorRef swarm) =>
        Akka.Actor.Props.Create(() => new DiscoveryActor(settings, metrics, swarm));

    protected override void PreStart()
    {
        _ = _loop.AskAsync(() => new DiscoveryNode(_loop, _settings, _metrics, _swarm)).PipeTo(Self, failure: cause => new Failed(cause));
        _ = _loop.Completion.PipeTo(Self, failure: cause => new Failed(cause));
        var self = Self;
        _watch = _settings.Discovery!.Networks.Watch(() => self.Tell(new NetworksMayHaveChanged()));
    }

    protected override void PostStop()
    {
        _watch?.Dispose();
        _loop.Dispose();
    }

    private void Open(DiscoveryNode node)
    {
        _node = node;
        _swarm.Tell(new Opened());
        foreach (var asker in _askers) Answer(node, asker);
        _askers.Clear();
    }

    private void Fail(Exception cause)
    {
        var message = cause.GetBaseException().Message;
        foreach (var asker in _askers) asker.Tell(new SwarmReplies.NoDiscovery("Discovery cannot start "
            + $"on {_settings.Discovery!.Listen}: {message}"));
        _swarm.Tell(new SwarmEvents.DiscoveryFailed(message));
        throw new IOException($"Discovery failed: {message}", cause);
    }

    private void Answer(DiscoveryNode node, IActorRef asker) => _ = _loop.AskAsync(() => node.Status)
        .PipeTo(asker, failure: cause => new SwarmReplies.NoDiscovery($"Discovery has failed: {cause.GetBaseException().Message}"));

    private void End()
    {
        var asker = Sender;
        if (_node is null) asker.Tell(new Left());
        else Do(node => node.Close(() => asker.Tell(new Left())));
    }

    private void Do(Action<DiscoveryNode> action)
    {
        if (_node is { } node) _loop.Post(() => action(node));
    }
}
