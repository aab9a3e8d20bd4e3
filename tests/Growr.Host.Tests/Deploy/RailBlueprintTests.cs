using System.Text.RegularExpressions;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Integrations;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Deploy;

public sealed class RailBlueprintTests
{
    private static readonly string[] Secrets = ["GROWR_BITCOIN_RPC_AUTH", "GROWR_ROOTSTOCK_RPC"];

    // From the program, so that a new option of a rail is missed in no blueprint.
    private static readonly string[] All =
    [
        .. RunCommand.Build(TextWriter.Null, TextWriter.Null).Options.Select(option => option.Name[2..])
            .Where(name => Regex.IsMatch(name, "^(bitcoin|lightning|rootstock|nostr|rates|explorer)"))
            .Select(name => $"GROWR_{name.Replace('-', '_').ToUpperInvariant()}").Union(Secrets).Order(),
    ];

    public static TheoryData<string> Folders =>
        [.. Directory.GetDirectories(DeployFile.PathOf("compose")).Select(one => $"compose/{Path.GetFileName(one)}")];

    [Theory, MemberData(nameof(Folders))]
    public void Compose_has_them_as_comments(string folder) =>
        Assert.Equal(All, Examples($"{folder}/.env.example").Keys.Order());

    [Theory, InlineData("systemd/growr.env"), InlineData("umbrel/growr/settings.env")]
    public void Files_of_settings_have_them_as_comments(string file) => Assert.Equal(All, Examples(file).Keys.Order());

    [Fact]
    public void Kubernetes_keeps_the_secrets_out_of_its_config_map()
    {
        Assert.Equal(Secrets, Examples("kubernetes/secrets.env").Keys);
        Assert.Equal(All.Except(Secrets), Examples("kubernetes/settings.env").Keys.Order());
    }

    [Fact, Slow]
    public async Task The_program_is_ready_with_all_examples_switched_on()
    {
        using var folder = new TestFolder();
        await using var peer = await WebhookInbox.OpenAsync();
        var settings = ContainerTests.Settings("compose/self-hosted/compose.yml");
        foreach (var (name, value) in Examples("compose/self-hosted/.env.example"))
            settings[name] = name == "GROWR_RATES"
                ? Regex.Replace(value, @"\w+", $"$0=http://{peer.Url.Authority}/$0")
                : Regex.Replace(value, @"\w+\.example\.org(:\d+)?", peer.Url.Authority);
        (settings["GROWR_DATA"], settings["GROWR_ASK_LOOPBACK"]) = (Path.Combine(folder.Path, "data"), "true");
        await DeployedNode.RunAsync(settings, ["run"]);
    }

    private static Dictionary<string, string> Examples(string file)
    {
        Assert.Empty(DeployFile.Variables(file).Keys.Intersect(All));
        return Regex.Matches(DeployFile.Text(file), @"^#(\w+)=(.*)$", RegexOptions.Multiline)
            .Where(one => All.Contains(one.Groups[1].Value))
            .ToDictionary(one => one.Groups[1].Value, one => one.Groups[2].Value);
    }
}
