using Growr.Features.Network.Following;
using Growr.Host.Tests.Features.Network.Guests;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Network.Following;

[Slow, Collection(typeof(InBrowser)), Requires(Need.Browser)]
public sealed class FollowedPagesTests(Chromium chromium, OpenHouse open) : IClassFixture<OpenHouse>
{
    private readonly Inspector _inspector = new("");

    [Fact]
    public async Task The_office_invites_by_DID_and_is_told_whose_word_a_name_is()
    {
        var (guest, project) = (await open.GuestAsync(), await open.House.ProjectAsync("Beehives"));
        await guest.Another().AskAsync(project, contact: "<b>desk</b>@heron.example");
        await using var admin = await BrowserOfAsync(open.House.Admin);
        await admin.GoAsync($"office/projects/{project}/investors");
        await admin.SeesAsync(
            "This investor is on another node. Name and contact are their own word: check them before you sign.");
        Assert.Contains("<b>desk</b>@heron.example", await admin.TextAsync(), StringComparison.Ordinal);
        await admin.SendAsync("guest", "investorDid=did:key:cut");
        await admin.IsRefusedAsync("investorDid");
        await admin.SendAsync("guest", $"investorDid={guest.Did}");
        Assert.Equal(project, (await guest.StatementAsync()).ProjectKey.Value);
        _inspector.Report("guests");
    }

    [Fact]
    public async Task An_open_page_shows_a_repayment_and_what_is_wrong_with_the_book()
    {
        var house = open.House;
        await using var fund = await new TestNode(house.Clock)
            .StartAsync(TestNetwork.Trusting(house.Node) with { VisitEvery = TimeSpan.FromHours(1) });
        var loan = await RunningLoan.InAsync(house, house.Project);
        var funded = await FundedInvestor.InAsync(
            fund.Gate, new(house.Gate, new(house.Organization)), new(house.Project));
        await using var investor = await BrowserOfAsync(fund.Public.With(funded.Session.AccessToken));
        await investor.GoAsync($"invest/remote/{funded.Deal.Id}");
        await loan.RepayAsync("777");
        await investor.Page.Locator("#loans", new() { HasText = "777.00" }).WaitForAsync();

        var books = fund.Gate.Get<FollowedBooks>();
        var book = await books.ShownAsync(funded.Deal.OrganizationDid, funded.Deal.ProjectKey);
        await books.ChangeAsync(book!, row => (row.IsForked, row.Differs) = (true, true));
        await investor.GoAsync(investor.Place);
        await investor.SeesAsync("The lender has signed two different versions of these loans.");
        await investor.SeesAsync("These loans do not match the lender's public book.");
        _inspector.Report("following");
    }

    private async Task<Visitor> BrowserOfAsync(ApiClient person)
    {
        var browser = await chromium.Browser.NewContextAsync(new() { BaseURL = $"{new Uri(person.Endpoint, "/")}" });
        await browser.AddCookiesAsync(
            [new() { Name = "__Host-growr", Value = person.Token, Domain = "127.0.0.1", Path = "/", Secure = true }]);
        var page = await browser.NewPageAsync();
        _inspector.Listen(page);
        return new(page, WordsTests.In("en"), _inspector);
    }
}
