using CsCheck;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Replication;
using Growr.Hypercore.Replication.Messages;

namespace Growr.Hypercore.Tests.Replication;

public sealed class SparseDownloadTests : IDisposable
{
    private readonly KeyPair _writer = TestCores.VectorWriter();

    public void Dispose() => _writer.Dispose();

    [Fact]
    public void A_replica_that_wants_nothing_learns_the_length_and_no_block()
    {
        var (fed, link) = Fed(100);
        fed.Run();
        Assert.Equal(100UL, fed.Core.Head.LengthBlocks);
        Assert.Empty(fed.Held);
        Assert.Empty(link.Client.Asked);
    }

    [Fact]
    public void A_replica_that_is_not_eager_asks_for_a_length_only_when_something_lies_beyond()
    {
        var source = TestCores.Written(_writer, 10);
        var fed = new FedReplica(source, isEager: false);
        fed.Connect(source);
        Assert.Equal(0UL, fed.Run().Core.Head.LengthBlocks);
        var id = fed.Replica.Want(4);
        fed.Wake();
        Assert.Equal([4UL], fed.Run().Held);
        Assert.Equal([new ReplicaEvent.Met(id)], fed.News);
    }

    [Fact]
    public void A_single_block_is_fetched_with_priority_and_its_caller_is_told()
    {
        var (fed, link) = Fed(100);
        fed.Run();
        var id = fed.Replica.Want(42);
        fed.Wake();
        Assert.Equal([42UL], fed.Run().Held);
        Assert.Equal([new ReplicaEvent.Met(id)], fed.News);
        Assert.Equal((42UL, 1UL), (link.Client.Requests.Last().Block!.Value.Index, link.Client.Requests.Last().Priority));
    }

    [Fact]
    public void A_block_that_is_held_is_met_at_once()
    {
        var (fed, _) = Fed(10);
        fed.Replica.Want(3);
        fed.Run();
        var id = fed.Replica.Want(3);
        Assert.True(fed.Replica.TryPollEvent(out var news));
        Assert.Equal(new ReplicaEvent.Met(id), news);
    }

    [Fact]
    public void A_block_beyond_the_end_waits_for_the_log_to_grow()
    {
        var source = TestCores.Written(_writer, 5);
        var fed = new FedReplica(source);
        var link = fed.Connect(source);
        var id = fed.Replica.Want(7);
        Assert.Empty(fed.Run().News);
        TestCores.Append(source, _writer, 4);
        link.Server.Session.CoreChanged(fed.Now);
        Assert.Equal([7UL], fed.Run().Held);
        Assert.Equal([new ReplicaEvent.Met(id)], fed.News);
    }

    [Theory]
    [InlineData(DownloadOrder.Any)]
    [InlineData(DownloadOrder.Linear)]
    public void A_range_is_fetched_in_order_and_nothing_else(DownloadOrder order)
    {
        var (fed, link) = Fed(500);
        var id = fed.Replica.Want(70, 300, order);
        fed.Run();
        Assert.Equal(Enumerable.Range(70, 230).Select(i => (ulong)i), fed.Held);
        Assert.Equal(fed.Held, link.Client.Asked);
        Assert.Equal([new ReplicaEvent.Met(id)], fed.News);
    }

    [Fact]
    public void A_range_without_end_follows_the_log()
    {
        var source = TestCores.Written(_writer, 5);
        var fed = new FedReplica(source);
        var link = fed.Connect(source);
        fed.Replica.Want(3, ulong.MaxValue, DownloadOrder.Linear);
        fed.Run();
        TestCores.Append(source, _writer, 4);
        link.Server.Session.CoreChanged(fed.Now);
        Assert.Equal([3UL, 4, 5, 6, 7, 8], fed.Run().Held);
        Assert.Empty(fed.News);
    }

    [Fact]
    public void A_single_block_goes_before_the_rest_of_a_range()
    {
        var (fed, link) = Fed(1000);
        fed.Replica.WantAll();
        while (!fed.Held.Any()) fed.Step();
        fed.Replica.Want(900);
        fed.Wake();
        var before = link.Client.Asked.Count();
        while (!fed.Core.HasBlock(900)) fed.Step();
        Assert.Equal(900UL, link.Client.Asked.ElementAt(before));
        fed.Run();
        Assert.Equal(1000UL, fed.Core.ContiguousLengthBlocks);
        Assert.Equal(1000, link.Client.Asked.Count());
    }

    [Fact]
    public void A_cancelled_block_is_cancelled_on_the_wire_and_a_queued_request_is_not_answered()
    {
        var (fed, link) = Fed(100);
        fed.Run();
        var (one, other) = (fed.Replica.Want(10), fed.Replica.Want(20));
        fed.Wake();
        while (link.Client.TryPoll(out var type, out var body)) link.Server.Receive(type, body, fed.Now);
        Assert.True(fed.Replica.Cancel(one));
        fed.Wake();
        while (link.Client.TryPoll(out var type, out var body)) link.Server.Receive(type, body, fed.Now);
        Assert.Equal([20UL], fed.Run().Held);
        Assert.Equal(1, link.Client.CountSent(MessageType.Cancel));
        Assert.Equal([new ReplicaEvent.Met(other)], fed.News);
        Assert.False(fed.Replica.Cancel(one));
    }

    [Fact]
    public void A_block_somebody_else_still_waits_for_is_not_cancelled()
    {
        var (fed, link) = Fed(100);
        fed.Run();
        var (one, other) = (fed.Replica.Want(10), fed.Replica.Want(10));
        fed.Wake();
        while (link.Client.TryPoll(out var type, out var body)) link.Server.Receive(type, body, fed.Now);
        fed.Replica.Cancel(one);
        fed.Wake();
        Assert.Equal([10UL], fed.Run().Held);
        Assert.Equal(0, link.Client.CountSent(MessageType.Cancel));
        Assert.Equal([new ReplicaEvent.Met(other)], fed.News);
        Assert.Equal([10UL], link.Client.Asked);
    }

    [Fact]
    public void A_cancelled_range_stops_where_it_is()
    {
        var (fed, link) = Fed(1000);
        var id = fed.Replica.Want(0, 1000);
        while (fed.Held.Count() < 50) fed.Step();
        while (link.Client.TryPoll(out _, out _)) { }
        fed.Replica.Cancel(id);
        fed.Wake();
        fed.Run();
        Assert.Equal(50, fed.Held.Count());
        Assert.InRange(link.Client.CountSent(MessageType.Cancel), 1, ProtocolLimits.RequestsInFlightMax);
        Assert.Null(link.Client.Session.NextTimeout);
    }

    [Fact, Slow]
    public void Whatever_is_wanted_and_cancelled_the_rest_is_held_in_the_end() =>
        Gen.Select(Gen.Int[1, 300], Gen.Select(Gen.Int[0, 300], Gen.Int[0, 80], Gen.Bool, Gen.Bool, Gen.Int[0, 20]).Array[1, 10]).ForAll((length, wants) =>
        {
            var (fed, link) = Fed(length);
            var wanted = new HashSet<ulong>();
            foreach (var (start, count, isLinear, isCancelled, steps) in wants)
            {
                var end = Math.Min(length, start + count);
                if (start >= end) continue;
                var id = fed.Replica.Want((ulong)start, (ulong)end, isLinear ? DownloadOrder.Linear : DownloadOrder.Any);
                fed.Wake();
                for (var i = 0; i < steps; i++) fed.Step();
                if (isCancelled && fed.Replica.Cancel(id)) fed.Wake();
                else wanted.UnionWith(Enumerable.Range(start, end - start).Select(i => (ulong)i));
            }
            fed.Run();
            Assert.Superset(wanted, fed.Held.ToHashSet());
            Assert.DoesNotContain(link.Client.Rejected, violation => violation != Violation.UnanchoredProof);
        }, count: 300);

    private (FedReplica, FedReplica.Link) Fed(int lengthBlocks)
    {
        var source = TestCores.Written(_writer, lengthBlocks);
        var fed = new FedReplica(source);
        return (fed, fed.Connect(source));
    }
}
