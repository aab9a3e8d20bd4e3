using System.Globalization;
using System.Text.Json.Nodes;

namespace Growr.Host.Tests.Deploy;

/// <summary>The examples of a database with standbys, when a machine stays dead or Patroni is upgraded.</summary>
public sealed class DatabaseExampleTests
{
    private const string SlotLimit = "max_slot_wal_keep_size";

    private static JsonNode Patroni => DeployFile.Yaml("three-machines/templates/patroni.yml");

    [Fact]
    public void An_absent_standby_keeps_only_a_part_of_the_disk()
    {
        var kubernetes = DeployFile.Yaml("kubernetes-database/database.yaml")["spec"]!;
        var disk = GigabytesOf(kubernetes["storage"]!["size"]);

        Assert.InRange(GigabytesOf(kubernetes["postgresql"]!["parameters"]![SlotLimit]), 1, disk / 4);
        Assert.Equal(2, GigabytesOf(Patroni["bootstrap"]!["dcs"]!["postgresql"]!["parameters"]![SlotLimit]));
    }

    [Theory]
    [InlineData("cacert", "cafile"), InlineData("certfile", "certfile"), InlineData("keyfile", "keyfile")]
    public void Patroni_asks_with_the_certificate_that_it_demands(string ofClient, string ofServer) =>
        Assert.Equal((string?)Patroni["restapi"]![ofServer], (string?)Patroni["ctl"]?[ofClient]);

    private static int GigabytesOf(JsonNode? size) =>
        int.Parse(((string?)size ?? "0GB")[..^2], CultureInfo.InvariantCulture);
}
