using Growr.Actors.Common;
using Growr.Chaos.Tests.Cluster;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>A node in a process of its own, which can be killed and started again at the same addresses.</summary>
internal sealed class NodeProcess(string data, Func<string[], GrowrProcess> start) : IAsyncDisposable
{
    private readonly string _http = $"127.0.0.1:{FreePort.Find()}";
    private GrowrProcess? _process;
    private string[] _options = [];
    private string? _setupCode;

    public NodeProcess(string data, LeapingClock clock)
        : this(data, arguments => GrowrProcess.StartWith(clock.Variables, arguments)) { }

    public string Data => data;

    /// <summary>An address of its API with which its organizations have a did:web.</summary>
    public string Url => $"http://localhost:{_http.Split(':')[1]}";

    public int Port { get; } = FreePort.Find();

    /// <summary>Known after the first start.</summary>
    public string Did { get; private set; } = "";

    public ApiClient Public { get; private set; } = null!;

    /// <param name="options">By default those of the last start.</param>
    public async Task StartAsync(params string[] options)
    {
        _process = start(
        [
            "run", "--json", "--data", data, "--listen", $"127.0.0.1:{Port}", "--http", _http, "--ask-loopback",
            "--http-user-rate", "0", "--network", "test", "--visit-every", "1",
            .. _options = options is [] ? _options : options,
        ]);
        var started = await _process.JsonAsync();
        (Public, _setupCode) = (new(new(started.Text("http")!)), started.Text("setupCode"));
        Did = started.Text("nodeDid")!;
    }

    public Task<ApiClient> OperatorAsync() => Public.SignedInAsync("registerOperator",
        $"""setupCode: "{_setupCode}", name: "O", email: "o@node.example", password: "{ApiClient.Password}" """);

    /// <summary>Sends SIGKILL.</summary>
    public async Task KillAsync()
    {
        if (_process is not { Id: var id } process)
            return;
        _process = null;
        await process.DisposeAsync();
        MovableClock.CleanUpAfter(id);
    }

    public async ValueTask DisposeAsync() => await KillAsync();
}

/// <summary>The time of day of some processes, and of the test that talks to them.</summary>
internal sealed class LeapingClock(string file) : TimeProvider
{
    private readonly MovableClock _clock = new(file);
    private TimeSpan _ahead;

    /// <summary>Begins at the time of a recording.</summary>
    public LeapingClock(string file, DateTimeOffset start) : this(file)
    {
        var seconds = (int)(start - base.GetUtcNow()).TotalSeconds;
        _ahead = TimeSpan.FromSeconds(seconds);
        _clock.Move(seconds);
    }

    public Dictionary<string, string> Variables =>
        _clock.Variables.Select(one => one.Split('=', 2)).ToDictionary(one => one[0], one => one[1]);

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + _ahead;

    /// <summary>Running processes follow within two seconds.</summary>
    public Task LeapAsync(TimeSpan time)
    {
        _clock.Move((int)(_ahead += time).TotalSeconds);
        return Task.Delay(TimeSpan.FromSeconds(2));
    }
}
