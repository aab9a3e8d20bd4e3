using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Host.Tests.Node.Telemetry;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Deploy;

/// <summary>The cluster of three behind its proxy, as plain processes with the settings of its files.</summary>
public sealed class CloudOriginatorTests(ITestOutputHelper output) : IAsyncDisposable
{
    private const string Folder = "compose/cloud-originator";
    private const string Compose = $"{Folder}/compose.yml";

    private static readonly JsonNode Services = ContainerTests.Yaml(Compose)["services"]!;
    private static readonly string[] Names = Services["keys"]!["command"].Deserialize<string[]>()!;

    private readonly PostgresServer _server = new();
    private readonly DeployedMachine _keys = new();
    private readonly Dictionary<string, DeployedMachine> _members = Names.ToDictionary(
        name => name,
        _ => new DeployedMachine()
    );
    private Process? _proxy;

    [Fact, Requires(Need.PostgreSql, Need.Tools)]
    public async Task A_loan_is_repaid_through_the_proxy_and_the_next_request_survives_the_death_of_its_member()
    {
        await MakeKeysAsync();
        var database = await _server.NewDatabaseAsync();
        await Task.WhenAll(Names.Select(name => _members[name].StartAsync(Settings(name, database), "run")));
        await Task.WhenAll(_members.Values.Select(member => member.AnswersAsync("/health/ready")));
        var first = _members[Names[0]];
        var client = new ApiClient(await StartProxyAsync());
        var asked = await MemberOfAsync(client);
        var organization = await LoanStory.TellAsync(client.Endpoint, first.SetupCode);

        await _members[asked].KillAsync();
        var survivors = Names.Except([asked]).Select(name => _members[name]).ToList();
        await client.DataAsync("{ __typename }");
        await Task.WhenAll(survivors.Select(member => member.AnswersAsync($"/status-lists/{organization}/1")));
        output.WriteLine($"{asked} was killed. The next request was answered, and both others serve the organization.");

        // Lines of actors are in the log as well.
        var ends = await Task.WhenAll(survivors.Select(member => member.StopAsync()));
        var log = ends.SelectMany(end => end.Errors).Select(line => JsonNode.Parse(line)!).ToList();
        Assert.NotEmpty(log);
        Assert.All(log, line => Assert.Contains((string?)line["member"], Names));
        output.WriteLine(log[0].ToJsonString());
    }

    [Fact, Requires(Need.Tools)]
    public async Task Making_keys_again_renews_certificates_and_keeps_the_shared_key_and_the_authority()
    {
        const string sums = "cd /keys; [ ! -e members-ca.key ]; sha256sum shared.key members-ca.pem node-1.pem";
        await MakeKeysAsync();
        var before = (await _keys.RunAsync(sums)).Split('\n');
        await MakeKeysAsync();
        var after = (await _keys.RunAsync(sums)).Split('\n');
        Assert.Equal(before[..2], after[..2]);
        Assert.NotEqual(before[2], after[2]);
    }

    [Fact]
    public void Each_member_names_its_own_address_and_has_a_volume_of_its_own()
    {
        foreach (var name in Names)
            Assert.Equal(AddressOf(name), ContainerTests.Settings(Compose, name)["GROWR_CLUSTER"].Split(':')[0]);
        Assert.Distinct(Names.Select(AddressOf));
        var volumes = Names.Select(name => Services[name]!["volumes"].Deserialize<string[]>()!);
        Assert.Distinct(volumes.Select(own => own.Single(volume => volume.Split(':')[1] == "/data")));
    }

    public async ValueTask DisposeAsync()
    {
        if (_proxy is not null)
        {
            _proxy.Kill();
            await _proxy.WaitForExitAsync();
            _proxy.Dispose();
        }
        foreach (var machine in _members.Values.Append(_keys))
            await machine.DisposeAsync();
        await _server.DisposeAsync();
    }

    private Task<string> MakeKeysAsync() =>
        _keys.RunAsync(
            $"""mkdir -p /keys; sh -c "$script" sh {string.Join(' ', Names)}""",
            ("script", _keys.Here(DeployFile.Text($"{Folder}/make-keys.sh")))
        );

    private Dictionary<string, string> Settings(string name, string database)
    {
        // Without mail, so that the story gets its codes.
        var settings = ContainerTests
            .Settings(Compose, name)
            .Where(one => !one.Key.StartsWith("GROWR_SMTP", StringComparison.Ordinal))
            .ToDictionary(one => one.Key, one => one.Key == "GROWR_DATA" ? one.Value : _keys.Here(one.Value));
        settings["GROWR_DATABASE"] = ContainerTests.BySocket(settings["GROWR_DATABASE"], _server, database);
        return settings;
    }

    /// <returns>The address of the API.</returns>
    private async Task<Uri> StartProxyAsync()
    {
        var (home, at) = (_keys.Here("/data"), $"http://127.0.0.1:{FreePort.Find()}");
        var text = ProxyTests.WithoutOwnNames(DeployFile.Text($"{Folder}/Caddyfile"));
        Replace("admin off", "admin off\n\tdefault_bind 127.0.0.1\n\tlog {\n\t\toutput discard\n\t}");
        foreach (var name in Names)
        {
            var port = DeployFile.Port(ContainerTests.Settings(Compose, name)["GROWR_HTTP"]);
            Replace($"{AddressOf(name)}:{port}", _members[name].Api.Authority);
        }
        Assert.DoesNotContain("10.73.", text, StringComparison.Ordinal);
        await File.WriteAllTextAsync(Path.Combine(home, "Caddyfile"), text);
        _proxy = Process.Start(
            new ProcessStartInfo(Path.Combine(DeployFile.Tools, "caddy"), "run")
            {
                WorkingDirectory = home,
                RedirectStandardError = true,
                Environment = { ["GROWR_HOST"] = at, ["XDG_DATA_HOME"] = home, ["XDG_CONFIG_HOME"] = home },
            }
        )!;
        await Wait.UntilPassesAsync(() => DeployedNode.AskAsync(new Uri($"{at}/health/ready")));
        return new Uri($"{at}/graphql");

        void Replace(string old, string by)
        {
            Assert.Contains(old, text, StringComparison.Ordinal);
            text = text.Replace(old, by, StringComparison.Ordinal);
        }
    }

    /// <summary>The member that gets the first request of all.</summary>
    private async Task<string> MemberOfAsync(ApiClient client)
    {
        await client.DataAsync("{ __typename }");
        var counts = await Task.WhenAll(Names.Select(name => Scrape.OfAsync(_members[name].Metrics)));
        return Names.Where((_, at) => counts[at].Names.Contains("growr_api_requests_total")).Single();
    }

    private static string AddressOf(string name) => (string)Services[name]!["networks"]!["default"]!["ipv4_address"]!;
}
