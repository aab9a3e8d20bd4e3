using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Swarm;
using Growr.Hypercore;

namespace Growr.Actors.Tests.Swarm;

public sealed class VisitCallTests : Visiting
{
    [Fact]
    public async Task Every_kind_of_answer_arrives_and_none_ends_the_line()
    {
        var refused = new CallAnswer.Refused(new Refusal(Codes.Validation, "No.") { Field = "first" });
        var methods = new Methods((_, method) => Task.FromResult<CallAnswer>(method switch
        {
            "refuse" => refused,
            "garble" => new CallAnswer.NotDecoded(),
            "large" => new CallAnswer.Value(new byte[ProtocolLimits.CallAnswerBytesMax + 1]),
            "throw" => throw new InvalidOperationException("A secret."),
            _ => new CallAnswer.UnknownMethod(),
        }));
        Host.Peers.AnswerWith(methods);
        using var line = await DialAsync();

        Assert.Equal(refused, await line.CallAsync("refuse", default, Stop));
        Assert.IsType<CallAnswer.NotDecoded>(await line.CallAsync("garble", default, Stop));
        Assert.IsType<CallAnswer.UnknownMethod>(await line.CallAsync("other", default, Stop));
        Assert.Equal(Codes.LimitExceeded, (await RefusalAsync("large")).Code);
        Assert.Equal(Codes.LimitExceeded, (await RefusalAsync("echo", ProtocolLimits.CallRequestBytesMax + 1)).Code);
        Assert.Equal(new(Codes.Internal, "The node could not answer. Try again later."), await RefusalAsync("throw"));
        await Task.WhenAll(Enumerable.Range(0, 500).Select(number => EchoAsync(line, $"{number}")));
        Assert.Equal((Host.Peers.OwnKey, Guest.Peers.OwnKey), (line.PeerKey, methods.LastCaller!.PeerKey));
        await Assert.ThrowsAsync<PeerLostException>(() => EchoAsync(methods.LastCaller));

        async Task<Refusal> RefusalAsync(string method, int bytes = 0) =>
            Assert.IsType<CallAnswer.Refused>(await line.CallAsync(method, new byte[bytes], Stop)).Refusal;
    }

    [Fact, Slow]
    public async Task The_largest_calls_and_answers_pass_each_other()
    {
        CallAnswer largest = new CallAnswer.Value(new byte[ProtocolLimits.CallAnswerBytesMax]);
        Host.Peers.AnswerWith(new Methods((_, _) => Task.FromResult(largest)));
        using var line = await DialAsync();
        var answers = await Task.WhenAll(Enumerable.Range(0, 40)
            .Select(_ => line.CallAsync("large", new byte[ProtocolLimits.CallRequestBytesMax], Stop)));
        Assert.All(answers, answer => Assert.IsType<CallAnswer.Value>(answer));
    }

    [Fact]
    public async Task A_peer_that_takes_no_calls_still_serves_its_books()
    {
        await using var outside = await SwarmNode.StartAsync("outside");
        var written = await outside.Write("book", isShared: true, "one", "two");
        Host.Share(Book(1));
        foreach (var (address, key) in new[] { (outside.Endpoint, written.Key), (Host.Endpoint!, Key) })
        {
            using var line = await Guest.Peers.DialAsync(address, Stop);
            await Assert.ThrowsAsync<PeerLostException>(() => EchoAsync(line));
            using var book = await line.OpenAsync(key, Stop);
            await book!.CopyAllAsync(2, Stop);
            Assert.True(book.Core.HasBlock(1));
        }
    }

    [Fact]
    public async Task Hanging_up_ends_open_calls_and_both_sides_see_it()
    {
        var methods = new Methods((_, _) => new TaskCompletionSource<CallAnswer>().Task);
        Host.Peers.AnswerWith(methods);
        using var line = await DialAsync();
        var open = line.CallAsync("never", default, Stop);
        await EchoAsync(line);
        methods.LastCaller!.Dispose();
        await Assert.ThrowsAsync<PeerLostException>(() => open.WaitAsync(Stop));
        Assert.True(line.Closed.IsCancellationRequested && methods.LastCaller.Closed.IsCancellationRequested);
        await Assert.ThrowsAsync<PeerLostException>(() => line.OpenAsync(Key, Stop));
    }

    [Fact]
    public async Task A_malformed_call_costs_its_connection_alone_and_is_counted()
    {
        var methods = new Methods();
        Host.Peers.AnswerWith(methods);
        using IPeerLine good = await DialAsync(), bad = await DialAsync();
        await Assert.ThrowsAsync<PeerLostException>(() => bad.CallAsync(new string('m', 70_000), default, Stop));
        await EchoAsync(good);
        Assert.Equal(1, methods.DroppedCount);
    }

    [Fact]
    public async Task A_dial_that_is_refused_or_met_with_silence_fails()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var address = (IPEndPoint)socket.LocalEndPoint!;
        await Assert.ThrowsAsync<PeerLostException>(() => Guest.Peers.DialAsync(address, Stop));
        await Assert.ThrowsAsync<PeerLostException>(() => Guest.Peers.DialAsync(Host.Peers.OwnKey, Stop));
        Assert.Empty(await Guest.Peers.FindAsync(Key, Stop));
        socket.Listen();
        Guest.Peers.Patience = TimeSpan.FromMilliseconds(100);
        await Assert.ThrowsAsync<PeerLostException>(() => Guest.Peers.DialAsync(address, Stop));
    }

    [Fact, Slow]
    public async Task Peers_find_each_other_in_the_DHT_and_visit_each_other_several_times_at_once()
    {
        using var dht = await LoopbackDht.StartAsync();
        var findable = dht.Discovery with { IsReachableByKey = true };
        var (one, other) = ((await PeerAsync(findable)).Peers, (await PeerAsync(findable)).Peers);
        (PeerNetwork From, PeerNetwork To)[] ways = [(one, other), (other, one)];
        foreach (var (from, to) in ways)
        {
            to.AnswerWith(new Methods());
            to.Announce(Key);
            await Wait.UntilAsync(async () => await from.FindAsync(Key, Stop) is not []);
            Assert.Equal([to.OwnKey], await from.FindAsync(Key, Stop));
        }
        Assert.Empty((await one.Swarm.Ask<SwarmReplies.Peers>(new SwarmCommands.GetPeers(), Stop)).Endpoints);

        for (var round = 0; round < 30; round++)
        {
            var lines = await Task.WhenAll(ways.Concat(ways).Select(way => way.From.DialAsync(way.To.OwnKey, Stop)));
            await Task.WhenAll(lines.Select(line => EchoAsync(line)));
            foreach (var line in lines) line.Dispose();
        }
        var absent = await Assert.ThrowsAsync<PeerLostException>(() => one.DialAsync(Host.Peers.OwnKey, Stop));
        Assert.Contains("offline", absent.Message, StringComparison.Ordinal);
    }
}
