using System.Diagnostics;
using System.Text.Json;
using Growr.Hypercore.Crypto;

namespace Growr.Benchmarks.Workloads;

/// <summary>A process at the other end of a connection: a script of tests/peers, or this program. It ends with its standard input.</summary>
internal sealed class OtherEnd : IDisposable
{
    private static readonly TimeSpan EndTime = TimeSpan.FromSeconds(20);

    private readonly Process _process;

    private OtherEnd(string program, params string[] arguments) => _process = Process.Start(new ProcessStartInfo(program, arguments)
    {
        RedirectStandardInput = true,
        RedirectStandardOutput = true,
    })!;

    public static OtherEnd Serving() => Script("tcp.mjs", "serve");

    public static OtherEnd Reading(string key, int port) => Script("tcp.mjs", "read", key, $"{port}");

    /// <summary>A way between two UDP ports that delays and loses.</summary>
    public static OtherEnd Path() => Script("udp-path.mjs");

    /// <summary>JavaScript nodes of a hash table: one to begin with and full ones beside.</summary>
    public static OtherEnd Network(int fullNodes) => Script("swarm-bench.mjs", "net", $"{fullNodes}");

    /// <summary>JavaScript that announces a core and serves it.</summary>
    public static OtherEnd SwarmServing(int port, int blocks) => Script("swarm-bench.mjs", "serve", $"{port}", $"{blocks}");

    /// <summary>JavaScript that finds a core's peers and downloads it.</summary>
    public static OtherEnd SwarmReading(int port, CoreKey key) => Script("swarm-bench.mjs", "read", $"{port}", key.ToHex(), "1");

    /// <summary>This program, announcing a core and serving it.</summary>
    public static OtherEnd OurSwarmServing(int port, int blocks) => Ours("serve", $"{port}", $"{blocks}");

    /// <summary>This program, with peers that connect to a node and keep still.</summary>
    public static OtherEnd OurGuests(int port, PublicKey host, int count) => Ours("guests", $"{port}", host.ToHex(), $"{count}");

    /// <summary>JavaScript services that lend.</summary>
    public static OtherEnd Moleculer(int loans, string compiledFile) => new(
        "node", "--trace-opt", "--redirect-code-traces", $"--redirect-code-traces-to={compiledFile}",
        Runner.PeerScript("apply.mjs"), $"{loans}");

    /// <summary>Processor time it has used, on all processors.</summary>
    public TimeSpan Processor
    {
        get
        {
            _process.Refresh();
            return _process.TotalProcessorTime;
        }
    }

    public void Tell(string line) => _process.StandardInput.WriteLine(line);

    /// <summary>What it has to say: one JSON object.</summary>
    public JsonElement Answer() => JsonElement.Parse(
        _process.StandardOutput.ReadLine() ?? throw new InvalidDataException($"{_process.StartInfo.ArgumentList[0]} ended without an answer."));

    public void Dispose()
    {
        _process.StandardInput.Close();
        if (!_process.WaitForExit(EndTime)) _process.Kill(entireProcessTree: true);
        _process.Dispose();
    }

    private static OtherEnd Ours(params string[] arguments) => new(Runner.OurStack.Program, [.. Runner.OurStack.Arguments[..^1], .. arguments]);

    private static OtherEnd Script(string name, params string[] arguments) => new("node", [Runner.PeerScript(name), .. arguments]);
}
