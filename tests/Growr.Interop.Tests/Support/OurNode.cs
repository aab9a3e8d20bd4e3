using System.Net;
using Akka.Actor;
using Growr.Actors.Feeds;
using Growr.Actors.Swarm;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Interop.Tests.Support;

/// <summary>Feeds and swarm of a node on loopback, over a folder of their own; it keeps what it stored over a restart.</summary>
public sealed class OurNode : IAsyncDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("growr-our-node-");
    private readonly KeyPair _identity;
    private readonly DiscoverySettings? _discovery;
    private readonly List<object> _heard = [];
    private Parts _parts;

    /// <summary>Starts a node.</summary>
    /// <param name="primaryKey">The secret its cores derive from, if it is not to be a random one.</param>
    /// <param name="discovery">How it finds peers by itself; null: it does not.</param>
    /// <param name="seed">32 bytes of which the key is made that it proves to peers.</param>
    public OurNode(byte[]? primaryKey = null, DiscoverySettings? discovery = null, byte[]? seed = null)
    {
        (_discovery, _identity) = (discovery, KeyPair.FromSeed(seed ?? [.. Enumerable.Repeat((byte)7, KeyPair.SeedBytes)]));
        if (primaryKey is not null) WriteKey(Path.Combine(_directory.FullName, KeyStore.FileName), primaryKey);
        _parts = new Parts(_directory.FullName, _identity, _discovery);
    }

    /// <summary>A core of our own, by name; peers may find it.</summary>
    public async Task<OurCore> CreateAsync(string name)
    {
        var opened = await AskAsync<FeedReplies.Opened>(_parts.Feeds, new FeedCommands.OpenOwn(name, IsShared: true));
        return new OurCore(this, opened.Core);
    }

    /// <summary>A core that is written by <see cref="Commit"/> alone; peers may find it.</summary>
    public async Task<OurCore> OpenAsync(CoreKey key)
    {
        var opened = await AskAsync<FeedReplies.Opened>(_parts.Feeds, new FeedCommands.OpenReplica(key, IsShared: true));
        return new OurCore(this, opened.Core);
    }

    /// <summary>Stores something in a core behind its feed's back, while nobody is connected.</summary>
    public void Commit(CoreKey key, Func<ICoreReader, CoreCommit> plan) => _parts.Commit(key, plan);

    /// <summary>Downloads a core of somebody, by key in hex; a sparse copy only learns its length.</summary>
    public async Task<OurCore> FollowAsync(string key, bool isSparse = false, bool isShared = true)
    {
        Assert.True(CoreKey.TryParse(key, out var coreKey));
        var following = await AskAsync<SwarmReplies.Following>(_parts.Swarm, new SwarmCommands.Follow(coreKey, isShared, isSparse));
        return new OurCore(this, following.Core);
    }

    /// <summary>Why a core cannot be downloaded any more.</summary>
    public async Task<string> FollowRefusedAsync(string key)
    {
        Assert.True(CoreKey.TryParse(key, out var coreKey));
        return (await AskAsync<SwarmReplies.FollowRefused>(_parts.Swarm, new SwarmCommands.Follow(coreKey, IsShared: true))).Message;
    }

    /// <summary>The loopback port peers connect to.</summary>
    public async Task<int> PortAsync() =>
        (await AskAsync<SwarmReplies.Listening>(_parts.Swarm, new SwarmCommands.GetEndpoint())).Endpoint.Port;

    /// <summary>Connects to a loopback port as the initiator.</summary>
    public void Dial(int port) => _parts.Swarm.Tell(new SwarmCommands.Dial(new IPEndPoint(IPAddress.Loopback, port)));

    /// <summary>Lets a core of ours be found in the DHT, and waits until it is.</summary>
    public async Task AnnounceAsync(string key)
    {
        Assert.True(CoreKey.TryParse(key, out var coreKey));
        await AskAsync<SwarmReplies.Announcing>(_parts.Swarm, new SwarmCommands.Announce(coreKey));
        await HearAsync<SwarmEvents.Announced>(news => news.CoreKey == coreKey);
    }

    /// <summary>Tells the swarm something that is not answered.</summary>
    public void Tell(object command) => _parts.Swarm.Tell(command);

    /// <summary>Sends an extension message about a core to every peer.</summary>
    public void Send(ICoreReader core, string name, byte[] body) => _parts.Swarm.Tell(new SwarmCommands.SendExtension(core.Key, name, body));

    /// <summary>Waits for news that fit, and were not waited for before.</summary>
    public async Task<T> HearAsync<T>(Func<T, bool> fits) where T : class
    {
        while (true)
        {
            if (_heard.OfType<T>().FirstOrDefault(fits) is { } news)
            {
                _heard.Remove(news);
                return news;
            }
            _heard.Add(await _parts.Events.ReceiveAsync(AnswerTime));
        }
    }

    /// <summary>Waits until a core holds every block up to a length.</summary>
    public Task GrownAsync(ICoreReader core, ulong length, ulong fork = 0) => HearAsync(
        () => core.Head.Fork >= fork && core.Head.LengthBlocks >= length && core.ContiguousLengthBlocks >= length,
        () => $"{length} blocks of core {core.Key}; it has length {core.Head.LengthBlocks} and holds {core.ContiguousLengthBlocks}");

    /// <summary>Cuts a core of ours to a length, on a new fork.</summary>
    public void Truncate(ICoreReader core, ulong length) => _parts.Truncate(core.Key, length);

    /// <summary>Waits for something that comes with news of the swarm.</summary>
    public async Task HearAsync(Func<bool> isSo, Func<string> expected)
    {
        var heard = new List<object>();
        while (!isSo())
        {
            try { heard.Add(await _parts.Events.ReceiveAsync(AnswerTime)); }
            catch (TimeoutException)
            {
                throw new TimeoutException($"Expected {expected()}. Heard: {string.Join("; ", heard)}");
            }
        }
    }

    /// <summary>Ends the node and starts it again over the same folder. Its cores have to be opened again.</summary>
    public async Task RestartAsync()
    {
        await _parts.DisposeAsync();
        _parts = new Parts(_directory.FullName, _identity, _discovery);
    }

    public async ValueTask DisposeAsync()
    {
        await _parts.DisposeAsync();
        _identity.Dispose();
        _directory.Delete(recursive: true);
    }

    internal Task<TAnswer> AskSwarmAsync<TAnswer>(object command) => AskAsync<TAnswer>(_parts.Swarm, command);

    internal Task<TAnswer> AskFeedsAsync<TAnswer>(object command) => AskAsync<TAnswer>(_parts.Feeds, command);

    private static async Task<TAnswer> AskAsync<TAnswer>(IActorRef actor, object command)
    {
        var answer = await actor.Ask<object>(command, AnswerTime);
        return Assert.IsType<TAnswer>(answer);
    }

    private static void WriteKey(string path, byte[] primaryKey)
    {
        File.WriteAllBytes(path, primaryKey);
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
    }

    private static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(90);

    /// <summary>What runs between two restarts.</summary>
    private sealed class Parts : IAsyncDisposable
    {
        private readonly RocksCoreStorage _storage;
        private readonly KeyStore _keys;
        private readonly ActorSystem _system;

        public Parts(string folder, KeyPair identity, DiscoverySettings? discovery)
        {
            _storage = RocksCoreStorage.Open(folder);
            _keys = KeyStore.Open(folder, mayCreate: _storage.Keys.Count == 0);
            _system = ActorSystem.Create("interop", FeedDispatcher.Hocon);
            var shared = new SharedCores();
            var quarantine = new FeedQuarantine(Path.Combine(folder, "quarantine"));
            // Cores are cut here behind the backs of their feeds: a check at that moment would take it for damage.
            var noPatrol = new FeedPatrol { BlocksPerSecondMax = 0 };
            Feeds = _system.ActorOf(FeedCatalogActor.Props(_storage, _keys, shared, quarantine, noPatrol), "feeds");
            var settings = new SwarmSettings { Identity = identity, Published = shared, Discovery = discovery, Extensions = new HashSet<string> { "chat" } };
            Events = Inbox.Create(_system);
            Swarm = _system.ActorOf(SwarmActor.Props(settings with { Subscriber = Events.Receiver }, Feeds), "swarm");
        }

        public IActorRef Feeds { get; }

        public IActorRef Swarm { get; }

        public Inbox Events { get; }

        public void Truncate(CoreKey key, ulong length)
        {
            Assert.True(_keys.TryGetWriter(key, out var writer));
            Commit(key, core => Feed.PlanTruncate(core, writer.Manifest, writer.KeyPair, length));
        }

        public void Commit(CoreKey key, Func<ICoreReader, CoreCommit> plan)
        {
            var store = _storage.Open(key);
            Assert.Equal(CommitOutcome.Committed, store.Commit(plan(store)));
        }

        public async ValueTask DisposeAsync()
        {
            await _system.Terminate();
            _keys.Dispose();
            _storage.Dispose();
        }
    }
}
