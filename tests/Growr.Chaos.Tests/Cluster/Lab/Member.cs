using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;

namespace Growr.Chaos.Tests.Cluster;

/// <summary><c>growr run</c> under a supervisor, which starts it again when it ends by itself.</summary>
internal sealed class Member(string name, Machine machine, string[] options, MovableClock? clock, LogFile log)
{
    public const int PeerPort = 49737;

    private readonly Lock _turn = new();
    private Process? _process;
    private Task _supervising = Task.CompletedTask;
    private bool _isWanted;
    private volatile string? _greeting;

    public string Name { get; set; } = name;

    /// <summary>True for a node of its own, which is in no cluster.</summary>
    public bool IsAlone { get; init; }

    /// <summary>What its next start runs.</summary>
    public string Program { get; set; } = Shell.Growr;

    /// <summary>The connection string for its next start, unless its options have one.</summary>
    public string? Database { get; set; }

    public Machine Machine => machine;

    public MovableClock? Clock => clock;

    public string Data => Path.Combine(machine.Disk, "data");

    public Uri Http { get; } = new($"http://{machine.Address}:8080");

    public Uri Metrics => new($"http://{machine.Address}:9464/metrics");

    /// <summary>The address from which the test reads its metrics; null if it does not.</summary>
    public string? Collector { get; init; }

    public string Peer => $"{machine.Address}:{PeerPort}";

    /// <summary>Whether the process runs and has reported its start.</summary>
    public bool HasStarted => _greeting is not null;

    public string SetupCode => JsonElement.Parse(_greeting!).Text("setupCode");

    public string NodeDid => JsonElement.Parse(_greeting!).Text("nodeDid");

    /// <summary>What the newest process wrote to standard error.</summary>
    public ConcurrentQueue<string> Errors { get; } = [];

    /// <summary>The last line of each process that ended by itself.</summary>
    public ConcurrentQueue<string> OwnEnds { get; } = [];

    public void Start()
    {
        if (!_supervising.IsCompleted)
            return;
        _isWanted = true;
        _supervising = SuperviseAsync();
    }

    public async Task StartedAsync()
    {
        var endsMax = OwnEnds.Count + 10;
        await Wait.UntilAsync($"{Name} has started", () => HasStarted || OwnEnds.Count >= endsMax);
        Assert.True(OwnEnds.Count < endsMax, $"{Name} does not start: {OwnEnds.LastOrDefault()}");
    }

    /// <summary>Ends it by a signal. It stays down until <see cref="Start"/>.</summary>
    public async Task EndAsync(string signal = "KILL")
    {
        lock (_turn)
            _isWanted = false;
        await SignalAsync(signal);
        await Wait.UntilAsync($"{Name} ends after SIG{signal}", () => _supervising.IsCompleted);
        await _supervising;
    }

    public Task SignalAsync(string signal)
    {
        log.Write($"-- SIG{signal}");
        lock (_turn)
            return _process is null
                ? Task.CompletedTask
                : Shell.ScriptAsync($"kill -{signal} {_process.Id} || [ ! -d /proc/{_process.Id} ]");
    }

    private async Task SuperviseAsync()
    {
        while (Launch() is { } process)
            using (process)
            {
                await process.WaitForExitAsync();
                log.Write($"-- ended with {process.ExitCode}");
                if (clock is not null)
                    MovableClock.CleanUpAfter(process.Id);
                lock (_turn)
                {
                    (_process, _greeting) = (null, null);
                    if (_isWanted)
                        OwnEnds.Enqueue($"exit code {process.ExitCode}, {Errors.LastOrDefault()}");
                }
            }
    }

    // Earlier releases have no option for sleep.
    private string[] SleepOptions => Collector is null || Program != Shell.Growr
        ? []
        : ["--sleep-after", "2", "--metrics", Metrics.Authority, "--metrics-collector", Collector];

    private Process? Launch()
    {
        lock (_turn)
        {
            if (!_isWanted)
                return null;
            log.Write($"-- starting as {Name}");
            Errors.Clear();
            string[] cluster = IsAlone ? [] : ["--member", Name, "--cluster", $"{machine.Address}:4053"];
            string[] database = Database is null ? [] : ["--database", Database];
            // Linux shares the processors between sessions. Within one, the many threads of the busy members would
            // starve the one thread of a member that starts.
            _process = Shell.Start([
                "setsid", .. machine.Enter, "env", .. clock?.Variables ?? [], Program, "run", "--json", .. cluster,
                .. database, "--data", Data, "--http", Http.Authority, "--listen", Peer, .. options, .. SleepOptions]);
            _process.OutputDataReceived += (_, line) => Greet(line.Data);
            _process.ErrorDataReceived += (_, line) => Note(line.Data);
            _process.BeginOutputReadLine();
            _process.BeginErrorReadLine();
            return _process;
        }
    }

    private void Greet(string? line)
    {
        if (line is ['{', ..])
            (_greeting, line) = (line, "-- started");
        log.Write(line);
    }

    private void Note(string? line)
    {
        log.Write(line);
        if (line is not null)
            Errors.Enqueue(line);
    }
}
