using System.Buffers;
using Growr.Hypercore.Rpc;

namespace Growr.Hypercore.Tests.Rpc;

public sealed class CallLimitTests
{
    [Fact]
    public void The_seventeenth_open_call_is_refused_also_on_a_new_channel()
    {
        using var wire = new CallWire(isCaller: false);
        var open = wire.Give([CallWire.OpenFrame, .. Enumerable.Range(1, 17).Select(id => Request(id))]);
        Assert.Equal(16, open.Count);
        Assert.Equal("RATE_LIMITED", LastAnswer(wire).Error!.Cause!.Code);
        Assert.Empty(wire.Give("000301", CallWire.OpenFrame, Request(1)));
        Assert.Equal("RATE_LIMITED", LastAnswer(wire).Error!.Cause!.Code);

        wire.Calls.Answer((CallEvent.Called)open[0], []);
        Assert.Empty(wire.Frames());
        Assert.Single(wire.Give(Request(2)));
    }

    [Fact]
    public void Our_seventeenth_call_waits_and_a_late_answer_ends_them_all()
    {
        using var wire = new CallWire(isCaller: true);
        var (session, start) = (wire.Node.Session, wire.Node.Now);
        for (var i = 0; i < 18; i++) wire.Calls.Call("m", default, start);
        wire.Frames();
        Assert.Single(wire.Give(CallWire.OpenFrame, Answer(99), Answer(3), Answer(3)));
        Assert.Equal([Request(17)], wire.Frames());

        session.HandleTimeout(start + TimeSpan.FromSeconds(29));
        Assert.Empty(wire.Give());
        Assert.Equal(start + ProtocolLimits.CallTime, session.NextTimeout);
        session.HandleTimeout(start + ProtocolLimits.CallTime);
        Assert.Equal(17, wire.Give().Count(news => news is CallEvent.Unanswered { IsLate: true }));
    }

    [Theory]
    [InlineData(false, 64 * 1024)]
    [InlineData(true, 1024 * 1024)]
    public void One_byte_too_many_ends_the_connection(bool isCaller, int bytesMax)
    {
        using var wire = new CallWire(isCaller);
        Func<int, int, string> frame = isCaller ? Answer : Request;
        if (isCaller) wire.Calls.Call("m", default, wire.Node.Now);
        Assert.Single(wire.Give(CallWire.OpenFrame, frame(1, bytesMax)));
        Assert.Empty(wire.Give(frame(2, bytesMax + 1)));
        Assert.Equal(Violation.MalformedMessage, wire.Violation);
    }

    [Fact]
    public void A_peer_that_does_not_read_is_not_read_and_one_huge_batch_ends_it()
    {
        using var wire = new CallWire(isCaller: false);
        wire.Give(CallWire.OpenFrame, Batch(20_000));
        Assert.Equal((false, null), (wire.Node.Session.CanReceive, wire.Violation));
        wire.Give(Batch(250_000));
        Assert.Equal(Violation.TooManyRequests, wire.Violation);

        static string Batch(int calls) => "000001" + string.Concat(Enumerable.Repeat("03000100", calls));
    }

    [Fact]
    public void The_side_that_asks_answers_nothing_and_cuts_long_texts()
    {
        using var wire = new CallWire(isCaller: true);
        Assert.Empty(wire.Give(CallWire.OpenFrame, "010001fd0010" + new string('7', 2 * 4096)));
        var error = LastAnswer(wire).Error!;
        Assert.Equal(("UNKNOWN_METHOD", ProtocolLimits.CallTextCharsMax), (error.Code, error.Message.Length));
    }

    [Fact]
    public void A_second_channel_is_rejected_and_a_value_of_another_encoding_arrives_empty()
    {
        using var wire = new CallWire(isCaller: false);
        var calls = wire.Give(CallWire.OpenFrame, "000102" + CallWire.OpenFrame[6..], "020001016d00", "010001016d7b7d");
        Assert.True(Assert.IsType<CallEvent.Called>(Assert.Single(calls)).Value.IsEmpty);
        Assert.Equal([CallWire.OpenFrame, "000000020202"], wire.Frames());
    }

    private static CallEvent.Answered LastAnswer(CallWire wire) =>
        CallMessages.ReadAnswer(Convert.FromHexString(wire.Frames()[^1][4..]))!;

    private static string Request(int id, int bytes = 0) =>
        "0100" + Hex(body => CallMessages.WriteRequest(body, (ulong)id, "m", new byte[bytes]));

    private static string Answer(int id, int bytes = 0) =>
        "0101" + Hex(body => CallMessages.WriteValue(body, (ulong)id, new byte[bytes]));

    private static string Hex(Action<IBufferWriter<byte>> write)
    {
        var body = new ArrayBufferWriter<byte>();
        write(body);
        return Convert.ToHexStringLower(body.WrittenSpan);
    }
}
