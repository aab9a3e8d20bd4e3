using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Node.Telemetry;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Deploy.DeployFile;

namespace Growr.Host.Tests.Deploy;

/// <summary>The blueprints in one network, as processes with the settings that Docker Compose gives them.</summary>
public sealed class NetworkBlueprintTests(PostgresServer server)
{
    [Fact, Requires(Need.PostgreSql, Need.Tools, Need.Deep)]
    public async Task An_investor_finds_a_project_through_the_mirror_which_has_signed_the_originators_books()
    {
        await using DeployedMachine originator = new(), mirror = new(), investor = new();
        var (lender, witness) = (await DidOfAsync(originator), await DidOfAsync(mirror));
        await StartAsync(mirror, "mirror", $"GROWR_JOIN=\nGROWR_TRUST={lender}");
        var join = $"GROWR_JOIN={mirror.Tcp}\nGROWR_TRUST={witness}";
        await Task.WhenAll(
            StartAsync(originator, "self-hosted", $"{join}\nGROWR_NETWORK=example\nGROWR_WITNESS={witness}"),
            StartAsync(investor, "cloud-investor", join));
        await LoanStory.TellAsync(originator.Api, originator.SetupCode);

        var fund = new ApiClient(investor.Api);
        await Wait.UntilPassesAsync(async () =>
        {
            Assert.Equal(["Dairy goats"], await fund.ListAsync("networkProjects", "name"));
            var did = Assert.Single(await fund.ListAsync("networkOrganizations", "did"));
            var record = await fund.FieldAsync($$"""reputation(organizationDid: "{{did}}") { cosignatures }""");
            Assert.NotEmpty(record.GetProperty("cosignatures").EnumerateArray());
            var seen = await Scrape.OfAsync(mirror.Metrics);
            Assert.InRange(seen["growr_network_mirror_used_bytes"], 1, seen["growr_network_mirror_limit_bytes"]);
        });
        await Task.WhenAll(investor.StopAsync(), originator.StopAsync(), mirror.StopAsync());
    }

    [Fact, Requires(Need.Tools)]
    public async Task An_investor_without_a_network_can_still_run_the_follower()
    {
        var services = await ComposedAsync("cloud-investor", "GROWR_NETWORK=\nBOOK_KEY=key\nBOOK_PEER=peer");
        Assert.Equal(
            "book follow key --peer peer --json", string.Join(' ', services["follower"]!["command"]!.AsArray()));
        Assert.Equal("", (string?)services["node"]!["environment"]!["GROWR_NETWORK_ADDRESS"]);
        Assert.Equal(1, (int?)services["follower"]!["scale"]);
        Assert.Equal(0, (int?)(await ComposedAsync("cloud-investor", ""))["follower"]!["scale"]);
    }

    [Theory, InlineData("cloud-originator", 3), InlineData("cloud-investor", 1), InlineData("mirror", 1)]
    [Requires(Need.Tools)]
    public async Task Each_process_tells_the_network_the_port_that_leads_to_it(string blueprint, int count)
    {
        var services = await ComposedAsync(blueprint, "GROWR_NETWORK=example\nGROWR_HOST=a.example");
        Assert.Equal(count, services.Select(one => one.Value!).Count(node =>
            (string?)node["environment"]?["GROWR_NETWORK_ADDRESS"] == $"a.example:{node["ports"]?[0]!["published"]}"));
    }

    private static async Task<string> DidOfAsync(DeployedMachine machine) =>
        (await machine.RunAsync("growr network id --data /data/growr")).Trim();

    private async Task StartAsync(DeployedMachine machine, string blueprint, string lines)
    {
        var settings = ContainerTests.OfImage();
        // Public names and the mail server are on other machines.
        foreach (var (name, value) in (await ComposedAsync(blueprint, lines))["node"]!["environment"]!.AsObject())
            if (name is not ("GROWR_PUBLIC_URL" or "GROWR_NETWORK_ADDRESS") && !name.Contains("SMTP"))
                settings[name] = (string)value!;
        if (settings.TryGetValue("GROWR_DATABASE", out var database))
            settings["GROWR_DATABASE"] = ContainerTests.BySocket(database, server, await server.NewDatabaseAsync());
        await machine.StartAsync(settings, "run", "--ask-loopback", "--visit-every", "1");
    }
}
