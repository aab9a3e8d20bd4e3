using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Deploy;

/// <summary>The service of systemd.</summary>
public sealed partial class ServiceTests : IDisposable
{
    private static readonly string Unit = DeployFile.Text("systemd/growr.service");
    private readonly TestFolder _state = new();

    [Fact, Slow]
    public async Task The_program_is_ready_with_the_settings_of_the_service()
    {
        var arguments = Start().Match(Unit).Groups[1].Value.Replace("%S", _state.Path, StringComparison.Ordinal);
        await DeployedNode.RunAsync(DeployFile.Variables("systemd/growr.env"), arguments.Split(' '));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Settings_that_are_proposed_are_understood()
    {
        var proposed = Proposed()
            .Matches(DeployFile.Text("systemd/growr.env"))
            .GroupBy(one => one.Groups[1].Value)
            .ToDictionary(lines => lines.Key, lines => lines.Last().Groups[2].Value);
        // A database of the test: the one that is proposed is nobody's here.
        await using var server = new PostgresServer();
        proposed["GROWR_DATABASE"] = await server.NewDatabaseAsync();
        Assert.True(proposed.Remove("GROWR_JOIN"));     // It names another machine.
        // The rails get a place on this machine.
        var here = $"127.0.0.1:{FreePort.Find()}";
        foreach (var name in (string[])["GROWR_BITCOIN_RPC", "GROWR_ROOTSTOCK_RPC", "GROWR_NOSTR_RELAY"])
            proposed[name] = proposed[name].Replace(new Uri(proposed[name]).Authority, here, StringComparison.Ordinal);
        proposed["GROWR_RATES"] =
            string.Join(',', proposed["GROWR_RATES"].Split(',').Select(name => $"{name}=http://{here}/{name}"));
        proposed["GROWR_PUBLIC_URL"] = DeployFile.Variables("systemd/growr.env")["GROWR_PUBLIC_URL"];
        proposed["GROWR_HTTP"] = "127.0.0.1:0";
        await DeployedNode.RunAsync(proposed, ["run", "--data", _state.Path, "--listen", "127.0.0.1:0"]);
    }

    [Fact]
    public void The_service_can_write_its_backups_and_its_proxy_asks_the_api()
    {
        var settings = DeployFile.Variables("systemd/growr.env");
        Assert.Contains($"ReadWritePaths=-{settings["GROWR_BACKUP_TO"]}", Unit.Split('\n'));
        Assert.Contains(
            $"\n{settings["GROWR_PUBLIC_URL"]} {{\n\treverse_proxy {settings["GROWR_HTTP"]} {{\n",
            DeployFile.Text("systemd/Caddyfile"), StringComparison.Ordinal);
    }

    [Fact, Requires(Need.Tools)]
    public async Task Systemd_takes_the_service()
    {
        var program = Path.Combine(AppContext.BaseDirectory, "growr");
        var unit = _state.Write("growr.service", Unit.Replace("/opt/growr/growr", program, StringComparison.Ordinal));
        await Bash.RunAsync(
            """
            systemd-analyze verify --man=no "$unit" 2>&1 | tee said
            if grep -F growr.service said; then exit 1; fi
            systemd-analyze security --offline=true --threshold=30 "$unit"
            """,
            _state.Path,
            ("unit", unit)
        );
    }

    public void Dispose() => _state.Dispose();

    [GeneratedRegex("^ExecStart=/opt/growr/growr (.*)$", RegexOptions.Multiline)]
    private static partial Regex Start();

    [GeneratedRegex("^#(GROWR_[A-Z_]+)=(.*)$", RegexOptions.Multiline)]
    private static partial Regex Proposed();
}
