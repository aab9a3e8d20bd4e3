using CsCheck;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;
using Growr.Hypercore.Replication.Messages;

namespace Growr.Hypercore.Tests.Replication;

public sealed class ReorgTests : IDisposable
{
    private static readonly Instant Now = new(1000);
    private readonly KeyPair _writer = TestCores.VectorWriter();

    public void Dispose() => _writer.Dispose();

    [Theory]
    [InlineData(6, 3, 2)]
    [InlineData(6, 0, 4)]
    [InlineData(7, 7, 0)]
    [InlineData(100, 37, 90)]
    [InlineData(5, 4, 40)]
    [InlineData(64, 63, 1)]
    public void A_reader_goes_back_to_the_common_start_and_on_from_there(int length, int kept, int appended)
    {
        var (server, reader, network) = Connected(length);
        Cut(server, kept, appended);
        network.Run();
        AssertSame(server.Core, reader.Core);
        Assert.Equal((ulong)kept, Assert.Single(reader.Events.OfType<ReplicationEvent.ReorgFound>()).Plan.AncestorBlocks);
        Assert.Equal(new ReplicationEvent.Downloaded((ulong)(kept + appended)), reader.Events.OfType<ReplicationEvent.Downloaded>().Last());
        network.Append(server, _writer, 3);
        network.Run();
        AssertSame(server.Core, reader.Core);
    }

    [Fact]
    public void Blocks_below_the_common_start_are_not_fetched_again()
    {
        var (server, reader, network) = Connected(100);
        var before = server.CountSent(MessageType.Data);
        Cut(server, 90, 5);
        network.Run();
        AssertSame(server.Core, reader.Core);
        Assert.InRange(server.CountSent(MessageType.Data) - before, 6, 16);
    }

    [Fact]
    public void A_reader_that_was_away_follows_several_forks_at_once()
    {
        var (server, reader, _) = Connected(50);
        Cut(server, 45, 20);
        Cut(server, 60, 3);
        Cut(server, 20, 30);
        var again = new SessionPeer(reader.Core, PeerNode.Following);
        new SessionNetwork(new SessionPeer(server.Core, PeerNode.Following), again).Open();
        Assert.Equal(20UL, Assert.Single(again.Events.OfType<ReplicationEvent.ReorgFound>()).Plan.AncestorBlocks);
        AssertSame(server.Core, again.Core);
    }

    [Fact]
    public void A_new_reader_of_a_log_that_was_cut_gets_it_with_its_manifest()
    {
        var core = TestCores.Written(_writer, 10);
        TestCores.Truncate(core, _writer, 4);
        TestCores.Append(core, _writer, 4);
        var reader = new SessionPeer(TestCores.EmptyReplicaOf(core), PeerNode.Following);
        new SessionNetwork(new SessionPeer(core, PeerNode.Following), reader).Open();
        AssertSame(core, reader.Core);
        Assert.Equal(core.Manifest.ToArray(), reader.Core.Manifest.ToArray());
    }

    [Fact, Slow]
    public void Whatever_was_written_cut_and_fetched_readers_end_with_the_writers_log() =>
        Gen.Select(Gen.Int[1, 70], Gen.Int[0, 70], Gen.Int[1, 70], Gen.Int[0, 70], Gen.Int[0, 1000]).ForAll((length, kept, appended, keptAgain, sparse) =>
        {
            var full = TestCores.Written(_writer, length);
            var held = TestCores.EmptyReplicaOf(full);
            FetchSome(full, held, sparse);
            TestCores.Truncate(full, _writer, Math.Min(kept, length));
            TestCores.Append(full, _writer, appended, firstContent: 300);
            TestCores.Truncate(full, _writer, Math.Min(keptAgain, Math.Min(kept, length) + appended));
            TestCores.Append(full, _writer, appended, firstContent: 600);
            var reader = new SessionPeer(held, PeerNode.Following);
            new SessionNetwork(new SessionPeer(full, PeerNode.Following), reader).Open();
            AssertSame(full, held);
            Assert.Empty(reader.Rejected);
            Assert.Null(reader.Violated);
        }, count: 300);

    [Fact]
    public void A_fork_nobody_signed_is_a_violation_and_changes_nothing()
    {
        var (server, reader, network) = Connected(6);
        network.Alters = (from, type, body) => from == server ? Forge(type, body) : body;
        Cut(server, 3, 2);
        network.Run();
        Assert.Equal(Violation.WrongSignature, reader.Violated);
        Assert.Equal((0UL, 6UL, 6UL), (reader.Core.Head.Fork, reader.Core.Head.LengthBlocks, reader.Core.ContiguousLengthBlocks));
    }

    [Fact]
    public void A_path_that_does_not_lead_to_the_signed_tree_is_a_violation()
    {
        var (server, reader, network) = Connected(40);
        network.Alters = (from, type, body) => from == server ? ForgePath(type, body) : body;
        Cut(server, 20, 20);
        network.Run();
        Assert.Equal(Violation.WrongHash, reader.Violated);
        Assert.Equal((0UL, 40UL), (reader.Core.Head.Fork, reader.Core.Head.LengthBlocks));
    }

    [Fact]
    public void A_lower_fork_is_not_followed()
    {
        var old = new SessionPeer(TestCores.Written(_writer, 9), PeerNode.Following);
        var core = TestCores.Written(_writer, 6);
        TestCores.Truncate(core, _writer, 3);
        var cut = new SessionPeer(core, PeerNode.Following);
        new SessionNetwork(old, cut).Open();
        AssertSame(core, old.Core);
        Assert.Equal(0, cut.Count<ReplicationEvent.ReorgFound>());
    }

    [Fact]
    public void A_lost_answer_is_asked_for_again()
    {
        var (server, reader, network) = Connected(40);
        network.Loses = (from, type) => from == server && type == MessageType.Data;
        Cut(server, 20, 20);
        network.Run();
        Assert.Equal(0UL, reader.Core.Head.Fork);
        network.Loses = (_, _) => false;
        Assert.True(network.PassTimeout());
        AssertSame(server.Core, reader.Core);
    }

    [Fact]
    public void What_was_asked_on_the_fork_left_is_asked_again_at_once()
    {
        var server = new SessionPeer(TestCores.Written(_writer, 30), PeerNode.Following);
        var reader = new SessionPeer(TestCores.EmptyReplicaOf(server.Core), PeerNode.Following);
        var network = new SessionNetwork(server, reader)
        {
            Loses = (from, type) => from == server && type == MessageType.Data && reader.Core.Head.LengthBlocks > 0,
        }.Open();
        Assert.Equal((30UL, 0UL), (reader.Core.Head.LengthBlocks, reader.Core.ContiguousLengthBlocks));
        network.Loses = (_, _) => false;
        Cut(server, 10, 5);
        network.Run();
        AssertSame(server.Core, reader.Core);
    }

    [Fact]
    public void A_log_cut_to_nothing_is_left_once_it_has_a_block_again()
    {
        var (server, reader, network) = Connected(5);
        Cut(server, 0, 0);
        network.Run();
        Assert.Equal(0UL, reader.Core.Head.Fork);
        network.Append(server, _writer, 1);
        network.Run();
        AssertSame(server.Core, reader.Core);
    }

    [Fact]
    public void A_plan_for_a_log_that_grew_meanwhile_is_made_anew()
    {
        var (server, reader, network) = Connected(5);
        reader.Stores = false;
        Cut(server, 3, 0);
        network.Run();
        TestCores.Append(reader.Core, _writer, 1);
        reader.Stores = true;
        var stale = reader.Events.OfType<ReplicationEvent.ReorgFound>().Single().Plan;
        Assert.Equal(CommitOutcome.HeadMoved, reader.Core.Commit(stale.ToCommit(reader.Core)));
        reader.Session.CoreChanged(network.Now);
        network.Run();
        AssertSame(server.Core, reader.Core);
    }

    [Fact]
    public void A_plan_is_still_whole_when_the_peer_has_gone_on_before_it_is_committed()
    {
        var (server, reader, network) = Connected(20);
        reader.Stores = false;
        Cut(server, 7, 4);
        network.Run();
        var plan = reader.Events.OfType<ReplicationEvent.ReorgFound>().Single().Plan;
        Cut(server, 3, 1);
        network.Run();
        Assert.Equal(CommitOutcome.Committed, reader.Core.Commit(plan.ToCommit(reader.Core)));
        Assert.True(MerkleTree.TryReadRoots(reader.Core, 11, out var roots));
        Assert.Equal(plan.Head.TreeHash, MerkleTree.TreeHash(roots));
        reader.Stores = true;
        reader.Session.CoreChanged(network.Now);
        network.Run();
        AssertSame(server.Core, reader.Core);
    }

    [Fact]
    public void A_copy_with_gaps_tells_of_every_block_it_lost_with_a_fork()
    {
        var full = TestCores.Written(_writer, 20);
        var middle = new SessionPeer(TestCores.Sparse(full, 20, index => index != 3), PeerNode.Following);
        var reader = new SessionPeer(TestCores.EmptyReplicaOf(full), PeerNode.Following);
        var network = new SessionNetwork(middle, reader).Open();
        Cut(middle, 10, 0);
        network.Run();
        var drop = middle.Sent.Where(message => message.Type == MessageType.Range)
            .Select(message => RangeMessage.TryDecode(message.Body, out var range) ? range : default).Single(range => range.IsDropped);
        Assert.Equal((10UL, 10UL), (drop.Start, drop.Length));
        Assert.Equal(0, middle.CountSent(MessageType.NoData));
    }

    [Fact]
    public void A_fork_is_followed_from_a_copy_that_cannot_show_where_the_logs_part()
    {
        var (old, cut) = (TestCores.Written(_writer, 50), TestCores.Written(_writer, 50));
        TestCores.Truncate(cut, _writer, 47);
        TestCores.Append(cut, _writer, 1, firstContent: 300);
        var (server, reader) = (FedBy(cut, from: 34, to: 48), FedBy(old, from: 0, to: 5));
        var again = new SessionPeer(reader, PeerNode.Following);
        new SessionNetwork(new SessionPeer(server, PeerNode.Following), again).Open();
        Assert.True(cut.Head.IsSameAs(reader.Head));
        Assert.Equal(Enumerable.Range(0, 48).Where(i => i is < 5 or >= 34), Enumerable.Range(0, 50).Where(i => reader.HasBlock((ulong)i)));
    }

    private static ICoreStore FedBy(ICoreStore full, ulong from, ulong to)
    {
        var copy = TestCores.EmptyReplicaOf(full);
        var replica = new Replica(copy);
        replica.Want(from, to);
        new SessionNetwork(new SessionPeer(full, PeerNode.Following), new SessionPeer(copy, PeerNode.Following, replica)).Open();
        return copy;
    }

    [Fact]
    public void Who_only_serves_a_core_asks_for_the_proof_of_a_higher_fork_and_stays_where_it_is()
    {
        var server = new SessionPeer(TestCores.Written(_writer, 5), PeerNode.Serving);
        var other = new SessionPeer(TestCores.Written(_writer, 5), PeerNode.Following);
        TestCores.Truncate(other.Core, _writer, 3);
        TestCores.Append(other.Core, _writer, 4, firstContent: 300);
        var network = new SessionNetwork(server, other).Open();
        var seen = Assert.Single(server.Events.OfType<ReplicationEvent.LongerLogSeen>()).Head;
        Assert.True(seen.IsSameAs(other.Core.Head));
        Assert.Null(TreeSignature.Verify(Manifest.ForWriter(_writer.PublicKey), other.Core.Key, seen));
        Assert.Equal((0UL, 5UL, 0), (server.Core.Head.Fork, server.Core.Head.LengthBlocks, server.Count<ReplicationEvent.ReorgFound>()));
        // Not with every block that comes.
        for (var i = 0; i < 5; i++) network.Append(other, _writer, 1);
        network.Run();
        Assert.Single(server.Requests, request => request.Fork == 1);
    }

    [Fact]
    public void Who_only_serves_a_core_does_not_believe_a_fork_nobody_signed()
    {
        var server = new SessionPeer(TestCores.Written(_writer, 5), PeerNode.Serving);
        var other = new SessionPeer(TestCores.Written(_writer, 5), PeerNode.Following);
        TestCores.Truncate(other.Core, _writer, 3);
        new SessionNetwork(server, other) { Alters = (from, type, body) => from == other ? Forge(type, body) : body }.Open();
        Assert.Equal(Violation.WrongSignature, server.Violated);
        Assert.Equal(0, server.Count<ReplicationEvent.LongerLogSeen>());
    }

    [Fact]
    public void A_fork_is_followed_over_a_connection()
    {
        using var one = new PeerNode(isInitiator: true);
        using var other = new PeerNode(isInitiator: false);
        var published = other.Publish(_writer, 12);
        var followed = one.Follow(published.Key);
        PeerNode.Settle(one, other);
        TestCores.Truncate(published, _writer, 7);
        TestCores.Append(published, _writer, 2, firstContent: 300);
        other.Session.CoreChanged(DiscoveryKey.Of(published.Key), other.Now);
        PeerNode.Settle(one, other);
        AssertSame(published, followed);
        Assert.Contains("fork 1 from 7", one.News);
    }

    private (SessionPeer Server, SessionPeer Reader, SessionNetwork Network) Connected(int lengthBlocks)
    {
        var server = new SessionPeer(TestCores.Written(_writer, lengthBlocks), PeerNode.Following);
        var reader = new SessionPeer(TestCores.EmptyReplicaOf(server.Core), PeerNode.Following);
        var network = new SessionNetwork(server, reader).Open();
        Assert.Equal((ulong)lengthBlocks, reader.Core.ContiguousLengthBlocks);
        return (server, reader, network);
    }

    private void Cut(SessionPeer server, int kept, int appended)
    {
        TestCores.Truncate(server.Core, _writer, kept);
        if (appended > 0) TestCores.Append(server.Core, _writer, appended, firstContent: 200 + kept);
        server.Session.CoreChanged(Now);
        server.DrainEvents(Now);
    }

    /// <summary>Gives a replica the head and some blocks, each with its proof.</summary>
    private static void FetchSome(ICoreReader full, ICoreStore held, int seed)
    {
        var batch = new ReplicaBatch(held);
        var upgrade = new RequestMessage { Upgrade = new(0, full.Head.LengthBlocks), WantsManifest = true };
        Assert.True(Prover.TryProve(full, upgrade, out var data, out _) && batch.TryAdd(data!) is null);
        held.Commit(batch.ToCommit());
        for (var i = 0UL; i < full.Head.LengthBlocks; i++)
        {
            if ((i * 2654435761 + (ulong)seed) % 7 < 3) continue;
            batch = new ReplicaBatch(held);
            var request = new RequestMessage { Block = new NodeRequest(i, MerkleTree.MissingNodes(held, full.Head.LengthBlocks, i)) };
            Assert.True(Prover.TryProve(full, request, out data, out _) && batch.TryAdd(data!) is null);
            held.Commit(batch.ToCommit());
        }
    }

    private static byte[] Forge(int type, byte[] body)
    {
        if (type != MessageType.Data || !DataMessage.TryDecode(body, out var data) || data!.Upgrade is not { } upgrade) return body;
        var signature = upgrade.Signature.ToArray();
        signature[10] ^= 1;
        return Encoded(data with { Upgrade = upgrade with { Signature = signature } });
    }

    private static byte[] ForgePath(int type, byte[] body)
    {
        if (type != MessageType.Data || !DataMessage.TryDecode(body, out var data) || data!.Hash is not { } hash) return body;
        var forged = hash.Nodes[0] with { SizeBytes = hash.Nodes[0].SizeBytes + 1 };
        return Encoded(data with { Hash = hash with { Nodes = [forged, .. hash.Nodes.Skip(1)] } });
    }

    private static byte[] Encoded(DataMessage data)
    {
        var output = new System.Buffers.ArrayBufferWriter<byte>();
        data.Encode(output);
        return output.WrittenSpan.ToArray();
    }

    private static void AssertSame(ICoreReader expected, ICoreReader actual)
    {
        Assert.True(expected.Head.IsSameAs(actual.Head), $"{expected.Head} is not {actual.Head}");
        Assert.Equal(expected.Head.LengthBlocks, actual.ContiguousLengthBlocks);
        Assert.True(CoreAudit.Run(actual).Fault is null);
        for (var i = 0UL; i < expected.Head.LengthBlocks; i++)
            Assert.True(expected.TryGetBlock(i, out var one) && actual.TryGetBlock(i, out var other) && one.Span.SequenceEqual(other.Span));
        Assert.False(actual.HasBlock(expected.Head.LengthBlocks));
    }
}
