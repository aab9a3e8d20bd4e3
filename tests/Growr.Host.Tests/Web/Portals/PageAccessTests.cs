using System.Net;
using System.Net.Http.Headers;
using System.Text.RegularExpressions;
using System.Web;
using Growr.Features.Accounts.Social;
using Growr.Host.Tests.Features.Accounts.Social;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>Who gets which page, also when things are not as usual.</summary>
public sealed class PageAccessTests(LendingHouse house) : IClassFixture<LendingHouse>
{
    /// <summary>Every page with each ID in its address, and its spreadsheet.</summary>
    internal static async Task<List<(string Place, PageClient.Shown Page)>> AllAsync(
        ApiClient person, string[] ids, string query = "")
    {
        var (client, all) = (PageClient.Of(person), new List<(string, PageClient.Shown)>());
        foreach (var place in (
            from route in PortalPages.All
            from id in ids
            from end in (string[])["", "as=csv"]
            where end == "" || route.Template is "/office/loans" or "/office/money"
            select $"{Regex.Replace(route.Template, "{(Key|Id)}", id)}?{end}{query}").Distinct())
        {
            var filled = place.Replace("{Kind}", "statement").Replace("{Part}", "terms").Replace("{Category}", "kyc");
            all.Add((place, await client.GetAsync(Regex.Replace(filled, "{\\w+}", "x"))));
        }
        return all;
    }

    [Fact]
    public async Task No_address_and_no_query_is_answered_with_a_fault()
    {
        var borrower = await house.MemberAsync("BORROWER", "+254762000001");
        var odd = string.Concat(
            "after search action from until country agent project show since prefix to wish lang amount months sort"
            .Split(' ').Concat(["back", "page", "of", "currency", "kind", "way"])
            .Select(name => $"&{name}=%00%7B0%7D%27"));
        foreach (var person in (ApiClient[])[house.Public, house.Operator, house.Admin, house.Agent, house.Investor,
            borrower])
            foreach (var query in (string[])["", odd, "&from=9999-12-31&until=0001-01-01&since=9223372036854775807"])
                Assert.All(await AllAsync(person, [house.Project, "none"], query),
                    one => Assert.True(one.Page.Status < 500, one.Place));
        using var cut = new StringContent("a",
            new MediaTypeHeaderValue("multipart/form-data") { Parameters = { new("boundary", "x") } });
        (await PageClient.Of(house.Public).SendAsync("sign-in", cut)).Says("This form could not be read.");
        Assert.Equal("", house.Log.Errors);
    }

    [Fact]
    public async Task Each_kind_of_person_opens_the_own_portal_and_no_other()
    {
        var borrower = await house.MemberAsync("BORROWER", "+254762000002");
        (ApiClient, string)[] people =
            [(house.Operator, "/node"), (house.Admin, "/office"), (house.Agent, "/office"), (house.Investor, "/invest"),
                (borrower, "/my")];
        foreach (var (person, own) in people)
        {
            Assert.Equal(own, (await PageClient.Of(person).GetAsync("")).Location);
            Assert.All((await AllAsync(person, [house.Project]))
                .Where(one => Regex.IsMatch(one.Place, "^/(node|office|invest|my)")),
                one =>
                    Assert.True(one.Place.StartsWith(own, StringComparison.Ordinal)
                        || one.Page.Status == 403, one.Place));
        }
        Assert.Equal("/session?to=%2Fmy%2Frecord", (await PageClient.Of(house.Public).GetAsync("my/record")).Location);
    }

    [Fact]
    public async Task The_front_page_is_for_guests_and_a_member_whose_token_has_ended_passes_it()
    {
        await house.MemberAsync("BORROWER", "+254762000009");
        var browser = PageClient.Of(house.Public);
        (await browser.GetAsync("")).Says("Growr is a marketplace");
        await browser.PostAsync("sign-in", "phone", "phone=+254762000009", $"pin={ApiClient.Pin}");
        browser.Cookies.Remove("__Host-growr");
        await browser.GetAsync((await browser.GetAsync("")).Location!);
        Assert.Equal("/my", (await browser.GetAsync("")).Location);
        await browser.PostAsync("sign-out", await browser.FillAsync("my", "out"));
        (await browser.GetAsync("")).Says("Growr is a marketplace");
    }

    [Fact]
    public async Task A_browser_that_has_signed_out_by_itself_gets_nothing_but_the_end_of_its_session()
    {
        const string signedOut = "__Host-growr-signed-out";
        var person = await house.MemberAsync("BORROWER", "+254762000019");
        var browser = PageClient.Of(person);
        var late = PageClient.Of(person);
        browser.Cookies[signedOut] = late.Cookies[signedOut] = "1";

        Assert.Equal("/sign-in", (await browser.GetAsync("my")).Location);
        Assert.Equal(307, (await PageClient.Of(person).GetAsync("my")).Status);
        Assert.Equal("/sign-in", (await late.GetAsync((await late.GetAsync("my")).Location!)).Location);
        Assert.Equal(200, (await browser.GetAsync("sign-in")).Status);
        Assert.Equal(200, (await late.GetAsync("sign-in")).Status);
    }

    [Fact]
    public async Task An_admin_without_an_authenticator_is_led_to_it()
    {
        var admin = PageClient.Of(house.Public);
        await admin.PostAsync("sign-in?by=email", "email", "email=second@kisumu.example",
            $"password={ApiClient.Password}");
        Assert.Equal("/me/authenticator", (await admin.GetAsync("office/loans")).Location);
    }

    [Fact]
    public async Task A_borrower_keeps_her_rights_with_an_erased_record_and_in_a_suspended_organization()
    {
        var (id, admin) = await house.OrganizationAsync("Paused");
        var (stays, goes) = (await house.MemberAsync("BORROWER", "+254762000003", by: admin),
            await house.MemberAsync("BORROWER", "+254762000004"));
        var agent = await house.MemberAsync("ORIGINATOR_AGENT", "+254762000005", by: admin);
        await goes.DataAsync("""mutation { eraseRecord(commandId: "erase") }""");
        await PageClient.Of(house.Operator).PostAsync($"node/organizations/{id}", "suspend", "reason=Unpaid");
        Assert.True(house.Node.IsSuspended(new(id)));
        foreach (var (person, place) in ((ApiClient, string)[])[(stays, "my"), (stays, "my/record"), (stays, "my/help"),
            (agent, "office"), (agent, "office/money"), (goes, "my/record"), (goes, "my/offers")])
            Assert.Equal((place, 200), (place, (await PageClient.Of(person).GetAsync(place)).Status));
        Assert.Equal("/sign-in", (await PageClient.Of(stays).PostAsync("my/record", "erase", $"secret={ApiClient.Pin}"))
            .Location);
        Assert.False(await stays.IsInAsync());
    }

    [Fact]
    public async Task A_sandbox_marks_its_spreadsheets()
    {
        var admin = PageClient.Of((await house.OrganizationAsync("Trial", isSandbox: true)).Admin);
        foreach (var place in (string[])["office/loans?as=csv", "office/money?as=csv"])
            Assert.EndsWith(",Sandbox", (await admin.GetAsync(place)).Html.TrimEnd(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_account_elsewhere_lets_in_the_browser_that_began()
    {
        await using var provider = await FakeProvider.OpenAsync();
        var port = FreePort.Find();
        var known = provider.Settings() with { RedirectUris = [$"http://127.0.0.1:{port}/sign-in/back"] };
        await using var node =
            await PortalNode.StartAsync(usual =>
                (usual with { Http = new(IPAddress.Loopback, port) }).With(new SocialSettings([known])));
        var owner = await new ApiClient(node.Api.Endpoint).SignedInAsync("registerOperator",
            $"""setupCode: "{node.Api.SetupCode}", name: "O", email: "o@a.example", password: "{ApiClient.Password}" """);
        await PageClient.Of(owner)
            .PostAsync("node/organizations", "create", "name=A", "legalName=A", "kind=Guild", "country=KE",
            "currency=KES", "timeZone=Africa/Nairobi", "adminName=Grace", "email=grace@a.example");
        var (browser, other) = (new PageClient(node.Pages), new PageClient(node.Pages));
        (await browser.GetAsync("sign-in")).Says("Sign in with Fake");
        var sent = HttpUtility.ParseQueryString(new Uri((await browser.GetAsync("sign-in/with/fake")).Location!).Query);
        provider.Clock.Now = node.Clock.GetUtcNow();
        (provider.Claims["nonce"], provider.Claims["email"], provider.Claims["email_verified"]) =
            (sent["nonce"]!, "grace@a.example", true);
        var back = $"sign-in/back?code=c&state={sent["state"]}";
        Assert.Equal(422, (await other.PostAsync(back, "back")).Status);
        Assert.Equal("/", (await browser.PostAsync(back, "back")).Location);
        (await browser.GetAsync("me/authenticator")).Says("Grace");
        (await other.GetAsync("sign-in/back?error=access_denied")).Says("The other site did not sign you in.");
    }
}
