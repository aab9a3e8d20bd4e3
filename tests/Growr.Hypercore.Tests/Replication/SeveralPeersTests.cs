using CsCheck;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;
using Growr.Hypercore.Replication.Messages;

namespace Growr.Hypercore.Tests.Replication;

public sealed class SeveralPeersTests : IDisposable
{
    private static readonly ReplicationOptions Patience = new();

    private readonly KeyPair _writer = TestCores.VectorWriter();

    public void Dispose() => _writer.Dispose();

    [Fact]
    public void Three_peers_share_a_download_and_no_block_is_asked_twice()
    {
        var (fed, links) = Fed(1000, peers: 3);
        fed.Replica.WantAll();
        fed.Run();
        Assert.Equal(1000UL, fed.Core.ContiguousLengthBlocks);
        Assert.Equal(1000, links.Sum(link => link.Client.Asked.Count()));
        Assert.All(links, link => Assert.InRange(link.Client.Asked.Count(), 200, 500));
        Assert.Equal(1, links.Sum(link => link.Client.Requests.Count(request => request.Upgrade is not null)));
    }

    [Fact]
    public void Each_peer_works_on_runs_of_its_own_so_that_few_nodes_travel()
    {
        var source = TestCores.Written(_writer, 1024);
        var fed = new FedReplica(source);
        FedReplica.Link[] links = [.. Enumerable.Range(0, 2).Select(_ => fed.Connect(source, Patience with { RequestsInFlightMax = 3 }))];
        fed.Replica.WantAll();
        fed.Run();
        foreach (var link in links)
            Assert.All(link.Client.Asked.Chunk((int)ProtocolLimits.RequestRunBlocks), run => Assert.Equal(ProtocolLimits.RequestRunBlocks - 1, run[^1] - run[0]));
        var nodes = links.Sum(link => link.Client.Answers.Sum(answer => answer.Block?.Nodes.Count ?? 0));
        Assert.InRange(nodes, 1, 1024 + 1024 / (int)ProtocolLimits.RequestRunBlocks * 10);
    }

    [Fact]
    public void In_linear_order_the_lowest_block_nobody_was_asked_for_is_next()
    {
        var (fed, links) = Fed(300, peers: 2);
        fed.Replica.Want(0, 300, DownloadOrder.Linear);
        var asked = new List<ulong>();
        while (fed.Step())
            asked.AddRange(links.SelectMany(link => link.Client.Asked).Except(asked).Order());
        Assert.Equal(Enumerable.Range(0, 300).Select(i => (ulong)i), asked);
    }

    [Fact]
    public void What_was_asked_of_a_peer_that_goes_is_asked_of_another()
    {
        var (fed, links) = Fed(1000, peers: 2);
        fed.Replica.WantAll();
        while (fed.Core.ContiguousLengthBlocks < 100) fed.Step();
        while (links[0].Client.TryPoll(out _, out _)) { }
        fed.Disconnect(links[0]);
        fed.Run();
        Assert.Equal(1000UL, fed.Core.ContiguousLengthBlocks);
    }

    [Fact]
    public void A_peer_that_declines_what_it_said_it_holds_costs_one_more_request()
    {
        var source = TestCores.Written(_writer, 64);
        var fed = new FedReplica(source);
        var liar = fed.Connect(TestCores.Sparse(source, 64, i => i < 8));
        var honest = fed.Connect(source);
        liar.Client.Receive(MessageType.Range, [0, 0, 64], fed.Now);
        fed.Replica.WantAll();
        fed.Run();
        Assert.Equal(64UL, fed.Core.ContiguousLengthBlocks);
        Assert.True(liar.Server.CountSent(MessageType.NoData) > 0);
        Assert.Equal(64 + liar.Server.CountSent(MessageType.NoData), liar.Client.Asked.Count() + honest.Client.Asked.Count());
    }

    [Fact]
    public void A_peer_that_proves_wrongly_is_asked_no_more_and_no_block_is_lost()
    {
        var source = TestCores.Written(_writer, 200);
        var fed = new FedReplica(source);
        var honest = fed.Connect(source);
        fed.Run();
        var liar = fed.Connect(Forged(source));
        fed.Replica.WantAll();
        fed.Wake();
        fed.Run();
        Assert.Equal(200UL, fed.Core.ContiguousLengthBlocks);
        Assert.Contains(Violation.WrongHash, liar.Client.Rejected);
        Assert.True(honest.Client.Rejected.Count == 0 && fed.Core.TryGetBlock(150, out var block) && block.Span.SequenceEqual(TestCores.Block(150)));
        var asked = liar.Client.Asked.Count();
        TestCores.Append(source, _writer, 10);
        honest.Server.Session.CoreChanged(fed.Now);
        fed.Run();
        Assert.Equal((210UL, asked), (fed.Core.ContiguousLengthBlocks, liar.Client.Asked.Count()));
    }

    [Fact]
    public void An_idle_peer_is_asked_too_for_what_another_is_slow_with_and_the_loser_is_cancelled()
    {
        var (source, fed, slow) = AskedOfASilentPeer(8);
        var quick = fed.Connect(source);
        fed.Run();
        Assert.Empty(quick.Client.Asked);
        Assert.Equal(fed.Now + Patience.HedgeTime, quick.Client.Session.NextTimeout);
        fed.Pass(Patience.HedgeTime);
        Assert.Equal(8UL, fed.Core.ContiguousLengthBlocks);
        Assert.Equal(8, quick.Client.Asked.Count());
        Assert.Equal(8, slow.Client.CountSent(MessageType.Cancel));
        Assert.Equal(8, slow.Client.Asked.Count());
    }

    [Fact]
    public void The_answer_of_the_loser_of_a_hedge_is_dropped()
    {
        var (source, fed, slow) = AskedOfASilentPeer(1);
        var quick = fed.Connect(source);
        fed.Run().Pass(Patience.HedgeTime);
        var stored = slow.Client.Answers.Count();
        slow.Client.Receive(MessageType.Data, slow.Server.Sent.Last(message => message.Type == MessageType.Data).Body, fed.Now);
        Assert.Equal(stored, slow.Client.Answers.Count());
        Assert.Null(slow.Client.Violated);
    }

    [Fact]
    public void A_peer_that_stays_silent_holds_nothing_up_for_longer_than_a_hedge_and_is_set_back()
    {
        var (fed, links) = Fed(500, peers: 2);
        fed.Run();
        fed.Loses = (link, from, type) => link == links[0] && from == links[0].Server && type == MessageType.Data;
        fed.Replica.Want(0, 400);
        fed.Wake();
        var start = fed.Run().Now;
        while (fed.Core.ContiguousLengthBlocks < 400) Assert.True(fed.PassTimeout());
        Assert.InRange(fed.Now - start, Patience.HedgeTime, Patience.HedgeTime);
        var before = links[0].Client.Asked.Count();
        for (var block = 400UL; block < 420; block++)
        {
            fed.Replica.Want(block);
            fed.Wake();
            fed.Run();
        }
        Assert.Equal(before, links[0].Client.Asked.Count());
    }

    [Fact]
    public void A_block_somebody_waits_for_is_asked_of_the_quickest_peer()
    {
        var source = TestCores.Written(_writer, 100);
        var fed = new FedReplica(source);
        var slow = fed.Connect(source);
        Measure(fed, slow, TimeSpan.FromMilliseconds(900), first: 0);
        var quick = fed.Connect(source);
        Measure(fed, quick, TimeSpan.FromMilliseconds(20), first: 10);
        for (var block = 60UL; block < 80; block++)
        {
            fed.Replica.Want(block);
            fed.Wake();
            fed.Run();
        }
        Assert.Equal((10, 30), (slow.Client.Asked.Count(), quick.Client.Asked.Count()));
    }

    [Fact]
    public void Of_two_alike_the_first_to_join_is_asked_and_its_head_start_ends()
    {
        var (fed, links) = Fed(100, peers: 2);
        fed.Run();
        fed.Replica.Want(50);
        links[1].Client.Session.CoreChanged(fed.Now);
        while (links[1].Client.TryPoll(out _, out _)) { }
        Assert.Empty(links[1].Client.Asked);
        Assert.Equal(fed.Now + ProtocolLimits.HeadStartTime, links[1].Client.Session.NextTimeout);
        links[1].Client.Session.HandleTimeout(fed.Now + ProtocolLimits.HeadStartTime);
        while (links[1].Client.TryPoll(out _, out _)) { }
        Assert.Equal([50UL], links[1].Client.Asked);
    }

    [Fact]
    public void Each_peer_is_asked_only_for_what_it_holds()
    {
        var source = TestCores.Written(_writer, 200);
        var fed = new FedReplica(source);
        var even = fed.Connect(TestCores.Sparse(source, 200, i => i % 2 == 0));
        var odd = fed.Connect(TestCores.Sparse(source, 200, i => i % 2 == 1));
        fed.Replica.WantAll();
        fed.Run();
        Assert.Equal(200UL, fed.Core.ContiguousLengthBlocks);
        Assert.All(even.Client.Asked, block => Assert.Equal(0UL, block % 2));
        Assert.All(odd.Client.Asked, block => Assert.Equal(1UL, block % 2));
    }

    [Fact, Slow]
    public void Whatever_peers_lose_lack_and_leave_every_block_arrives_in_the_end() =>
        Gen.Select(Gen.Int[1, 250], Gen.Int[1, 4], Gen.Int[0, 1_000_000], Gen.Int[2, 20]).ForAll((length, peers, seed, losing) =>
        {
            var random = new Random(seed);
            var source = TestCores.Written(_writer, length);
            var fed = new FedReplica(source);
            for (var i = 0; i < peers; i++)
            {
                var share = random.Next(1, 8);
                var holds = Enumerable.Range(0, length).Select(_ => random.Next(8) < share).ToArray();
                fed.Connect(TestCores.Sparse(source, length, block => holds[block]));
            }
            fed.Loses = (_, _, type) => type is MessageType.Data or MessageType.Request && random.Next(losing) == 0;
            fed.Replica.WantAll();
            fed.Wake();
            for (var i = 0; i < random.Next(300); i++) fed.Step();
            if (fed.Links.Count > 0 && random.Next(2) == 0) fed.Disconnect(fed.Links[random.Next(fed.Links.Count)]);
            for (var i = 0; i < random.Next(5); i++) fed.PassTimeout();
            fed.Loses = (_, _, _) => false;
            fed.Connect(source);
            fed.Run();
            for (var i = 0; i < 1000 && fed.Core.ContiguousLengthBlocks < (ulong)length; i++) Assert.True(fed.PassTimeout());
            Assert.Equal((ulong)length, fed.Core.ContiguousLengthBlocks);
            Assert.All(fed.Links, link => Assert.DoesNotContain(link.Client.Rejected, violation => violation != Violation.UnanchoredProof && violation != Violation.StaleUpgrade));
        }, count: 200);

    // Ten blocks of the peer that joined last, each answered after the given time.
    private static void Measure(FedReplica fed, FedReplica.Link link, TimeSpan pace, ulong first)
    {
        fed.Run();
        for (var block = first; block < first + 10; block++)
        {
            fed.Replica.Want(block);
            fed.Wake();
            while (link.Client.TryPoll(out var type, out var body)) link.Server.Receive(type, body, fed.Now);
            fed.Pass(pace);
            Assert.True(fed.Core.HasBlock(block));
        }
    }

    /// <summary>Other blocks and their own tree under the head of the log: what a liar serves without being found out by itself.</summary>
    private ICoreStore Forged(ICoreStore source)
    {
        var copy = TestCores.EmptyReplicaOf(source);
        var blocks = Enumerable.Range(0, (int)source.Head.LengthBlocks).Select(i => new ReadOnlyMemory<byte>(new byte[TestCores.Block(i).Length]));
        var lie = Feed.PlanAppend(copy, Manifest.ForWriter(_writer.PublicKey), _writer, [.. blocks]);
        copy.Commit(lie with { Head = source.Head, Manifest = source.Manifest });
        return copy;
    }

    private (FedReplica, List<FedReplica.Link>) Fed(int lengthBlocks, int peers)
    {
        var source = TestCores.Written(_writer, lengthBlocks);
        var fed = new FedReplica(source);
        return (fed, [.. Enumerable.Range(0, peers).Select(_ => fed.Connect(source))]);
    }

    /// <summary>Every block is asked of a peer whose answers get lost.</summary>
    private (ICoreStore Source, FedReplica Fed, FedReplica.Link Slow) AskedOfASilentPeer(int blocks)
    {
        var source = TestCores.Written(_writer, blocks);
        var fed = new FedReplica(source);
        var slow = fed.Connect(source);
        fed.Run();
        fed.Loses = (link, from, type) => link == slow && from == slow.Server && type == MessageType.Data;
        fed.Replica.WantAll();
        fed.Wake();
        return (source, fed.Run(), slow);
    }
}
