using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

/// <summary>The file of the organizations, which the first release refuses when it finds a member that it does not know.</summary>
public sealed class StoredOrganizationTests
{
    [Fact]
    public void What_an_organization_does_not_use_is_not_stored()
    {
        using var folder = new TestFolder();
        new OrganizationFile(folder.Path).Add(Ahero());
        var stored = JsonElement.Parse(File.ReadAllText(Path.Combine(folder.Path, "organizations.json")));
        var one =
            stored.ValueKind == JsonValueKind.Array
                ? stored[0]
                : stored.EnumerateObject().First(member => member.Value.ValueKind == JsonValueKind.Array).Value[0];
        Assert.Subset(Released.ToHashSet(), one.EnumerateObject().Select(member => member.Name).ToHashSet());
    }

    private static Organization Ahero() =>
        new()
        {
            Id = new TenantId("coop"),
            Name = "Ahero",
            LegalName = "Ahero Growers",
            Kind = OrganizationKind.Cooperative,
            Country = "KE",
            TimeZone = "Africa/Nairobi",
            Locale = "en",
            Currency = Currency.Parse("KES"),
        };

    private static readonly string[] Released =
    [
        "id",
        "name",
        "legalName",
        "kind",
        "country",
        "timeZone",
        "locale",
        "currency",
        "status",
        "statusReason",
        "profileForm",
        "supportUntil",
        "version",
        "done",
    ];
}
