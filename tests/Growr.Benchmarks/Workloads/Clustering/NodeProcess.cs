using System.Diagnostics;
using System.Text.Json;

namespace Growr.Benchmarks.Workloads.Clustering;

/// <summary>One <c>growr run</c>, and what it uses of the machine.</summary>
internal sealed class NodeProcess(string program, string folder, string[] options) : IDisposable
{
    private readonly long _began = Stopwatch.GetTimestamp();
    private readonly Process _process = Process.Start(
        new ProcessStartInfo(program, ["run", "--data", folder, .. Always, .. options])
        {
            RedirectStandardOutput = true,
        })!;

    private JsonElement _ready;

    public Uri Endpoint { get; private set; } = null!;

    public string SetupCode => _ready.GetProperty("setupCode").GetString()!;

    /// <summary>From the start of the process to its first answer.</summary>
    public TimeSpan Started { get; private set; }

    public int Id => _process.Id;

    public TimeSpan Processor => Refreshed().TotalProcessorTime;

    public double ResidentMegabytes => Refreshed().WorkingSet64 / 1e6;

    public async Task ReadyAsync(CancellationToken stop)
    {
        _ready = JsonElement.Parse(await _process.StandardOutput.ReadLineAsync(stop)
            ?? throw new InvalidOperationException("The node ended before it was ready."));
        Endpoint = new Uri(_ready.GetProperty("http").GetString()!);
        await new Client([this], stop).AskAsync("{ __typename }");
        Started = Stopwatch.GetElapsedTime(_began);
    }

    public void Kill()
    {
        _process.Kill();
        _process.WaitForExit();
    }

    public void Dispose()
    {
        Kill();
        _process.Dispose();
    }

    private Process Refreshed()
    {
        _process.Refresh();
        return _process;
    }

    private static readonly string[] Always =
        ["--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--http-user-rate", "0", "--json"];
}
