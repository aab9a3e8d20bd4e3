using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

/// <summary>The file of the organizations, as this release and earlier ones write it.</summary>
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

    [Theory]
    [InlineData("{}", ApprovalPolicy.Strict, true)]
    [InlineData("""{"hasSafeguards":true}""", ApprovalPolicy.Strict, true)]
    [InlineData("""{"approvalPolicy":"SOLE","hasSafeguards":true}""", ApprovalPolicy.Sole, false)]
    [InlineData("""
        {"approvalPolicy":"STRICT","policyRequests":[{"id":"r","by":"a","policy":"BASIC","adminId":null}]}
        """, ApprovalPolicy.Strict, false)]
    public void BASIC_is_read_as_STRICT_and_a_request_for_it_is_dropped(
        string members, ApprovalPolicy policy, bool mayChooseSole)
    {
        var stored = JsonSerializer.SerializeToNode(Ahero(), OrganizationFile.Options)!.AsObject();
        stored.Remove("approvalPolicy");
        foreach (var (name, value) in JsonNode.Parse(members)!.AsObject())
            stored[name] = value?.DeepClone();

        var read = Assert.Single(OrganizationFile.Parse(Encoding.UTF8.GetBytes($"[{stored}]")));

        Assert.Equal(policy, read.ApprovalPolicy);
        Assert.Equal(mayChooseSole, read.MayChooseSole);
        Assert.Empty(read.PolicyRequests ?? []);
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
        "approvalPolicy",
    ];
}
