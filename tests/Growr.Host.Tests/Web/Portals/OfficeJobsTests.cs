using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Sheets;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The office finds each job by its name.</summary>
[Slow]
public sealed class OfficeJobsTests(CashPhoneHouse house) : IClassFixture<CashPhoneHouse>
{
    private Lender Lender => house.Lender;

    private Scene Scene => new(new(), house.Portal, Lender);

    [Fact]
    public async Task Each_link_of_the_menu_under_Money_opens_a_page_with_its_name_for_admins_only()
    {
        var admin = await AdminAsync();
        var agent = await Scene.BrowserAsync(Lender.Agent.Caller);
        var menu = Regex.Match((await admin.GetAsync("office/money")).Html, "(?s)fold menu.*?</details>").Value;
        var links = Regex.Matches(menu, "href=\"([^\"]+)\">([^<]+)<");

        Assert.Equal(7, links.Count);
        foreach (var link in links.Select(one => one.Groups))
        {
            Assert.Contains($"<title>{link[2].Value} ·", (await admin.GetAsync(link[1].Value)).Html);
            Assert.Equal(403, (await agent.GetAsync(link[1].Value)).Status);
        }
        (await agent.GetAsync("office/money")).Omits("fold menu");
    }

    [Fact]
    public async Task A_loan_folds_its_rare_actions_away_until_one_is_refused()
    {
        var place = $"office/loans/{await Scene.LendAsync(await Lender.BorrowerAsync())}";
        var admin = await AdminAsync();

        var page = await admin.GetAsync(place);
        var refused = await admin.PostAsync(place, "writeOff", "reason=");

        Assert.Matches("(?s)class=\"fold menu hovers\">.*More.*Write it off", page.Html);
        Assert.Contains("class=\"fold menu \" open", refused.Html);
        (await admin.GetAsync(page.LinkTo("office/money/payments/"))).Reads("Correct this payout", "did leave");
    }

    [Fact]
    public async Task A_meeting_is_moved_on_a_page_that_its_sheet_leads_to()
    {
        var sheet = await (await Meeting.GatherAsync(Lender, members: 1)).OpenAsync();
        var admin = await AdminAsync();
        var place = (await admin.GetAsync($"office/sheets/{sheet.Id}")).LinkTo("office/meetings/");

        (await admin.DoAsync(place, "move", $"on={sheet.On.AddDays(3):O}")).Says("The meeting was moved to");

        Assert.Equal(sheet.On.AddDays(3), (await Lender.AskAsync(new GetSheet(sheet.Id)))!.MovedTo);
    }

    [Theory]
    [InlineData("1,000", "Not divided yet KES 1,500.00")]
    [InlineData("", "Not divided yet KES 2,500.00")]
    [InlineData("2600", "More than the transfer KES 100.00")]
    [InlineData("ten", "")]
    public async Task A_transfer_shows_what_its_posted_and_typed_parts_leave(string typed, string rest)
    {
        var member = await Lender.BorrowerAsync();
        var posted = await Scene.LendAsync(await Lender.BorrowerAsync());
        var open = await Scene.LendAsync(member);
        var proof = $"FT{NextNumber()}";
        await Lender.DoAsync(new AddRepayment(posted, Kes("500"), PaymentRail.Bank, proof, TransferTotal: Kes("3000")));

        var page = await (await AdminAsync()).PostAsync(
            $"office/money/transfer?rail=Bank&proof={proof}&search={member.Phone[1..]}", "divide", "rail=Bank",
            $"proof={proof}", "transferTotal=3000", $"part-{open}={typed}", "preview=yes");

        page.Reads("Rest", "KES 2,500.00 KES 500.00");
        var shown = page with { Html = Regex.Match(page.Html, "(?s)<p id=\"preview\".*?</p>").Value };
        Assert.Equal(rest, Regex.Replace(shown.Text, @"\s+", " ").Trim());
        Assert.True((await Lender.LoanAsync(open)).RepaidAmount.IsZero);
    }

    [Fact]
    public async Task The_call_beside_a_new_key_works()
    {
        var page = await (await AdminAsync()).PostAsync("office/settings/keys", "create", "name=Till",
            "rights-ReadLoans=yes", $"expiresAt={Scene.Today.AddDays(9):O}");
        var call = Regex.Match(WebUtility.HtmlDecode(page.Html),
            "data-sample>curl (\\S+) -H 'Authorization: Bearer ([^']+)' .* -d '([^']+)'").Groups;

        Assert.Equal(house.Portal.Api.Endpoint, new Uri(call[1].Value));
        Assert.Contains($"data-copy=\"{page.Code}\"", page.Html);
        var query = JsonElement.Parse(call[3].Value).GetProperty("query").GetString()!;
        var answer = await new ApiClient(house.Portal.Api.Endpoint, call[2].Value).DataAsync(query);
        Assert.True(answer.TryGetProperty("loans", out _));
    }

    [Fact]
    public async Task Search_finds_a_loan_as_old_texts_name_it_before_and_after_signing()
    {
        var admin = await AdminAsync();
        var member = await Lender.BorrowerAsync("Zuhura Mwende");
        var key = (await Lender.ApplyAsync(member, Lender.Project)).Key;
        var named = (await Lender.AskAsync(new GetLoanAgreement(key)))!.Hash[..8];
        var place = $"office/search?q={named.ToUpperInvariant()}";

        Assert.Equal($"office/loans/{key}", (await admin.GetAsync(place)).LinkTo("office/loans/"));
        var agreement = await Lender.AskAsync(new GetLoanAgreement(key));
        await Lender.DoAsync(new SignLoan(key, agreement!.Hash, Pin), member.Caller);
        Assert.Equal($"office/loans/{key}", (await admin.GetAsync(place)).LinkTo("office/loans/"));

        var other = await Lender.RegisterAsync(await Lender.InviteAsync("Juma", UserType.OriginatorAgent));
        (await (await Scene.BrowserAsync(other.Caller)).GetAsync(place)).Says("Nothing fits.");
    }

    private async Task<PageClient> AdminAsync() => await Scene.BrowserAsync(await Lender.AdminAsync(Lender.Operator));
}
