using System.Collections.Frozen;
using System.Net;
using Akka.Actor;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Replication;

namespace Growr.Actors.Swarm;

/// <summary>What the swarm of a node is made of.</summary>
public sealed record SwarmSettings
{
    /// <summary>The name of the meter under which a swarm publishes its figures.</summary>
    public const string MeterName = "Growr.Swarm";

    /// <summary>For cores that a peer opens and we do not follow.</summary>
    internal static readonly ReplicationOptions Serving = new() { Download = false, ComparesLogs = true };

    /// <summary>For cores we follow.</summary>
    internal static readonly ReplicationOptions Following = new() { ComparesLogs = true };

    /// <summary>The key this node proves to its peers.</summary>
    public required KeyPair Identity { get; init; }

    /// <summary>The published cores: only these are served.</summary>
    public required ICoreCatalog Published { get; init; }

    /// <summary>
    /// Names of the extension messages that reach the owner, see <see cref="SwarmEvents.ExtensionReceived"/>. Beside these, questions of
    /// sparse bee readers are always answered, and advice for us always reaches the owner: see <see cref="BeeAdvice"/>.
    /// </summary>
    public IReadOnlySet<string> Extensions { get; init; } = FrozenSet<string>.Empty;

    /// <summary>
    /// Gets every event from the start. <see cref="SwarmCommands.Subscribe"/> can come too late for the first ones of
    /// discovery, which begins by itself.
    /// </summary>
    public IActorRef? Subscriber { get; init; }

    public TimeProvider Time { get; init; } = TimeProvider.System;

    public INonceSource Nonces { get; init; } = new SystemNonces();

    /// <summary>Where to accept connections; null to accept none. Loopback and any free port unless told otherwise.</summary>
    public IPEndPoint? ListenOn { get; init; } = new(IPAddress.Loopback, 0);

    /// <summary>How peers are found in the DHT; null: they are not, only addresses that somebody names are dialled.</summary>
    public DiscoverySettings? Discovery { get; init; }

    /// <summary>Connections, accepted and dialled together; each holds up to some megabytes while it replicates.</summary>
    public int ConnectionsMax { get; init; } = 256;

    /// <summary>Names the host of an address, which gets an eighth of the connections; null for no limit.</summary>
    public Func<IPAddress, string?> HostOf { get; init; } = _ => null;

    /// <summary>Take blocks of followed cores that peers send unasked, see <see cref="SwarmCommands.PushBlocks"/>.</summary>
    public bool AllowPush { get; init; }

    /// <summary>Who makes and takes visits; null outside a network.</summary>
    internal PeerNetwork? Network { get; init; }

    internal ReplicationOptions ForServing => Serving with { Extensions = WithAdvice };

    internal ReplicationOptions ForFollowing => Following with { Extensions = WithAdvice, AllowPush = AllowPush };

    private FrozenSet<string> WithAdvice => Extensions.Append(BeeHints.ExtensionName).ToFrozenSet();
}
