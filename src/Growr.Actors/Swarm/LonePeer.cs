using System.Net;
using Akka.Actor;
using Akka.Event;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Swarm;

/// <summary>A peer of the network without a node around it.</summary>
public sealed class LonePeer : IAsyncDisposable
{
    private const string Quiet = "\nakka { loglevel = WARNING, stdout-loglevel = OFF, loggers = [] }";

    private readonly ActorSystem _system = ActorSystem.Create("growr-peer", FeedDispatcher.Hocon + Quiet);
    private readonly DirectoryInfo _scratch = Directory.CreateTempSubdirectory("growr-peer-");
    private readonly KeyStore _keys = KeyStore.Ephemeral();
    private readonly SharedCores _shared = new();

    private LonePeer(IPEndPoint? listen, KeyPair? identity, DiscoverySettings? discovery, string? copies)
    {
        Copies = new BookCopies(copies ?? _scratch.FullName, message => _system.Log.Warning("{Message}", message));
        Peers = new PeerNetwork(_system, new SwarmSettings
        {
            Identity = identity ?? _keys.Writer("identity").KeyPair,
            Published = _shared,
            ListenOn = listen,
            Discovery = discovery,
        }, ActorRefs.Nobody, Copies);
    }

    public PeerNetwork Peers { get; }

    public BookCopies Copies { get; }

    /// <summary>Where it listens; null if it only dials.</summary>
    public IPEndPoint? Endpoint { get; private set; }

    /// <param name="listen">Where to accept connections; by default nowhere.</param>
    /// <param name="identity">The key that it proves, which stays the caller's; by default a new one.</param>
    /// <param name="discovery">How it takes part in the DHT; by default not at all.</param>
    /// <param name="copies">The folder of its copies; by default one that is deleted at its end.</param>
    /// <exception cref="IOException">An address cannot be listened on.</exception>
    public static async Task<LonePeer> StartAsync(
        IPEndPoint? listen = null, KeyPair? identity = null, DiscoverySettings? discovery = null,
        string? copies = null)
    {
        var peer = new LonePeer(listen, identity, discovery, copies);
        var tcp = listen is null ? null : await peer.Peers.Swarm.Ask<object>(new SwarmCommands.GetEndpoint());
        var dht = discovery is null ? null : await peer.Peers.Swarm.Ask<object>(new SwarmCommands.GetDiscovery());
        peer.Endpoint = (tcp as SwarmReplies.Listening)?.Endpoint;
        var fault = (tcp as SwarmReplies.NotListening)?.Message ?? (dht as SwarmReplies.NoDiscovery)?.Message;
        if (fault is null) return peer;
        await peer.DisposeAsync();
        throw new IOException(fault);
    }

    /// <summary>Lets every peer open a core, in place of any other of its key. Call it again when it grew.</summary>
    public void Share(ICoreReader core)
    {
        _shared.Share(SharedCores.ForPeers(core));
        Peers.Swarm.Tell(new PeerConnectionActor.CoreFed(core.Key));
    }

    public async ValueTask DisposeAsync()
    {
        await _system.Terminate();
        _system.Dispose();
        Copies.Dispose();
        _keys.Dispose();
        _scratch.Delete(recursive: true);
    }
}
