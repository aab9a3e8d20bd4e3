using System.Text.Json.Nodes;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Host.Tests.Features.Network.Watching;

namespace Growr.Host.Tests.Features.Newcomers;

/// <summary>The profile and the due dates in another node's manifest.</summary>
public sealed class ListedLenderTests
{
    private static readonly ListedDueDates Dates = new(new("p"), new(2026, 3, 1), new(2026, 6, 12));

    private readonly Ed25519Signer _signer = new(ScriptedBook.NewKey());

    [Theory]
    [InlineData("profile", "7")]
    [InlineData("profile", """{"town":["Ahero"]}""")]
    [InlineData("profile", """{"town":" \n "}""")]
    [InlineData("dueDates", "[null]")]
    [InlineData("dueDates", """[{"project":"no key!","firstOn":"2026-03-01","lastOn":"2026-06-12"}]""")]
    [InlineData("dueDates", """[{"project":"p","firstOn":"soon"}]""")]
    [InlineData("dueDates", """[{"project":"p","firstOn":"2030-03-01","lastOn":"2020-06-12"}]""")]
    public void A_malformed_field_counts_as_missing_and_hides_no_lender(string field, string json)
    {
        var manifest = Read(field, JsonNode.Parse(json));

        Assert.Null(manifest.Profile);
        Assert.Null(manifest.DueDatesOf(Dates.Project));
        Assert.Equal("Hillside", OrganizationManifest.ReadStored(manifest.Text).Name);
    }

    [Fact]
    public void A_profile_loses_its_control_characters_and_overlong_texts() => Assert.Equal(
        new("Ahero town"),
        Read("profile", new JsonObject { ["town"] = "Ahero\u202etown", ["phone"] = new string('1', 121) }).Profile);

    [Fact]
    public void A_lender_with_very_many_due_dates_stays_readable()
    {
        var manifest = Read("profile", null) with { DueDates = [.. Enumerable.Repeat(Dates, 1_000)] };

        Assert.True(OrganizationManifest.TryRead(manifest.Sign(_signer).Text, out var read));
        Assert.Equal(Dates, read.DueDatesOf(Dates.Project));
    }

    [Fact]
    public void A_project_offers_senior_capital_only_until_its_repayment_begins()
    {
        var project = ListedProject.Read(ScriptedLender.Row("p", "Goats"))!;

        Assert.Equal(Dates.LastOn, project.WithDueDates(Dates, Dates.FirstOn).CapitalDueOn);
        Assert.True(project.WithDueDates(Dates, Dates.FirstOn).TakesCapital);
        Assert.False(project.WithDueDates(Dates, Dates.FirstOn.AddDays(1)).TakesCapital);
    }

    private OrganizationManifest Read(string field, JsonNode? value)
    {
        var said = JsonNode.Parse("""{"node":"n","id":"lender","name":"Hillside","country":"KE","books":[]}""")!;
        said[field] = value;
        var text = SignedForm.Sign(OrganizationManifest.Type, said, _signer);
        Assert.True(OrganizationManifest.TryRead(text, out var manifest));
        return manifest;
    }
}
