using Growr.Host.Demo;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Newcomers;

public sealed class PublicProfileTests(LendingHouse house)
{
    private const string Settings = "office/settings";

    [Fact]
    public async Task A_profile_is_checked_kept_through_other_changes_and_removed_by_emptying_it()
    {
        var office = await NewOffice.OpenAsync(house, "Profiled");
        (string Field, string Refusal)[] mistakes =
        [
            ("phone=call us", "Not a phone number."),
            ("email=office", "An e-mail address is needed"),
            ("town=Ahero\u202e", "hidden control character"),
            ($"purpose={new string('x', 301)}", "Shorten this to 300 characters."),
        ];
        foreach (var (field, refusal) in mistakes)
            (await office.SendAsync(Settings, "profile", field)).Says(refusal);

        await office.DoAsync(Settings, "profile", "town= Ahero ", "phone=0711000002", "purpose=For\r\nfarmers");
        await office.DoAsync(Settings, "save", "helpContact=Ask Grace");
        var stored = house.Node.Organizations.Single(lender => lender.Name == "Profiled");
        Assert.Equal(new("Ahero", "+254 711 000002", null, "For farmers"), stored.PublicProfile);
        Assert.Equal("Ahero · +254 711 000002", stored.PublicProfile!.ContactLine());

        await office.DoAsync(Settings, "profile", "town=", "phone=", "purpose=");
        Assert.Null(house.Node.FindOrganization(stored.Id)!.PublicProfile);
    }

    [Fact, Slow]
    public async Task A_node_with_one_lender_is_its_front_page_and_shows_only_what_was_entered_for_that()
    {
        await using var node = await PortalNode.StartAsync();
        await new ApiClient(node.Api.Endpoint).SignedInAsync("registerOperator", $"""
            setupCode: "{node.Api.SetupCode}", name: "A", email: "a@b.example", password: "{ApiClient.Password}"
            """);
        var lender = DemoCommand.Cooperative(new("ahero"), 0) with { HelpContact = "Grace at home" };
        await node.Node.AddOrganizationAsync(lender);
        var guest = new PageClient(node.Pages);

        var bare = await guest.GetAsync("");
        Assert.Matches("<h1[^>]*>Ahero Growers</h1>", bare.Html);
        Assert.DoesNotMatch("Grace at home|0 loan offers", bare.Text);

        var office = await Stage.OpenAsync(node.Node, node.Clock, lender.Id);
        await office.ChangeAsync(new() { PublicProfile = DemoProfiles.Ahero });
        var published = await guest.GetAsync("");
        Assert.All(["Ahero, Kenya", "+1 202-555-0110", DemoProfiles.Ahero.Purpose!], published.Says);
        Assert.Contains("mailto:office@ahero.example", published.Html);
        (await guest.GetAsync("borrow")).Says("office@ahero.example");

        await node.Node.AddOrganizationAsync(DemoCommand.Cooperative(new("second"), 1));
        NewOffice.Lacks(await guest.GetAsync(""), "Ahero");
    }
}
