using System.Text.RegularExpressions;
using Growr.Features.Network;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Newcomers;

[Slow]
public sealed class StrangerOnMirrorTests
{
    private const string Phone = "+254733200001";

    [Fact]
    public async Task A_stranger_finds_a_lender_on_a_mirror_and_is_invited_without_scripts()
    {
        await using var inbox = await TextInbox.OpenAsync();
        await using var house = new LendingHouse { Inbox = inbox, Changed = usual => usual.In(TestNetwork.Usual) };
        var office = await NewOffice.OpenAsync(house, "Hillside");
        var key = NewOffice.KeyOf(await office.ProjectAsync("open=yes", "isPublic=yes", "isOpenToNewcomers=yes"));
        await using var mirror = await new TestNode(house.Clock)
            .StartAsync(TestNetwork.Trusting(house.Node) with { IsMirror = true });
        await Wait.UntilAsync(async () => await OffersAsync(mirror.Public) != "[]");
        Assert.Matches("did:key:.*\"url\":null", await OffersAsync(mirror.Public));
        Assert.Equal(await OffersAsync(house.Public), await OffersAsync(mirror.Public));
        var (there, here) = (PageClient.Of(mirror.Public), PageClient.Of(house.Public));
        (await there.GetAsync("")).Says("1 loan offer");
        (await there.GetAsync("borrow?amount=500")).Says("Offers range from KES 1,000 to KES 20,000");
        Assert.Equal(404, (await there.GetAsync($"borrow/{key}")).Status);
        (await there.GetAsync("borrow")).Says("This lender has published no way to reach it.");

        await office.DoAsync("office/settings", "profile", "town=<img src=//x.example>", "phone=0711000002");
        await house.Gate.Get<OwnManifest>().RenewAsync();
        await mirror.Gate.VisitAsync(house.Node.Did());
        foreach (var place in (string[])["", "borrow"])
        {
            var shown = await there.GetAsync(place);
            Assert.All(["<img src=//x.example>, Kenya", "+254 711 000002", "This contact is unchecked"], shown.Says);
            Assert.DoesNotMatch("<img src=//|tel:", shown.Html);
        }

        await mirror.Gate.Get<KnownNodes>().ChangeAsync(house.Node.Did(), row => row.Domain = "hill.example");
        var list = await there.GetAsync("borrow?amount=20,000&months=12");
        Assert.All(["Hillside", "A year, with all costs 12."], list.Says);
        var page = Regex.Match(list.Html, "https://hill.example/([^\"]+)").Groups[1].Value.Replace("&amp;", "&");
        var asked = await here.DoAsync(page, "join", "name=Amina Said", $"phone={Phone}");
        Assert.All([$"it will contact {Phone}.", "KES 20,000.00", "With all costs, that is 12."], asked.Says);

        (await office.Pages.GetAsync("office/inbox")).Says("Amina Said asks to join");
        Assert.Empty(inbox.Unread(Phone));
        (await office.DoAsync("office/newcomers", "member:")).Says("The person is invited.");
        var member = await house.Public.SignedInAsync("registerBorrower",
            $"""phone: "{Phone}", otp: "{await inbox.CodeAsync(Phone)}", pin: "{ApiClient.Pin}" """);
        (await PageClient.Of(member).GetAsync("my/offers")).Says("Goats");
    }

    private static async Task<string> OffersAsync(ApiClient anybody) => (await anybody.FieldAsync("""
        loanOffers(amount: { amount: "20000", currency: "KES" }, months: 12, country: "KE") {
          projectKey organizationDid yearlyRate totalCost { amount } instalment { amount } categories url }
        """)).GetRawText();
}
