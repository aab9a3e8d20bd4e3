using System.Text.Json.Nodes;

namespace Growr.Host.Tests.Deploy;

/// <summary>Slow uploads and downloads wait in temporary files, so no example keeps those in memory.</summary>
public sealed class TemporaryFileTests
{
    [Theory]
    [InlineData("self-hosted", "node"), InlineData("cloud-investor", "node"), InlineData("mirror", "node")]
    [InlineData("cloud-originator", "node-1"), InlineData("cloud-originator", "node-2")]
    [InlineData("cloud-originator", "node-3")]
    public void Compose_keeps_them_in_a_volume(string example, string service) =>
        AssertInVolume(ContainerTests.Yaml($"compose/{example}/compose.yml")["services"]![service]!);

    [Fact]
    public void Umbrel_keeps_them_in_a_volume()
    {
        var given = new Dictionary<string, string> { ["APP_DATA_DIR"] = "/app" };
        AssertInVolume(DeployFile.Yaml("umbrel/growr/docker-compose.yml", given)["services"]!["node"]!);
    }

    [Fact]
    public void Kubernetes_keeps_them_on_the_disk_of_the_machine()
    {
        var volumes = DeployFile.Yaml("kubernetes/node.yaml")["spec"]!["template"]!["spec"]!["volumes"]!.AsArray();
        Assert.Empty(volumes.Single(volume => (string?)volume!["name"] == "tmp")!["emptyDir"]!.AsObject());
    }

    [Fact]
    public void Systemd_keeps_them_in_the_private_folder_that_is_on_a_disk()
    {
        var unit = DeployFile.Text("systemd/growr.service").Split('\n');
        Assert.Contains("Environment=TMPDIR=/var/tmp", unit);
        Assert.Contains("PrivateTmp=yes", unit);
    }

    private static void AssertInVolume(JsonNode node) => Assert.Contains(
        (string?)node["environment"]!["TMPDIR"] ?? "/tmp",
        node["volumes"]!.AsArray().Select(volume => ((string)volume!).Split(':')[1]));
}
