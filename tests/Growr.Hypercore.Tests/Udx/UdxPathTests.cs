using Growr.Hypercore.Datagrams;
using Growr.Hypercore.Udx;

namespace Growr.Hypercore.Tests.Udx;

public sealed class UdxPathTests
{
    [Theory]
    [InlineData(1500, 1500)]
    [InlineData(1400, 1392)]
    [InlineData(1200, 1200)]
    public void Packets_grow_to_what_the_path_carries(int pathMtu, int found)
    {
        var pair = new UdxPair(1, 2, delay: 5);
        pair.Oversize = pathMtu - 28;
        for (var i = 0; i < 10; i++)
        {
            pair.A.Stream.Write(new byte[100_000]);
            pair.RunFor(500);
        }
        Assert.Equal(found, pair.A.Stream.Statistics.Mtu);
        Assert.Equal(1_000_000, pair.B.Got.WrittenCount);
    }

    [Fact]
    public void Lost_probes_of_the_path_do_not_slow_the_stream_down()
    {
        var pair = new UdxPair(1, 2, delay: 5) { Oversize = 1172 };
        pair.A.Stream.Write(new byte[200_000]);
        pair.RunFor(2000);
        Assert.Equal((200_000, 0L, 0L), (pair.B.Got.WrittenCount, pair.A.Stream.Statistics.Recoveries, pair.A.Stream.Statistics.Timeouts));
    }

    [Theory, Slow]
    [InlineData(0, 95)]
    [InlineData(2, 90)]
    [InlineData(10, 75)]
    public void A_long_path_that_loses_is_kept_busy(int lossPercent, int busyPercentMin)
    {
        const int bytesPerMillisecond = 10_000;
        const int seconds = 10;
        var pair = new UdxPair(1, 2, delay: 25) { BytesPerMillisecond = bytesPerMillisecond, QueueBytes = 500_000 };
        var random = new SeededRandom(5);
        pair.Drops = (_, _) => random.Chance(lossPercent);
        var bytes = new byte[200_000];
        while (pair.Now < seconds * 1000)
        {
            while (pair.A.Stream.Write(bytes) == bytes.Length) { }
            pair.RunFor(5);
        }
        var busyPercent = pair.B.Got.WrittenCount * 100L / (bytesPerMillisecond * 1000L * seconds);
        TestContext.Current.TestOutputHelper!.WriteLine($"{lossPercent} % lost: {busyPercent} % of the path used, {pair.A.Stream.Statistics}");
        Assert.InRange(busyPercent, busyPercentMin, 100);
        var repeatedPercent = pair.A.Stream.Statistics.Retransmits * 100 / pair.A.Stream.Statistics.PacketsSent;
        Assert.InRange(repeatedPercent, 0, lossPercent + 4);
    }

    [Fact]
    public void A_relay_passes_everything_on_but_the_id()
    {
        var (relay, left, right) = (new UdxEnd(10, 1), new UdxEnd(1, 10), new UdxEnd(2, 20));
        var leg = relay.Streams.Create(20, null);
        leg.Connect(UdxEnd.Socket, 2, new UdpAddress(0x7f000001, 6000));
        relay.Stream.RelayTo(leg);
        leg.RelayTo(relay.Stream);
        left.Stream.Write("through"u8);
        left.RunUntil(0);
        Pass(left, relay);
        Assert.Equal(2u, UdxEnd.Parse(Assert.Single(relay.Sent).Datagram).Header.StreamId);
        Pass(relay, right);
        Assert.Equal("through"u8, right.Got.WrittenSpan);
        Pass(right, relay);
        Pass(relay, left);
        Assert.Equal(0, left.Stream.Statistics.InFlightPackets);
        right.Stream.Destroy();
        Pass(right, relay);
        Pass(relay, left);
        Assert.Equal((UdxCloseReason.Reset, UdxCloseReason.Reset, UdxCloseReason.Reset), (left.Stream.CloseReason, relay.Stream.CloseReason, leg.CloseReason));
    }

    [Fact]
    public void A_relay_that_gives_up_leaves_alone_what_goes_on_without_it()
    {
        var (relay, left, right) = (new UdxEnd(10, 1), new UdxEnd(1, 10), new UdxEnd(2, 20));
        var leg = relay.Streams.Create(20, null);
        leg.Connect(UdxEnd.Socket, 2, UdxEnd.Peer);
        relay.Stream.RelayTo(leg);
        leg.RelayTo(relay.Stream);
        for (var i = 0; i < 3; i++)
        {
            left.Stream.Write("x"u8);
            left.RunUntil(i);
            Pass(left, relay);
            Pass(relay, right);
            Pass(right, relay);
            Pass(relay, left);
        }
        relay.Stream.Destroy();
        left.Stream.Write("x"u8);
        left.RunUntil(10);
        Pass(left, relay);
        Assert.Empty(relay.Sent);
        Assert.Equal((UdxCloseReason.Destroyed, UdxCloseReason.Destroyed), (relay.Stream.CloseReason, leg.CloseReason));
    }

    private static void Pass(UdxEnd from, UdxEnd to)
    {
        foreach (var sent in from.Sent.ToArray()) to.Receive(sent.Datagram, 1);
        from.Sent.Clear();
    }
}
