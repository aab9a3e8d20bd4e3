using CsCheck;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;
using Growr.Hypercore.Replication.Messages;

namespace Growr.Hypercore.Tests.Replication;

public sealed class PushTests : IDisposable
{
    private readonly KeyPair _writer = TestCores.VectorWriter();

    public void Dispose() => _writer.Dispose();

    [Fact]
    public void A_pushed_block_of_any_log_is_verified_stored_and_acknowledged() =>
        Gen.Select(Gen.Int[1, 100], Gen.Int[0, 100], Gen.Int[0, 99], Gen.Int[0, 99]).ForAll((length, known, first, second) =>
        {
            var source = TestCores.Written(_writer, length);
            var (server, client, network) = Pair(source, Math.Min(known, length));
            foreach (var block in new[] { first % length, second % length })
            {
                Assert.True(server.Session.TryPush((ulong)block));
                network.Run();
                Assert.True(client.Core.TryGetBlock((ulong)block, out var bytes) && bytes.Span.SequenceEqual(TestCores.Block(block)));
            }
            Assert.Empty(client.Rejected);
            Assert.Equal(0, client.CountSent(MessageType.Request));
        }, count: 300);

    [Fact]
    public void Blocks_pushed_one_after_another_build_on_each_other()
    {
        var source = TestCores.Written(_writer, 8);
        var (server, client, network) = Pair(source, known: 0);
        for (var block = 0UL; block < 8; block++) Assert.True(server.Session.TryPush(block));
        network.Run();
        Assert.Equal(8UL, client.Core.ContiguousLengthBlocks);
        Assert.Empty(client.Rejected);
    }

    [Fact]
    public void Nothing_is_pushed_to_a_peer_that_does_not_allow_it()
    {
        var source = TestCores.Written(_writer, 8);
        var (server, client) = (new SessionPeer(source, new() { Download = false }), new SessionPeer(TestCores.EmptyReplicaOf(source), new ReplicationOptions()));
        new SessionNetwork(server, client).Open();
        Assert.False(server.Session.TryPush(3));
    }

    [Fact]
    public void What_is_not_held_is_not_pushed_and_pushes_that_wait_are_bounded()
    {
        var source = TestCores.Sparse(TestCores.Written(_writer, 8), 8, i => i != 3);
        var (server, _, _) = Pair(source, known: 8);
        Assert.False(server.Session.TryPush(3));
        var count = 0;
        while (server.Session.TryPush(2)) count++;
        Assert.Equal(ProtocolLimits.PushesQueuedMax, count);
    }

    [Fact]
    public void Pushed_data_is_dropped_by_a_session_that_does_not_allow_it_or_holds_it()
    {
        var source = TestCores.Written(_writer, 8);
        var (server, client, network) = Pair(source, known: 8);
        server.Session.TryPush(2);
        network.Run();
        var pushed = server.Sent.Last(message => message.Type == MessageType.Data).Body;
        var stored = client.Answers.Count();
        client.Receive(MessageType.Data, pushed, network.Now);
        Assert.Equal(stored, client.Answers.Count());
        var closed = new SessionPeer(TestCores.EmptyReplicaOf(source), new ReplicationOptions());
        closed.Session.Opened(true, network.Now);
        closed.Receive(MessageType.Data, pushed, network.Now);
        Assert.Empty(closed.Answers);
    }

    /// <summary>A reader that asks for nothing, and knows part of the log.</summary>
    private static (SessionPeer, SessionPeer, SessionNetwork) Pair(ICoreStore source, int known)
    {
        var copy = TestCores.EmptyReplicaOf(source);
        if (known > 0)
        {
            using var writer = TestCores.VectorWriter();
            var shorter = TestCores.Written(writer, known);
            copy.Commit(new CoreCommit
            {
                Expected = copy.Head,
                Head = shorter.Head,
                Manifest = shorter.Manifest,
                Nodes = [.. FlatTree.FullRoots((ulong)known).Select(root => shorter.TryGetNode(root, out var node) ? node : default)],
            });
        }
        var client = new SessionPeer(copy, new ReplicationOptions { AllowPush = true }, new Replica(copy) { IsEager = false });
        var server = new SessionPeer(source, new ReplicationOptions { Download = false });
        return (server, client, new SessionNetwork(server, client).Open());
    }
}
