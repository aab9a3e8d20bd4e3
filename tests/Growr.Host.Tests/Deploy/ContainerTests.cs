using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Demo;
using Growr.Host.Tests.Support;
using Npgsql;

namespace Growr.Host.Tests.Deploy;

/// <summary>The image and the files that start containers from it, checked without an engine for containers.</summary>
[Collection(typeof(OnServedStory))]
public sealed partial class ContainerTests(ServedStory originator) : IDisposable
{
    private const string SelfHosted = "compose/self-hosted/compose.yml";
    private const string Cloud = "compose/cloud-investor/compose.yml";
    private const string Mirror = "compose/mirror/compose.yml";
    private const string Cluster = "compose/cloud-originator/compose.yml";

    private static readonly string Image = DeployFile
        .Text("container/Dockerfile")
        .Replace("\\\n", "", StringComparison.Ordinal);

    private readonly TestFolder _folder = new();

    public static TheoryData<string> Files => [SelfHosted, Cloud, Mirror];

    [Theory, InlineData(SelfHosted), InlineData(Cloud), Requires(Need.PostgreSql)]
    public async Task The_program_is_ready_with_the_settings_of_its_container(string file)
    {
        await using var server = new PostgresServer();
        var settings = Settings(file);
        settings.Remove("GROWR_JOIN");      // It names another machine.
        settings["GROWR_DATA"] = Path.Combine(_folder.Path, "data");
        settings["TMPDIR"] = _folder.Path;
        if (file == Cloud)
        {
            settings["GROWR_SMTP_PASSWORD_FILE"] = _folder.Write("password", "secret\n");
            settings["GROWR_DATABASE"] = BySocket(settings["GROWR_DATABASE"], server, await server.NewDatabaseAsync());
        }
        await DeployedNode.RunAsync(settings, Words("CMD"), CheckAsync);
    }

    [Theory, MemberData(nameof(Files))]
    public void Ports_and_folders_are_those_of_the_program(string file)
    {
        var (settings, node) = (Settings(file), Service(file, "node"));
        var (api, peers) = (DeployFile.Port(settings["GROWR_HTTP"]), DeployFile.Port(settings["GROWR_LISTEN"]));
        Assert.All(Texts(node["ports"]), port => Assert.Contains(DeployFile.Port(port), new[] { api, peers }));
        Assert.Contains($"EXPOSE {api} {peers}\n", Image, StringComparison.Ordinal);
        Assert.Contains($"/dev/tcp/127.0.0.1/{api} ", Image, StringComparison.Ordinal);
        var mounted = Texts(node["volumes"]).Select(volume => volume.Split(':')[1]);
        Assert.Contains(Path.GetDirectoryName(settings["GROWR_DATA"]), mounted);
    }

    [Fact, Slow]
    public async Task The_investors_follower_prints_the_book_of_an_originator()
    {
        var given = Given(Cloud);
        given["BOOK_KEY"] = originator.Book("loans", isPublic: true).GetProperty("key").GetString()!;
        given["BOOK_PEER"] = originator.Tcp;
        var command = DeployFile.Yaml(Cloud, given)["services"]!["follower"]!["command"];
        await using var follower = GrowrProcess.Start([.. Texts(command)]);
        Assert.NotEmpty((await follower.JsonAsync()).GetProperty("key").GetString()!);
        await follower.SignalAsync("TERM");
        Assert.Equal(0, (await follower.EndAsync()).ExitCode);
    }

    [Theory, MemberData(nameof(Files))]
    public void Proxies_ask_the_port_of_the_api(string file)
    {
        var api = DeployFile.Port(Settings(file)["GROWR_HTTP"]);
        var caddy = DeployFile.Text($"{Path.GetDirectoryName(file)}/Caddyfile");
        Assert.Contains($"reverse_proxy node:{api} {{\n", caddy, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_proxy_closes_an_idle_connection_before_the_node_does()
    {
        var files = Directory.GetFiles(DeployFile.PathOf(""), "Caddyfile", SearchOption.AllDirectories);
        Assert.NotEmpty(files);
        Assert.All(files, file => Assert.Matches("transport http {[^}]*\tkeepalive 60s\n", File.ReadAllText(file)));
    }

    [Fact]
    public void Every_image_has_a_version_and_ours_that_of_the_program()
    {
        var ours = Version();
        string[] files = [SelfHosted, Cloud, Mirror, Cluster];
        var services = files.SelectMany(file => Yaml(file)["services"]!.AsObject()).Select(one => one.Value!);
        var named = services.Select(service => service["image"]).OfType<JsonNode>().Select(Text).ToList();
        Assert.Equal([$"growr:{ours}"], named.Where(name => name.Split(':')[0] == "growr").Distinct());
        Assert.All(named.Concat(Base().Matches(Image).Select(found => found.Groups[1].Value)), name =>
            Assert.Matches(@":\d+(\.\d+)*$", name)
        );
        Assert.Equal(ours, Text(DeployFile.Yaml("kubernetes/kustomization.yaml")["images"]![0]!["newTag"]));
    }

    [Theory, MemberData(nameof(Files)), InlineData(Cluster), Requires(Need.Tools)]
    public async Task Docker_compose_gives_each_node_any_setting_and_the_folder_for_backups(string file)
    {
        var services = await DeployFile.ComposedAsync(file.Split('/')[1], "GROWR_SHARE_FULL_BOOKS=true");
        var nodes = services.Where(one => one.Key.StartsWith("node", StringComparison.Ordinal)).ToList();
        Assert.NotEmpty(nodes);
        foreach (var (_, node) in nodes)
        {
            var settings = node!["environment"]!;
            Assert.Equal("true", (string?)settings["GROWR_SHARE_FULL_BOOKS"]);
            Assert.Contains(
                (Given(file)["BACKUP_FOLDER"], Text(settings["GROWR_BACKUP_TO"])),
                node["volumes"]!.AsArray().Select(volume => (Text(volume!["source"]), Text(volume["target"]))));
        }
    }

    [Theory, MemberData(nameof(Files)), InlineData(Cluster)]
    public void Every_log_has_a_limit(string file) => Assert.All(
        Yaml(file)["services"]!.AsObject(), one => Assert.NotNull(one.Value!["logging"]?["options"]?["max-size"]));

    [Fact, Requires(Need.Node)]
    public async Task A_linter_takes_the_image_and_refuses_it_with_a_misspelt_instruction()
    {
        var said = await Bash.RunAsync(
            """
            node "$linter" lint "$file" && echo taken
            sed 's/^WORKDIR/WORKDRI/' "$file" >wrong
            node "$linter" lint wrong || echo refused
            """,
            _folder.Path,
            ("linter", Path.Combine(Sources.Root, "tests/peers/node_modules/dockerfile-utils/bin/dockerfile-utils")),
            ("file", DeployFile.PathOf("container/Dockerfile"))
        );
        Assert.Matches(@"(?s)^taken\n.*Unknown instruction: WORKDRI.*refused", said);
    }

    public void Dispose() => _folder.Dispose();

    internal static string Version()
    {
        var project = File.ReadAllText(Path.Combine(Sources.Root, "src", "Program.props"));
        return VersionPrefix().Match(project).Groups[1].Value;
    }

    /// <summary>Runs the health check of the image against a node.</summary>
    private static async Task CheckAsync(Uri at)
    {
        var port = at.Port.ToString(CultureInfo.InvariantCulture);
        var check = Words("HEALTHCHECK .* CMD");
        check[^1] = check[^1].Replace("/8080 ", $"/{port} ", StringComparison.Ordinal);
        using var asked = Process.Start(check[0], check[1..]);
        await asked.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(0, asked.ExitCode);
    }

    /// <summary>The variables that the program has in the container.</summary>
    internal static Dictionary<string, string> Settings(string file, string service = "node")
    {
        Assert.Equal(".env", (string?)Service(file, service)["env_file"]);
        var settings = OfImage().Concat(Given(file)).ToDictionary();
        foreach (var (name, value) in Service(file, service)["environment"]!.AsObject())
            settings[name] = (string?)value ?? "";
        return settings;
    }

    /// <summary>The variables that the image sets.</summary>
    internal static Dictionary<string, string> OfImage() =>
        Setting().Matches(Image).ToDictionary(one => one.Groups[1].Value, one => one.Groups[2].Value);

    /// <summary>The connection string of a file, for a database of the test.</summary>
    internal static string BySocket(string written, PostgresServer server, string database)
    {
        var (asked, given) = (new NpgsqlConnectionStringBuilder(written), new NpgsqlConnectionStringBuilder(database));
        Assert.Equal("/var/run/postgresql", asked.Host);
        (asked.Host, asked.Port, asked.Database) = (server.SocketFolder, given.Port, given.Database);
        return asked.ConnectionString;
    }

    private static JsonNode Service(string file, string name) => Yaml(file)["services"]![name]!;

    internal static JsonNode Yaml(string file) => DeployFile.Yaml(file, Given(file));

    /// <summary>What the operator writes into .env.</summary>
    private static Dictionary<string, string> Given(string file) =>
        DeployFile.Variables($"{Path.GetDirectoryName(file)}/.env.example");

    /// <summary>The words of an instruction of the image.</summary>
    private static string[] Words(string instruction)
    {
        var found = Regex.Match(Image, $@"^{instruction} (\[.*\])$", RegexOptions.Multiline);
        return JsonSerializer.Deserialize<string[]>(found.Groups[1].Value)!;
    }

    private static IEnumerable<string> Texts(JsonNode? list) => list!.AsArray().Select(Text);

    private static string Text(JsonNode? value) => value!.GetValue<string>();

    [GeneratedRegex("(GROWR_[A-Z_]+)=([^ \n]+)")]
    private static partial Regex Setting();

    [GeneratedRegex("^FROM (?:--[^ ]+ )?([^ \n]+)", RegexOptions.Multiline)]
    private static partial Regex Base();

    [GeneratedRegex("<VersionPrefix>(.*)</VersionPrefix>")]
    private static partial Regex VersionPrefix();
}
