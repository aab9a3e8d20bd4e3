using CsCheck;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;
using Growr.Hypercore.Replication.Messages;

namespace Growr.Hypercore.Tests.Replication;

public sealed class SeekTests : IDisposable
{
    private readonly KeyPair _writer = TestCores.VectorWriter();

    public void Dispose() => _writer.Dispose();

    [Fact, Slow]
    public void A_position_anywhere_in_any_log_is_found_without_a_block() =>
        Gen.Select(Gen.Int[1, 200], Gen.ULong[0, 4000], Gen.ULong[0, 9], Gen.Bool, Gen.Bool).ForAll((length, bytes, padding, isKnown, isSeekable) =>
        {
            var source = TestCores.Written(_writer, length);
            var fed = new FedReplica(source);
            fed.Connect(source, isSeekable: isSeekable);
            if (isKnown) fed.Run();
            var id = fed.Replica.Seek(bytes, padding);
            fed.Wake();
            fed.Run();
            if (!ByteSeek.TryLocate(source, bytes, padding, out var block, out var offset)) Assert.Empty(fed.News);
            else Assert.Equal([new ReplicaEvent.Found(id, block, offset)], fed.News);
            Assert.Empty(fed.Held);
        }, count: 500);

    [Fact]
    public void A_position_in_the_known_part_costs_one_request_of_a_peer_that_looks_up()
    {
        var source = TestCores.Written(_writer, 200);
        var fed = new FedReplica(source);
        var link = fed.Connect(source);
        var before = fed.Run().Links[0].Client.Requests.Count();
        fed.Replica.Seek(1234);
        fed.Wake();
        Assert.Single(fed.Run().News);
        Assert.Equal(before + 1, link.Client.Requests.Count());
    }

    [Fact]
    public void A_position_in_an_unknown_log_travels_with_the_upgrade()
    {
        var source = TestCores.Written(_writer, 20);
        var fed = new FedReplica(source);
        var link = fed.Connect(source);
        fed.Replica.Seek(100);
        Assert.Single(fed.Run().News);
        var request = Assert.Single(link.Client.Requests);
        Assert.True(request is { Upgrade: not null, Seek.Bytes: 100 });
    }

    [Fact]
    public void A_position_beyond_the_end_is_found_when_the_log_has_grown()
    {
        var source = TestCores.Written(_writer, 2);
        var fed = new FedReplica(source);
        var link = fed.Connect(source);
        var id = fed.Replica.Seek(source.Head.SizeBytes + 1);
        Assert.Empty(fed.Run().News);
        TestCores.Append(source, _writer, 1);
        link.Server.Session.CoreChanged(fed.Now);
        Assert.Equal([new ReplicaEvent.Found(id, 2, 1)], fed.Run().News);
    }

    [Fact]
    public void A_position_is_found_with_the_help_of_peers_that_hold_parts()
    {
        var source = TestCores.Written(_writer, 64);
        for (var seed = 0; seed < 20; seed++)
        {
            var fed = new FedReplica(source);
            foreach (var part in new[] { 0, 1 })
            {
                var holder = new FedReplica(source);
                holder.Connect(source);
                holder.Replica.Want((ulong)(32 * part), (ulong)(32 * part + 32));
                fed.Connect(holder.Run().Core);
            }
            fed.Run();
            fed.Replica.Want(0, 64);
            fed.Wake();
            fed.Run();
            var id = fed.Replica.Seek((ulong)(37 * seed));
            fed.Wake();
            fed.Run();
            Assert.True(ByteSeek.TryLocate(source, (ulong)(37 * seed), 0, out var block, out var offset));
            Assert.Contains(new ReplicaEvent.Found(id, block, offset), fed.News);
        }
    }

    [Fact]
    public void A_cancelled_position_is_cancelled_on_the_wire()
    {
        var source = TestCores.Written(_writer, 100);
        var fed = new FedReplica(source);
        var link = fed.Connect(source);
        fed.Run();
        var id = fed.Replica.Seek(700);
        fed.Wake();
        while (link.Client.TryPoll(out _, out _)) { }
        Assert.True(fed.Replica.Cancel(id));
        fed.Wake();
        Assert.Empty(fed.Run().News);
        Assert.Equal(1, link.Client.CountSent(MessageType.Cancel));
        Assert.Null(link.Client.Session.NextTimeout);
    }
}
