using System.Text.RegularExpressions;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>What happens between pages: news of a form, reloads, wrong addresses and ended sessions.</summary>
public sealed class AccessPageTests(LendingHouse house)
{
    [Fact]
    public async Task What_a_form_has_done_is_said_once_and_only_to_its_sender_on_its_page()
    {
        const string said = "The settings are saved.", cookie = "__Host-growr-done";
        var own = PageClient.Of(await house.MemberAsync("BORROWER", "+254768100001"));
        Assert.Equal("/me", (await own.PostAsync("me", "save", "locale=en")).Location);
        var next = new PageClient(house.Public.Endpoint) { Cookies = new(own.Cookies) };
        next.Cookies["__Host-growr"] = house.Admin.Token;
        await SaysNothingAsync(next, "me");
        await SaysNothingAsync(own, "my/help");
        (await own.GetAsync("me")).Says(said);
        await SaysNothingAsync(own, "me?done=1");
        own.Cookies[cookie] = "Your-loan-is-repaid!";
        await SaysNothingAsync(own, "me");

        static async Task SaysNothingAsync(PageClient client, string place) =>
            Assert.True(await client.GetAsync(place) is { Status: 200 } page && !page.Html.Contains("notice done"));
    }

    [Theory]
    [InlineData("login")]
    [InlineData("Office")]
    [InlineData("export/loans.csv")]
    public async Task A_wrong_address_is_a_page_for_browsers_and_JSON_for_programs(string place)
    {
        var client = PageClient.Of(house.Admin);
        client.Accept = "text/html, image/gif, */*";
        (await client.GetAsync(place)).Says("\"traceId\"");
        client.Accept = "text/html,application/xhtml+xml,*/*;q=0.8";
        var page = await client.GetAsync($"{place}?lang=fr");
        Assert.Equal(404, page.Status);
        page.Says(WordsTests.In("fr")["Go to the start"]);
    }

    [Fact]
    public async Task A_form_after_the_end_of_a_session_says_that_nothing_was_saved()
    {
        var person = await house.MemberAsync("BORROWER", "+254768100002");
        var client = PageClient.Of(person);
        var form = await client.FillAsync("me", "save", "locale=en");
        await person.DataAsync("mutation { logout }");
        var signIn = (await client.PostAsync((await client.PostAsync("me", form)).Location!, form)).Location!;
        (await client.GetAsync(signIn)).Says("You were signed out, and nothing was saved.");
        Assert.Equal("/me",
            (await client.PostAsync(signIn, "phone", "phone=+254768100002", $"pin={ApiClient.Pin}")).Location);
    }

    [Fact]
    public async Task The_key_outlasts_a_mistyped_code_and_the_recovery_codes_a_reload()
    {
        const string page = "me/authenticator", recovery = @"<li>(\w{4}-){2}\w{4}</li>";
        var client = PageClient.Of(await house.MemberAsync("INVESTOR", "careful@funds.example"));
        var key = Regex.Match((await client.DoAsync(page, "begin")).Html, @"secret=(\w+)").Groups[1].Value;
        var refused = await client.PostAsync(page, "confirm", "code=12345");
        Assert.Matches($"(?s)class=\"qr\".*secret={key}.*aria-invalid", refused.Html);
        var code = Totp.Code(Totp.Secret(key), Totp.StepAt(house.Clock.GetUtcNow()));
        Assert.Equal(10, Regex.Count((await client.DoAsync(page, "confirm", $"code={code}")).Html, recovery));
        Assert.Equal(10, Regex.Count((await client.GetAsync(page)).Html, recovery));
        await client.GetAsync($"{page}?kept=yes");
        Assert.DoesNotMatch(recovery, (await client.GetAsync(page)).Html);
    }

    [Fact, Slow]
    public async Task A_new_node_leads_to_its_setup_and_a_country_suggests_currency_and_zone()
    {
        const string secret = ApiClient.Password;
        await using var node = await PortalNode.StartAsync();
        var owner = new PageClient(node.Pages);
        (await owner.GetAsync("sign-in")).Says("Set up this node");
        (await owner.GetAsync("setup?for=host")).Says("At least 12 characters.");
        await owner.DoAsync("setup?for=host", "setup", $"setupCode={node.Api.SetupCode}", "name=Kofi",
            "email=k@node.example", $"secret={secret}", $"again={secret}");
        Assert.DoesNotContain("Set up this node", (await new PageClient(node.Pages).GetAsync("sign-in")).Text);

        (await CreateAsync("A", "country=UG")).Says("A · UGX · Africa/Kampala");
        Assert.Equal(ApprovalPolicy.Strict, Assert.Single(node.Node.Organizations).ApprovalPolicy);
        (await CreateAsync("B", "country=KE", "currency=Ksh", "timeZone=africa/nairobi")).Says("KES · Africa/Nairobi");
        var refused = await CreateAsync("C", "country=CD", "currency=cows");
        refused.Says("Currency: This is not a currency.");
        refused.Says("Time zone: Write one of these: Africa/Kinshasa, Africa/Lubumbashi.");
        (await CreateAsync("C", "country=KE", "name=A")).Says("Name: This node already has an organization A.");

        Task<PageClient.Shown> CreateAsync(string name, params string[] place) =>
            owner.PostAsync("node/organizations", "create",
                [$"name={name}", "legalName=L", "kind=Guild", "adminName=G", $"email={name}@a.example", .. place]);
    }
}
