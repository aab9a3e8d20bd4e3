using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;
using Growr.Web.Http;

namespace Growr.Host.Tests.Deploy;

/// <summary>Rate limits count by address, so each client's own address must reach the node.</summary>
public sealed partial class ProxyTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public static TheoryData<string> Blueprints => ["self-hosted", "cloud-originator", "cloud-investor", "mirror"];

    [Theory, MemberData(nameof(Blueprints)), Requires(Need.Tools)]
    public async Task Caddy_names_the_client_of_a_trusted_proxy_and_believes_nobody_else(string blueprint)
    {
        var file = DeployFile.Text($"compose/{blueprint}/Caddyfile");
        Assert.Equal(Client, await AddressAtNodeAsync(file, trusted: $"{Documentation} {Proxy}"));
        Assert.Equal(Proxy, await AddressAtNodeAsync(file, trusted: ""));
    }

    [Fact, Requires(Need.Tools)]
    public async Task The_proposed_lines_do_the_same_for_the_service()
    {
        var file = DeployFile.Text("systemd/Caddyfile");
        var edited = Proposal().Replace(file, "").Replace(Documentation, Proxy, StringComparison.Ordinal);
        Assert.Equal(Client, await AddressAtNodeAsync(edited, trusted: ""));
        Assert.Equal(Proxy, await AddressAtNodeAsync(file, trusted: ""));
    }

    [Theory, MemberData(nameof(Blueprints)), Requires(Need.Tools)]
    public async Task Docker_compose_gives_caddy_the_trusted_proxies_and_a_network_with_IPv6(string blueprint)
    {
        var proxy = (await DeployFile.ComposedAsync(blueprint, $"TRUSTED_PROXIES={Documentation} {Proxy}"))["proxy"]!;
        Assert.Equal($"{Documentation} {Proxy}", (string?)proxy["environment"]!["TRUSTED_PROXIES"]);
        var networks = ContainerTests.Yaml($"compose/{blueprint}/compose.yml")["networks"]!;
        Assert.Equal(
            [("clients", "true"), ("default", null)],
            proxy["networks"]!.AsObject().Select(own => (own.Key, (string?)networks[own.Key]!["enable_ipv6"])));
    }

    [Theory, Requires(Need.Tools)]
    [InlineData("compose/self-hosted")]
    [InlineData("compose/cloud-originator")]
    [InlineData("systemd")]
    public async Task Caddy_gets_a_certificate_only_for_a_name_that_the_node_knows(string example)
    {
        var port = FreePort.Find();
        var node = $"127.0.0.1:{FreePort.Find()}";
        // Caddy is its own authority here, and a further site stands in for the node.
        var options = $"local_certs\nskip_install_trust\ndefault_bind 127.0.0.1\nhttps_port {port}\n"
            + $"http_port {FreePort.Find()}\non_demand_tls {{";
        var file = DeployFile.Text($"{example}/Caddyfile").Replace("on_demand_tls {", options, StringComparison.Ordinal)
            .Replace("127.0.0.1:8081", $"127.0.0.1:{FreePort.Find()}", StringComparison.Ordinal);
        file = Site().Replace(Members().Replace(file, node), $"http://127.0.0.1:{FreePort.Find()} {{");
        _folder.Write("Caddyfile", $$"""
            {{file}}
            http://:{{node.Split(':')[1]}} {
                @unknown {
                    path {{HostNameFront.Path}}
                    not query domain=ahero.example
                }
                respond @unknown 404
                respond "{host}"
            }
            """);
        var told = await Bash.RunAsync(
            $$"""
            export XDG_DATA_HOME=$PWD XDG_CONFIG_HOME=$PWD CADDY_ADMIN=unix/$PWD/admin.sock
            "$tools/caddy" run >log 2>&1 &
            trap 'kill $!; wait' EXIT
            ask() { curl -skf --noproxy '*' --resolve "$1:{{port}}:127.0.0.1" "https://$1:{{port}}/"; }
            until ask ahero.example; do
              kill -0 $! && ((SECONDS < 60)) || { cat log; exit 1; }
              sleep 0.1
            done
            ask stranger.example || echo " $?"
            """,
            _folder.Path,
            ("tools", DeployFile.Tools));
        // With 35, curl reports a handshake that has failed.
        Assert.Equal("ahero.example 35\n", told);
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>Leaves out the sites at the end of a Caddyfile, which listen on fixed ports.</summary>
    internal static string WithoutOwnNames(string file) => file.Split("# Organizations' own host names.")[0];

    /// <summary>Asks as a proxy whose client has made up an address. A second site stands in for the node.</summary>
    private Task<string> AddressAtNodeAsync(string file, string trusted)
    {
        var site = $"http://127.0.0.1:{FreePort.Find()}";
        var node = $"http://127.0.0.1:{FreePort.Find()}";
        file = Members().Replace(WithoutOwnNames(file), new Uri(node).Authority);
        _folder.Write("Caddyfile", $$"""
            {{Site().Replace(file, $"{site} {{\n\tbind 127.0.0.1")}}
            {{node}} {
                bind 127.0.0.1
                respond "{header.X-Forwarded-For}"
            }
            """);
        return Bash.RunAsync(
            $$"""
            export XDG_DATA_HOME=$PWD XDG_CONFIG_HOME=$PWD CADDY_ADMIN=unix/$PWD/admin.sock
            "$tools/caddy" run >log 2>&1 &
            trap 'kill $!; wait' EXIT
            until curl -sf -H 'X-Forwarded-For: 198.51.100.1, {{Client}}' {{site}}; do
              kill -0 $! || { cat log; exit 1; }
              sleep 0.1
            done
            """,
            _folder.Path,
            ("tools", DeployFile.Tools),
            ("TRUSTED_PROXIES", trusted));
    }

    private const string Client = "203.0.113.9";
    private const string Proxy = "127.0.0.1";
    private const string Documentation = "192.0.2.0/24";

    [GeneratedRegex(@"^({\$GROWR_\w+}|https://loans\S+) {$", RegexOptions.Multiline)]
    private static partial Regex Site();

    [GeneratedRegex(@"[\w.]+:8080( [\w.]+:8080)*")]
    private static partial Regex Members();

    [GeneratedRegex("#(?! )(?<!\"#)")]
    private static partial Regex Proposal();
}
