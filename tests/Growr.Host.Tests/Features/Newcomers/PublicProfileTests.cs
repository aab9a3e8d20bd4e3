using Growr.Host.Tests.Features.Loans;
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
}
