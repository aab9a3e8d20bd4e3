using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using System.Threading.Channels;

namespace Growr.Benchmarks.Workloads.Clustering;

/// <summary>One <c>growr run</c>, and what it uses of the machine.</summary>
internal sealed class NodeProcess : IDisposable
{
    private readonly long _began = Stopwatch.GetTimestamp();
    private readonly Channel<(string, TimeSpan)> _closed = Channel.CreateUnbounded<(string, TimeSpan)>();
    private readonly Process _process;
    private readonly string? _methodsFolder;
    private readonly Lock _killing = new();
    private JsonElement _ready;
    private bool _isKilled;

    /// <summary>Starts it. With a folder for that, the runtime lists each method that it compiles.</summary>
    public NodeProcess(
        string program, string folder, string[] options, string? methodsFolder, int httpPort,
        Dictionary<string, string> variables)
    {
        Endpoint = new($"http://127.0.0.1:{httpPort}/graphql");
        string[] arguments = ["run", "--data", folder, "--http", Endpoint.Authority, .. Always, .. options];
        (Program, Folder, Options, _methodsFolder) = (program, folder, options, methodsFolder);
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["DOTNET_PerfMapEnabled"] = methodsFolder is null ? "0" : "3",
                ["DOTNET_PerfMapJitDumpPath"] = methodsFolder,
            },
        };
        foreach (var (name, value) in variables) start.Environment[name] = value;
        _process = Process.Start(start)!;
        _process.ErrorDataReceived += (_, line) =>
        {
            if (line.Data is null) _closed.Writer.TryComplete();
            else if (line.Data.EndsWith(" is closed.", StringComparison.Ordinal)) NoteClosed(line.Data);
            else Console.Error.WriteLine(line.Data);
        };
        _process.BeginErrorReadLine();
    }

    public string Program { get; }

    public string Folder { get; }

    public string[] Options { get; }

    public Uri Endpoint { get; private set; }

    public string SetupCode => _ready.GetProperty("setupCode").GetString()!;

    public string PeerAddress => _ready.GetProperty("tcp").GetString()!;

    /// <summary>From the start of the process to its first answer.</summary>
    public TimeSpan Started { get; private set; }

    public TimeSpan Age => Stopwatch.GetElapsedTime(_began);

    public int Id => _process.Id;

    public TimeSpan Processor => Refreshed().TotalProcessorTime;

    public double ResidentMegabytes => Refreshed().WorkingSet64 / 1e6;

    /// <summary>Resident memory without mapped files, which the system can take back.</summary>
    public double AnonymousMegabytes => double.Parse(
        File.ReadLines($"/proc/{Id}/status").Single(line => line.StartsWith("RssAnon:", StringComparison.Ordinal))
            .Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries)[1],
        CultureInfo.InvariantCulture) * 1024 / 1e6;

    public double PeakMegabytes => Refreshed().PeakWorkingSet64 / 1e6;

    public int CompiledMethods => File.ReadLines($"{_methodsFolder}/perf-{Id}.map")
        .Count(line => line.EndsWith(']') && !line.EndsWith("[PreJIT]", StringComparison.Ordinal));

    /// <summary>What the node has said of each day that it closed, and its processor time until then.</summary>
    public ChannelReader<(string Line, TimeSpan Processor)> ClosedDays => _closed.Reader;

    /// <summary>The key of a public book.</summary>
    public string KeyOf(string book, string organization) => _ready.GetProperty("books").EnumerateArray()
        .Single(one => $"{one.GetProperty("name")}" == book && $"{one.GetProperty("organization")}" == organization)
        .GetProperty("key").GetString()!;

    public async Task ReadyAsync(CancellationToken stop)
    {
        await ListeningAsync(stop);
        await new Client([this], stop).AskAsync("{ __typename }");
        Started = Age;
    }

    /// <summary>In place of <see cref="ReadyAsync"/>: waits as a load balancer does, and asks the API nothing.
    /// </summary>
    /// <remarks>It needs a fixed port, because a large node names its address only when it has listed all books.
    /// </remarks>
    public async Task HealthyAsync(CancellationToken stop)
    {
        _process.BeginOutputReadLine();
        using var http = new HttpClient();
        for (var began = Stopwatch.StartNew(); began.Elapsed < TimeSpan.FromMinutes(15); await Task.Delay(50, stop))
        {
            try
            {
                using var answer = await http.GetAsync(new Uri(Endpoint, "/health/ready"), stop);
                if (answer.IsSuccessStatusCode) return;
            }
            catch (HttpRequestException) when (!_process.HasExited) { }     // it does not listen yet
        }
        throw new TimeoutException("The node does not become ready.");
    }

    /// <summary>Ends it as an operator does.</summary>
    public async Task StopAsync(CancellationToken stop)
    {
        await Shell.RunAsync("kill $1", [$"{Id}"], stop);
        await _process.WaitForExitAsync(stop);
    }

    public void Kill()
    {
        lock (_killing) _isKilled = true;
        _process.Kill();
        _process.WaitForExit();
    }

    public void Dispose()
    {
        Kill();
        _process.Dispose();
    }

    private async Task ListeningAsync(CancellationToken stop)
    {
        _ready = JsonElement.Parse(await _process.StandardOutput.ReadLineAsync(stop)
            ?? throw new InvalidOperationException("The node ended before it was ready."));
        Endpoint = new Uri(_ready.GetProperty("http").GetString()!);
    }

    // Lines still arrive after a kill, when the processor time can no longer be read.
    private void NoteClosed(string line)
    {
        lock (_killing)
            if (!_isKilled) _closed.Writer.TryWrite((line, Processor));
    }

    private Process Refreshed()
    {
        _process.Refresh();
        return _process;
    }

    private static readonly string[] Always = ["--listen", "127.0.0.1:0", "--http-user-rate", "0", "--json"];
}
