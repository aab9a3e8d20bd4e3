using System.Text.Json;
using Growr.Hypercore.Rpc;

namespace Growr.Hypercore.Tests.Rpc;

public sealed class CallVectorTests
{
    private static readonly System.Text.Encoding Utf8 = System.Text.Encoding.UTF8;

    private static readonly JsonElement[] Cases =
        [.. GoldenFile.Read("rpc.json", "calls").GetProperty("cases").EnumerateArray()];

    /// <summary>The bodies of recorded messages of a type.</summary>
    internal static byte[][] Bodies(int type) =>
    [
        .. Cases.SelectMany(one => Frames(one, "caller").Concat(Frames(one, "node"))).Select(Convert.FromHexString)
            .Where(frame => frame[0] == 1 && frame[1] == type).Select(frame => frame[2..]),
    ];

    [Fact]
    public void A_node_answers_with_the_frames_of_the_package()
    {
        using var wire = new CallWire(isCaller: false);
        foreach (var one in Cases[..12])
        {
            foreach (var call in wire.Give(Frames(one, "caller")).Cast<CallEvent.Called>())
                if (ErrorOf(call.Method, Utf8.GetString(call.Value.Span)) is { } error) wire.Calls.Fail(call, error);
                else wire.Calls.Answer(call, call.Value.Span);
            Assert.Equal(Frames(one, "node"), wire.Frames());
        }
    }

    [Fact]
    public void A_caller_sends_the_frames_of_the_package_and_reads_its_answers()
    {
        using var wire = new CallWire(isCaller: true);
        Exchange(0, "echo", "{}");
        Exchange(1, "echo", """{"text":"Café Ñandú"}""");
        Exchange(2, "echo", $$"""{"text":"{{new string('x', 250)}}"}""");
        Exchange(3, "echo", "{}");
        Exchange(4, "noSuchMethod", "{}");
        Exchange(5, "absent", "{}");
        Exchange(6, "wrong", "{}");
        Exchange(7, "echo", "{");
        for (var id = 9; id < 253; id++) wire.Give($"010100{wire.Calls.Call("echo", default, wire.Node.Now):x2}00");
        wire.Frames();
        Exchange(9, "echo", "{}");
        Exchange(10, "echo", """{"n":1}""", """{"n":2}""");
        wire.Calls.Close();
        Assert.Equal(Frames(Cases[11], "caller"), wire.Frames());

        void Exchange(int number, string method, params string[] values)
        {
            foreach (var value in values) wire.Calls.Call(method, Utf8.GetBytes(value), wire.Node.Now);
            Assert.Equal(Frames(Cases[number], "caller"), wire.Frames());
            Assert.Equal(
                values.Select(value => ErrorOf(method, value) ?? (object)value),
                wire.Give(Frames(Cases[number], "node")).Cast<CallEvent.Answered>()
                    .Select(answer => answer.Error ?? (object)Utf8.GetString(answer.Value.Span)));
        }
    }

    [Fact]
    public void A_rejected_channel_ends_its_calls_and_not_the_connection()
    {
        using var wire = new CallWire(isCaller: true);
        wire.Calls.Call("hello", "{}"u8.ToArray(), wire.Node.Now);
        Assert.Equal(Frames(Cases[12], "caller"), wire.Frames());
        Assert.Equal([new CallEvent.Unanswered(1, IsLate: false)], wire.Give(Frames(Cases[12], "node")));
        Assert.Null(wire.Violation);
    }

    [Theory, Slow]
    [InlineData(true)]
    [InlineData(false)]
    public void Changed_frames_end_the_connection_or_leave_it_working(bool isCaller)
    {
        var ended = 0;
        Worlds.Play(1, seed => ended += FuzzFrames(seed, isCaller),
            until: _ => ended > 0, summary: () => $"{ended} connections ended");
    }

    private static int FuzzFrames(int seed, bool isCaller)
    {
        var (random, ended) = (new SeededRandom((ulong)seed), 0);
        var recorded = Cases.SelectMany(one => Frames(one, "caller").Concat(Frames(one, "node"))).ToList();
        for (var connection = 0; connection < Depth.Pick(100, 500, 50_000); connection++)
        {
            using var wire = new CallWire(isCaller);
            wire.Give(CallWire.OpenFrame);
            for (var turn = 0; turn < 50 && wire.Violation is null; turn++)
            {
                wire.Calls.Call("echo", default, wire.Node.Now);
                var frame = Convert.FromHexString(random.Pick(recorded));
                if (random.Chance(70)) frame[random.Next(frame.Length)] ^= (byte)(1 << random.Next(8));
                if (random.Chance(10)) frame = frame[..random.Between(1, frame.Length)];
                foreach (var call in wire.Give(Convert.ToHexString(frame)).OfType<CallEvent.Called>())
                    wire.Calls.Answer(call, call.Value.Span);
                wire.Frames();
                Assert.True(wire.Violation is not null || wire.Node.Session.CanReceive);
            }
            if (wire.Violation == Violation.MalformedMessage) ended++;
        }
        return ended;
    }

    private static CallError? ErrorOf(string method, string value) => method switch
    {
        "echo" => value == "{" ? CallError.NotDecoded("This is not JSON.") : null,
        "absent" => CallError.Refused(new("NOT_FOUND", "No such node.")),
        "wrong" => CallError.Refused(new("VALIDATION", "This is not a number.", "first")),
        _ => CallError.UnknownMethod(method),
    };

    private static IEnumerable<string> Frames(JsonElement one, string from) => one.GetProperty("frames")
        .EnumerateArray().Where(frame => frame.Text("from") == from).Select(frame => frame.Text("hex"));
}
