using System.Text.Json;
using System.Text.RegularExpressions;
using Growr.Features.Backups.Age;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Deploy;

/// <summary>
/// Plays a machine or container of deploy/: its folders are below one of the test, and each of its addresses is a free
/// port on loopback.
/// </summary>
internal sealed partial class DeployedMachine : IAsyncDisposable
{
    // The members of a cluster need the same one.
    private static readonly string Recipient = $"{RecoveryKey.New().Recipient}";

    private readonly TestFolder _root = new();
    private GrowrProcess? _growr;
    private JsonElement _ready;

    public GrowrProcess Growr => _growr!;

    public Uri Api => new(_ready.GetProperty("http").GetString()!);

    public Uri Metrics => new(_ready.GetProperty("metrics").GetString()!);

    public string Tcp => _ready.GetProperty("tcp").GetString()!;

    public string SetupCode => _ready.GetProperty("setupCode").GetString()!;

    /// <summary>A text with the machine's paths as they are here.</summary>
    public string Here(string text) => Mounted().Replace(text, found => _root.Path + found.Value);

    public Task<string> RunAsync(string script, params (string Name, string Value)[] variables) =>
        Bash.RunAsync(
            Here(script),
            _root.Path,
            [("PATH", $"{AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}"), .. variables]
        );

    /// <summary>Starts the program, each time at new addresses.</summary>
    public async Task StartAsync(IReadOnlyDictionary<string, string> settings, params string[] arguments)
    {
        var here = settings.ToDictionary(one => one.Key, Moved);
        DeployedNode.KeepBackupsHere(here, Path.Combine(_root.Path, "backups"));
        if (here.ContainsKey("GROWR_BACKUP_TO"))
            here["GROWR_BACKUP_RECIPIENT"] = Recipient;
        _growr = GrowrProcess.StartWith(here, [.. arguments, "--json"]);
        _ready = await _growr.JsonAsync();
    }

    /// <summary>Asks until a path is answered with success, as a probe does.</summary>
    public Task AnswersAsync(string path) =>
        Wait.UntilPassesAsync(async () => Assert.NotEmpty(await DeployedNode.AskAsync(new Uri(Api, path))));

    /// <summary>Stops it as a supervisor does, and checks that it has understood every setting.</summary>
    public async Task<GrowrResult> StopAsync()
    {
        await Growr.SignalAsync("TERM");
        var end = await Growr.EndAsync();
        Assert.True(end.ExitCode == 0, string.Join('\n', end.Errors));
        Assert.DoesNotContain(end.Errors, line => line.Contains("is not a setting", StringComparison.Ordinal));
        return end;
    }

    public async Task KillAsync()
    {
        if (_growr is not null)
            await _growr.DisposeAsync();
        _growr = null;
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        _root.Dispose();
    }

    // Only members must know their ports before they listen.
    private string Moved(KeyValuePair<string, string> setting) =>
        !Place().IsMatch(setting.Value) || setting.Key == "GROWR_JOIN" ? Here(setting.Value)
        : setting.Key.StartsWith("GROWR_CLUSTER", StringComparison.Ordinal) ? $"127.0.0.1:{FreePort.Find()}"
        : "127.0.0.1:0";

    /// <summary>A command that makes tls.crt and tls.key.</summary>
    public const string MakeCertificate =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 1 -subj /CN=node.example "
        + "-keyout tls.key -out tls.crt";

    [GeneratedRegex(@"(?<=^|[\s"">])/(data|keys|tls|members|private|etc/growr)\b")]
    private static partial Regex Mounted();

    [GeneratedRegex(@"^(\d+\.){3}\d+:\d+$")]
    private static partial Regex Place();
}
