using Growr.Hypercore.Crypto;
using Growr.Hypercore.Datagrams;
using Growr.Hypercore.DhtRpc;
using Growr.Hypercore.HyperDht;

namespace Growr.Hypercore.Tests.HyperDht;

/// <summary>Whole networks with loss, NATs, nodes that die and come, and servers that close. A seed is a world.</summary>
[Slow]
public sealed class DhtWorldTests
{
    private const int StepsPerWorld = 25;

    [Fact]
    public void Whatever_happens_every_attempt_ends_nothing_is_left_behind_and_peers_meet_again()
    {
        var meetings = 0;
        Worlds.Play(Depth.Pick(10, 20, 100), seed => meetings += new World((ulong)seed).Run(),
            until: played => meetings > played, summary: () => $"{meetings} connections");
    }

    private sealed class World
    {
        private readonly DhtNetwork _network;
        private readonly SeededRandom _random;
        private readonly List<DhtHost> _nodes;
        private readonly List<DhtHost> _peers = [];
        private readonly Dictionary<DhtHost, DhtServer> _servers = [];
        private readonly List<(DhtHost Client, DhtConnect Attempt)> _attempts = [];
        private readonly DhtHost _relay;
        private readonly DhtServer _relayServer;

        public World(ulong seed)
        {
            _random = new SeededRandom(seed);
            _network = new DhtNetwork(seed * 1000) { Latency = _random.Between(1, 60) };
            _nodes = _network.AddFullNodes(_random.Between(5, 9));
            for (var i = 0; i < 6; i++) _peers.Add(AddPeer());
            _relay = _network.Add(RpcNodeMode.Persistent);
            _network.Run(TimeSpan.FromSeconds(3));
            _relayServer = _relay.Node.ServeRelay(_relay.Keys, new DhtServerOptions(), _network.Now);
            foreach (var peer in _peers.Take(3)) _servers.Add(peer, peer.Listen());
        }

        public int Run()
        {
            _network.LossPercent = _random.Between(0, 20);
            _network.Jitter = _random.Between(0, 100);
            for (var step = 0; step < StepsPerWorld; step++)
            {
                Step();
                _network.Run(TimeSpan.FromMilliseconds(_random.Between(0, 4000)));
            }
            _network.LossPercent = 0;
            // Punches of random ports wait for each other while relays carry their connections.
            _network.Run(TimeSpan.FromSeconds(300));
            Check();
            return Meet() + _attempts.Count(entry => entry.Client.Of<DhtEvent.Connected>().Any(connected => connected.Connection.Attempt == entry.Attempt));
        }

        private void Step()
        {
            switch (_random.Next(10))
            {
                case < 6:
                    Connect(_random.Pick(_peers), _random.Pick([.. _servers.Keys]));
                    break;
                case 6 when _nodes.Count > 4:
                    var dead = _nodes[_random.Between(1, _nodes.Count - 1)];
                    _nodes.Remove(dead);
                    _network.Remove(dead);
                    break;
                case 7:
                    _nodes.Add(_network.Add(RpcNodeMode.Persistent));
                    break;
                case 8:
                    var closing = _random.Pick([.. _servers.Keys]);
                    _servers[closing].Close(_network.Now);
                    _servers[closing] = closing.Node.Listen(closing.Keys, new DhtServerOptions(), _network.Now);
                    break;
                case 9 when _attempts.Count > 0 && _random.Chance(30):
                    _attempts[^1].Attempt.Cancel();
                    break;
                case 9:
                    var sleeper = _random.Pick(_peers);
                    sleeper.Node.Suspend(_network.Now);
                    _network.Run(TimeSpan.FromMilliseconds(_random.Between(0, 2000)));
                    sleeper.Node.Resume(_network.Now);
                    break;
            }
        }

        private void Connect(DhtHost client, DhtHost server)
        {
            if (client == server) return;
            PublicKey? relay = _random.Chance(30) ? _relay.Keys.PublicKey : null;
            _attempts.Add((client, client.Node.Connect(server.Keys.PublicKey, client.Keys, [], _network.Now, relay)));
        }

        private void Check()
        {
            foreach (var (client, attempt) in _attempts)
            {
                Assert.True(attempt.IsOver);
                var ends = client.Of<DhtEvent.Connected>().Count(connected => connected.Connection.Attempt == attempt)
                    + client.Of<DhtEvent.ConnectFailed>().Count(failed => failed.Attempt == attempt);
                Assert.InRange(ends, 0, 1);
            }
            var talks = _peers.SelectMany(peer => peer.Talks).Where(talk => talk.Connection.Stream.CloseReason is null).ToList();
            foreach (var connection in talks.GroupBy(talk => Convert.ToHexStringLower(talk.Connection.HandshakeHash.Span)))
                Assert.True(connection.Count() == 2, $"one end is left: {connection.First()}; the other: {Other(connection.First())}");
            foreach (var peer in _peers)
            {
                Assert.Equal(peer.Talks.Count(talk => talk.Connection.Stream.CloseReason is null) + peer.Node.Context.Links.Count, peer.Streams.Count);
                Assert.True(peer.Node.Context.Punchers.Count == 0, string.Join(" ", peer.Node.Context.Punchers.Values.Select(puncher => $"{peer} still punches: {puncher}")));
                Assert.Subset(peer.Talks.Select(talk => talk.Connection.OwnedSocket).OfType<SocketId>().ToHashSet(), peer.Opened);
            }
            Assert.InRange(_relay.Streams.Count, 0, _relay.Node.Context.Links.Count + 2 * _relayServer.Relay!.Meetings);
            foreach (var server in _servers.Values)
                Assert.Equal((0, 0), (server.Handshakes.Count, server.Handshakes.HalfOpen));
        }

        private DhtTalk? Other(DhtTalk talk) => _peers.SelectMany(peer => peer.Talks)
            .FirstOrDefault(other => other != talk && other.Connection.HandshakeHash.Span.SequenceEqual(talk.Connection.HandshakeHash.Span));

        private int Meet()
        {
            var met = 0;
            foreach (var server in _servers.Keys)
            {
                foreach (var client in _peers.Where(client => client != server))
                {
                    _network.Talk(client, server, CanMeet(client, server) ? null : _relay.Keys.PublicKey);
                    // Two punches with random ports do not follow each other at once.
                    _network.Run(TimeSpan.FromSeconds(35));
                    met++;
                }
            }
            return met;
        }

        private static bool CanMeet(DhtHost one, DhtHost other) =>
            one.Nat?.Kind != DhtNatKind.Random || other.Nat?.Kind != DhtNatKind.Random;

        private DhtHost AddPeer() => _random.Next(4) switch
        {
            0 => _network.Add(RpcNodeMode.Persistent),
            1 => _network.Add(RpcNodeMode.Ephemeral),
            2 => _network.Add(RpcNodeMode.Adaptive, _network.AddNat(DhtNatKind.Random)),
            _ => _network.Add(RpcNodeMode.Adaptive, _network.AddNat(DhtNatKind.Consistent)),
        };
    }
}
