using System.Net;
using System.Text.Json;
using Growr.Actors.Swarm;

namespace Growr.Benchmarks.Workloads;

/// <summary>Calls on one encrypted TCP connection. Both ends are in this process, and read and write JSON.</summary>
internal static class CallWorkloads
{
    private const int Calls = 160_000;

    /// <summary>With as many open as a connection allows.</summary>
    public static IEnumerable<Measurement> Together() => [Run("calls", Calls, callers: 16)];

    /// <summary>Each waits for the answer to the one before.</summary>
    public static IEnumerable<Measurement> InTurn() => [Run("calls-in-turn", Calls / 8, callers: 1)];

    private static Measurement Run(string name, int calls, int callers) =>
        RunAsync(name, calls, callers).GetAwaiter().GetResult();

    private static async Task<Measurement> RunAsync(string name, int calls, int callers)
    {
        await using var host = await LonePeer.StartAsync(new IPEndPoint(IPAddress.Loopback, 0));
        await using var guest = await LonePeer.StartAsync();
        host.Peers.AnswerWith(new Echo());
        using var line = await guest.Peers.DialAsync(host.Endpoint!, CancellationToken.None);
        await RoundAsync();
        var start = TimeProvider.System.GetTimestamp();
        await RoundAsync();
        return new Measurement(name, calls / TimeProvider.System.GetElapsedTime(start).TotalSeconds, "calls/s");

        Task RoundAsync() => Task.WhenAll(Enumerable.Range(0, callers).Select(async _ =>
        {
            for (var first = 0; first < calls / callers; first++)
            {
                var answer = await line.CallAsync("echo", Write(new("9f3a61c2:2", first)), CancellationToken.None);
                if (Read(((CallAnswer.Value)answer).Json).First != first)
                    throw new InvalidDataException("A call got the answer to another.");
            }
        }));
    }

    private static byte[] Write(Question value) =>
        JsonSerializer.SerializeToUtf8Bytes(value, JsonSerializerOptions.Web);

    private static Question Read(ReadOnlyMemory<byte> json) =>
        JsonSerializer.Deserialize<Question>(json.Span, JsonSerializerOptions.Web)!;

    private sealed record Question(string After, int First);

    private sealed class Echo : IPeerCalls
    {
        public Task<CallAnswer> AnswerAsync(IPeerLine from, string method, ReadOnlyMemory<byte> json) =>
            Task.FromResult<CallAnswer>(new CallAnswer.Value(Write(Read(json))));
    }
}
