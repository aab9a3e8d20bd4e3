using CsCheck;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;
using Growr.Hypercore.Replication.Messages;

namespace Growr.Hypercore.Tests.Replication;

public sealed class ClearTests : IDisposable
{
    private readonly KeyPair _writer = TestCores.Writer("session-core");

    public void Dispose() => _writer.Dispose();

    [Fact]
    public void A_cleared_block_is_told_of_as_the_recorded_server_did()
    {
        var session = new RecordedSession("sparse-server-want-bitfield");
        var full = TestCores.Written(_writer, 40);
        var ours = new SessionPeer(TestCores.Sparse(full, 40, index => index is not (4 or 20 or 21)), new ReplicationOptions());
        session.Play(ours, theirSide: "initiator", mark =>
        {
            if (mark == "server: clear(12)") Clear(ours, 12, 13);
        });
        RecordedSessionPlay.Drain(ours);
        var recorded = session.Steps[^1];
        session.Checks.Equal((MessageType.Range, Vectors.Hex(recorded.Body)), (ours.Sent[^1].Type, Vectors.Hex(ours.Sent[^1].Body)));
        session.Checks.True(!ours.Core.HasBlock(12) && ours.Core.TryGetNode(24, out _), "the block is gone, its hash is not");
        session.Checks.Report(checksMin: 2);
    }

    [Fact]
    public void What_is_left_is_still_proven_and_what_was_cleared_is_not_asked_for()
    {
        var server = new SessionPeer(TestCores.Written(_writer, 30), new ReplicationOptions());
        Clear(server, 5, 12);
        var reader = new SessionPeer(TestCores.EmptyReplicaOf(server.Core), new ReplicationOptions());
        new SessionNetwork(server, reader).Open();
        Assert.Equal(
            Enumerable.Range(0, 30).Where(i => i is < 5 or >= 12), Enumerable.Range(0, 30).Where(i => reader.Core.HasBlock((ulong)i)));
        Assert.Equal(0, server.CountSent(MessageType.NoData));
        Assert.Empty(reader.Rejected);
    }

    [Fact]
    public void A_reader_that_counted_on_cleared_blocks_learns_that_they_are_gone_and_gets_the_rest()
    {
        var server = new SessionPeer(TestCores.Written(_writer, 30), new ReplicationOptions());
        var reader = new SessionPeer(TestCores.EmptyReplicaOf(server.Core), new ReplicationOptions());
        var network = new SessionNetwork(server, reader) { Loses = (from, type) => from == reader && type == MessageType.Request };
        network.Open();
        Clear(server, 3, 6);
        network.Run();
        network.Loses = (_, _) => false;
        while (reader.Core.Head.LengthBlocks == 0 && network.PassTimeout())
        {
        }
        network.Run();
        Assert.Equal(0, server.CountSent(MessageType.NoData));
        Assert.Equal(Enumerable.Range(0, 30).Where(i => i is < 3 or >= 6), Enumerable.Range(0, 30).Where(i => reader.Core.HasBlock((ulong)i)));
    }

    [Fact]
    public void Blocks_cleared_from_a_copy_stay_cleared_on_its_next_connection_and_are_fetched_when_wanted_by_number()
    {
        var server = new SessionPeer(TestCores.Written(_writer, 10), new ReplicationOptions());
        var reader = new SessionPeer(TestCores.EmptyReplicaOf(server.Core), new ReplicationOptions());
        new SessionNetwork(server, reader).Open();
        Clear(reader, 2, 5);
        Clear(reader, 4, 6);
        Clear(reader, 8, 9);
        Assert.Equal(2UL, reader.Core.ContiguousLengthBlocks);

        var replica = Replica.OfEverything(reader.Core);
        var again = new SessionPeer(reader.Core, new ReplicationOptions(), replica);
        var network = new SessionNetwork(new SessionPeer(server.Core, new ReplicationOptions()), again).Open();
        Assert.Equal([2, 3, 4, 5, 8], Missing(again.Core));
        Assert.Empty(again.Asked);
        replica.Want(3, 5);
        replica.Want(8);
        again.Session.CoreChanged(network.Now);
        network.Run();
        Assert.Equal([2, 5], Missing(again.Core));
    }

    [Fact]
    public void New_blocks_are_fetched_around_cleared_ones_and_so_is_what_a_fork_puts_in_their_place()
    {
        var server = new SessionPeer(TestCores.Written(_writer, 10), new ReplicationOptions());
        var reader = new SessionPeer(TestCores.EmptyReplicaOf(server.Core), new ReplicationOptions());
        var network = new SessionNetwork(server, reader).Open();
        Clear(reader, 2, 8);
        network.Append(server, _writer, 3);
        network.Run();
        Assert.Equal([2, 3, 4, 5, 6, 7], Missing(reader.Core));
        TestCores.Truncate(server.Core, _writer, 5);
        TestCores.Append(server.Core, _writer, 10, firstContent: 300);
        server.Session.CoreChanged(network.Now);
        network.Run();
        Assert.Equal(15UL, reader.Core.Head.LengthBlocks);
        Assert.Equal([2, 3, 4], Missing(reader.Core));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Blocks_cleared_before_a_fork_stay_cleared_after_a_restart(bool isWriter)
    {
        var server = new SessionPeer(TestCores.Written(_writer, 10), new ReplicationOptions());
        var reader = new SessionPeer(TestCores.EmptyReplicaOf(server.Core), new ReplicationOptions());
        var network = new SessionNetwork(server, reader).Open();
        var cleared = isWriter ? server : reader;
        Clear(cleared, 2, 4);
        Clear(cleared, 6, 10);
        TestCores.Truncate(server.Core, _writer, 7);
        TestCores.Append(server.Core, _writer, 5, firstContent: 300);
        server.Session.CoreChanged(network.Now);
        network.Run();
        Assert.Equal(1UL, reader.Core.Head.Fork);
        var regions = ClearedRegions.Of(Restarted(cleared.Core));
        Assert.Equal([2, 3, 6], Enumerable.Range(0, 12).Where(i => regions.Contains((ulong)i)));
    }

    [Fact]
    public void Cleared_regions_are_those_of_the_blocks_cleared_one_by_one() =>
        Gen.Int[0, 60].Array[0, 40].Select(Gen.Int[1, 9].Array[40], (starts, lengths) => (starts, lengths)).ForAll(cleared =>
        {
            var core = TestCores.Written(_writer, 70);
            var expected = new HashSet<ulong>();
            foreach (var (start, length) in cleared.starts.Zip(cleared.lengths, (start, length) => ((ulong)start, (ulong)length)))
            {
                Assert.Equal(CommitOutcome.Committed, core.Commit(Feed.PlanClear(core, new ClearedBlocks(start, start + length))));
                for (var block = start; block < start + length; block++) expected.Add(block);
            }
            var regions = ClearedRegions.Of(core);
            for (var block = 0UL; block < 70; block++) Assert.Equal(expected.Contains(block), regions.Contains(block));
            Assert.True(ClearedRegions.TryDecode(regions.Encode(), out var again));
            Assert.Equal(regions.Encode(), again!.Encode());
        }, count: 200);

    /// <summary>A core as a new process finds it: how far back its forks reached is forgotten.</summary>
    private static ICoreStore Restarted(ICoreReader core)
    {
        var again = TestCores.CopyTo(new MemoryCoreStorage(), core);
        Assert.True(core.TryGetUserData(ClearedRegions.Name, out var stored));
        again.Commit(new CoreCommit { Expected = again.Head, UserData = new Dictionary<string, ReadOnlyMemory<byte>> { [ClearedRegions.Name] = stored } });
        return again;
    }

    private static IEnumerable<int> Missing(ICoreReader core) => Enumerable.Range(0, (int)core.Head.LengthBlocks).Where(i => !core.HasBlock((ulong)i));

    private static void Clear(SessionPeer peer, ulong start, ulong end)
    {
        var cleared = new ClearedBlocks(start, end);
        Assert.Equal(CommitOutcome.Committed, peer.Core.Commit(Feed.PlanClear(peer.Core, cleared)));
        peer.Session.BlocksCleared(cleared, new Instant(1000));
        peer.Session.CoreChanged(new Instant(1000));
        peer.DrainEvents(new Instant(1000));
    }
}
