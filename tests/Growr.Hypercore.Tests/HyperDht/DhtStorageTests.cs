using Growr.Hypercore.Crypto;
using Growr.Hypercore.Datagrams;
using Growr.Hypercore.DhtRpc;
using Growr.Hypercore.HyperDht;

namespace Growr.Hypercore.Tests.HyperDht;

public sealed class DhtStorageTests
{
    private static readonly Bytes32 Topic = new(Enumerable.Repeat((byte)0x42, Bytes32.Size).ToArray());
    private readonly DhtNetwork _network = new(2);

    [Fact]
    public void An_announced_topic_is_found_with_its_relays_until_it_is_taken_back()
    {
        _network.AddFullNodes(6);
        var (one, other) = (_network.Add(RpcNodeMode.Ephemeral), _network.Add(RpcNodeMode.Ephemeral));
        var relays = one.Listen().RelayAddresses;
        Finish(one, one.Node.Announce(Topic, one.Keys, relays, clears: false, bump: 1_700_000_000_000, [], _network.Now));
        var found = Lookup(other);
        Assert.NotEmpty(found);
        Assert.All(found, entry =>
        {
            Assert.Equal(one.Keys.PublicKey, entry.Peer.PublicKey);
            Assert.Equal(relays, entry.Peer.RelayAddresses);
            Assert.Equal(1_700_000_000_000ul, entry.Bump);
        });

        Finish(one, one.Node.Unannounce(Topic, one.Keys, [], _network.Now));
        Assert.Empty(Lookup(other));
    }

    [Fact]
    public void Announcing_with_clear_replaces_what_was_announced_before()
    {
        _network.AddFullNodes(6);
        var one = _network.Add(RpcNodeMode.Ephemeral);
        Finish(one, one.Node.Announce(Topic, one.Keys, [new UdpAddress(1, 1)], clears: false, bump: 0, [], _network.Now));
        Finish(one, one.Node.Announce(Topic, one.Keys, [new UdpAddress(2, 2)], clears: true, bump: 0, [], _network.Now));
        Assert.All(Lookup(one), entry => Assert.Equal([new UdpAddress(2, 2)], entry.Peer.RelayAddresses));
    }

    [Fact]
    public void A_server_is_found_by_its_key_at_three_nodes()
    {
        _network.AddFullNodes(8);
        var (server, client) = (_network.Add(RpcNodeMode.Ephemeral), _network.Add(RpcNodeMode.Ephemeral));
        var listening = server.Listen();
        Finish(client, client.Node.FindPeer(server.Keys.PublicKey, [], _network.Now));
        var from = client.Of<DhtEvent.PeerFound>().Select(found => found.From).ToHashSet();
        Assert.Equal(listening.RelayAddresses.ToHashSet(), from);
    }

    [Fact]
    public void Mutable_and_immutable_values_are_found_by_others()
    {
        _network.AddFullNodes(5);
        var (one, other) = (_network.Add(RpcNodeMode.Ephemeral), _network.Add(RpcNodeMode.Ephemeral));
        Finish(one, one.Node.PutMutable(one.Keys, 3, "mutable"u8.ToArray(), [], _network.Now));
        Finish(one, one.Node.PutImmutable("immutable"u8.ToArray(), [], _network.Now));

        Finish(other, other.Node.GetMutable(one.Keys.PublicKey, 3, [], _network.Now));
        Assert.NotEmpty(other.Of<DhtEvent.MutableFound>());
        Assert.All(other.Of<DhtEvent.MutableFound>(), found => Assert.Equal("mutable"u8, found.Record.Value.Span));
        var hash = new Bytes32(Blake2b.Hash256("immutable"u8).Span);
        Finish(other, other.Node.GetImmutable(hash, [], _network.Now));
        Assert.NotEmpty(other.Of<DhtEvent.ImmutableFound>());
        Assert.All(other.Of<DhtEvent.ImmutableFound>(), found => Assert.Equal("immutable"u8, found.Value.Span));

        Finish(other, other.Node.GetMutable(one.Keys.PublicKey, 4, [], _network.Now));
        Assert.All(other.Of<DhtEvent.MutableFound>(), found => Assert.Equal(3ul, found.Record.Sequence));
    }

    [Fact]
    public void A_put_with_an_older_sequence_is_taken_by_nobody()
    {
        _network.AddFullNodes(4);
        var one = _network.Add(RpcNodeMode.Ephemeral);
        Assert.True(Finish(one, one.Node.PutMutable(one.Keys, 3, "new"u8.ToArray(), [], _network.Now)));
        Assert.False(Finish(one, one.Node.PutMutable(one.Keys, 2, "old"u8.ToArray(), [], _network.Now)));
    }

    [Fact]
    public void An_announce_without_token_with_a_stale_one_or_forged_is_not_stored()
    {
        var nodes = _network.AddFullNodes(3);
        var asker = _network.Add(RpcNodeMode.Ephemeral);
        var node = nodes[1];
        var token = Ask(asker, node, DhtCommand.Lookup, null, []).Token!.Value;
        var (mine, forged) = (Signed(asker.Keys, node, token), Signed(asker.Keys, nodes[2], token));

        Assert.True(Ask(asker, node, DhtCommand.Announce, null, mine).IsTimeout);
        Assert.True(Ask(asker, node, DhtCommand.Announce, token, forged).IsTimeout);
        Assert.Equal(RpcError.InvalidToken, Ask(asker, node, DhtCommand.Announce, new Bytes32(new byte[32]), mine).Error);
        _network.Run(TimeSpan.FromSeconds(16));
        var stale = Ask(asker, node, DhtCommand.Announce, token, mine);
        Assert.Equal(RpcError.InvalidToken, stale.Error);
        Assert.Empty(Lookup(asker));
        Assert.False(Ask(asker, node, DhtCommand.Announce, stale.Token, Signed(asker.Keys, node, stale.Token!.Value)).IsTimeout);
        Assert.NotEmpty(Lookup(asker));
    }

    [Fact, Slow]
    public void A_host_that_announces_without_end_is_heard_no_more_and_others_are()
    {
        var node = _network.AddFullNodes(3)[1];
        var (greedy, other) = (_network.Add(RpcNodeMode.Ephemeral), _network.Add(RpcNodeMode.Ephemeral));
        var token = Ask(greedy, node, DhtCommand.Lookup, null, []).Token!.Value;
        var forged = new System.Buffers.ArrayBufferWriter<byte>();
        new RpcRequestMessage
        {
            To = node.Address, Command = (ulong)DhtCommand.Announce, Target = Topic, Token = token, HasValue = true, Value = Signed(greedy.Keys, node, default),
        }.Write(forged);
        for (var i = 0; i < ProtocolLimits.DhtRecordsMax / 8; i++) node.Node.Receive(new SocketId(1), greedy.Address, forged.WrittenSpan, _network.Now);
        Assert.True(Ask(greedy, node, DhtCommand.Announce, token, Signed(greedy.Keys, node, token)).IsTimeout);
        token = Ask(other, node, DhtCommand.Lookup, null, []).Token!.Value;
        Assert.False(Ask(other, node, DhtCommand.Announce, token, Signed(other.Keys, node, token)).IsTimeout);
    }

    [Fact]
    public void A_guest_keeps_nothing_for_others_and_says_so()
    {
        _network.AddFullNodes(3);
        var (asker, guest) = (_network.Add(RpcNodeMode.Ephemeral), _network.Add(RpcNodeMode.Ephemeral));
        Assert.Equal(RpcError.UnknownCommand, Ask(asker, guest, DhtCommand.Lookup, null, []).Error);
    }

    [Fact]
    public void A_value_too_long_to_be_given_out_is_not_taken()
    {
        var nodes = _network.AddFullNodes(2);
        var asker = _network.Add(RpcNodeMode.Ephemeral);
        var token = Ask(asker, nodes[1], DhtCommand.ImmutableGet, null, []).Token!.Value;
        var value = new byte[ProtocolLimits.DhtValueStoredBytesMax + 1];
        Assert.True(Ask(asker, nodes[1], DhtCommand.ImmutablePut, token, value, new Bytes32(Blake2b.Hash256(value).Span)).IsTimeout);
        Assert.Throws<ArgumentOutOfRangeException>(() => asker.Node.PutImmutable(value, [], _network.Now));
    }

    private static byte[] Signed(KeyPair keys, DhtHost node, Bytes32 token) => DhtSignatures.SignAnnounce(
        DhtSignatures.Announce, keys, Topic, node.Node.Rpc.Id, token, new PeerRecord(keys.PublicKey, [])).Encode();

    private List<DhtEvent.PeerFound> Lookup(DhtHost host)
    {
        var query = host.Node.Lookup(Topic, [], _network.Now);
        Finish(host, query);
        return [.. host.Of<DhtEvent.PeerFound>().Where(found => found.Query == query)];
    }

    private bool Finish(DhtHost host, DhtQuery query)
    {
        _network.RunUntil("finishing", () => query.IsOver, TimeSpan.FromSeconds(60));
        return host.Of<DhtEvent.QueryFinished>().Single(finished => finished.Query == query).IsSuccess;
    }

    private Answered Ask(DhtHost asker, DhtHost node, DhtCommand command, Bytes32? token, byte[] value, Bytes32? target = null)
    {
        Answered? answered = null;
        var request = new RpcOutgoing(node.Address, (ulong)command) { Target = target ?? Topic, Token = token, HasValue = value.Length > 0, Value = value };
        asker.Node.Rpc.Request(request, (in RpcOutcome outcome) => answered = new Answered(outcome.IsTimeout, outcome.Error, outcome.Token), _network.Now);
        _network.RunUntil("answering", () => answered is not null, TimeSpan.FromSeconds(60));
        return answered!;
    }

    private sealed record Answered(bool IsTimeout, ulong Error, Bytes32? Token);
}
