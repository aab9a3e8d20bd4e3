using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Core.Wording;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals.Lending;
using Growr.Web.Portals;
using Growr.Web.Portals.Office;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;
using static Growr.Host.Tests.Web.Portals.NewOffice;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>Projects, their capital and their investors, without the API.</summary>
public sealed class ProjectPageTests(LendingHouse house)
{
    private static readonly string[] Senior =
        ["id=Equity Bank", "interestRate=9", "fundingMinAmount=1000", "account=0110 2233 4455"];

    [Theory]
    [InlineData("small", "Small loan", 3)]
    [InlineData("weekly", "Weekly loan", 16)]
    [InlineData("business", "Business loan", 18)]
    [InlineData("harvest", "Farm loan", 1)]
    public async Task A_preset_shows_its_schedule_beside_a_short_form_and_is_saved_as_it_was_shown(
        string preset, string name, int payments)
    {
        var office = await NewOffice.OpenAsync(house, $"Preset{preset}");
        var place = $"{NewOffice.Making}?preset={preset}";
        var page = await office.Pages.GetAsync(place);
        var schedule = ScheduleIn(page);
        Assert.Equal(payments + 2, Regex.Count(schedule, "<tr>"));
        Assert.Equal(7, Regex.Count(page.Html.Split("data-name=\"project\"")[1].Split("<details")[0], "<label"));

        var project = (await office.SendAsync(place, "project")).Location!;

        Assert.Equal(name, (await office.StoredAsync(project)).Offer.Name);
        Assert.Equal(schedule, ScheduleIn(await office.Pages.GetAsync($"{project}/edit/terms")));
        Assert.DoesNotContain("<table", (await office.SendAsync(place, "project", "interestRate=much")).Html);

        static string ScheduleIn(PageClient.Shown page) => Regex.Match(page.Html, "(?s)<table.*?</table>").Value;
    }

    [Fact]
    public async Task An_office_without_loans_has_no_share_at_risk_and_no_empty_chart()
    {
        var page = await (await NewOffice.OpenAsync(house, "Unused")).Pages.GetAsync("office/reports");
        Assert.Matches(@"Principal at risk\s*(Share:\s*)?–", page.Text);
        Assert.DoesNotContain("class=\"chart", page.Html);
    }

    [Fact]
    public async Task One_form_opens_a_project_with_its_capital_once()
    {
        var office = await OpenAsync(house, "Oneform");
        string[] fields = [.. Goats, "open=yes", "capital=50,000", "proof=OWN 1"];
        var form = Whole(await office.Pages.GetAsync(Making), "project", fields);
        var sent = await Task.WhenAll(
            office.Pages.PostAsync(Making, form), office.Pages.PostAsync(Making, form));
        var project = Assert.Single(sent.Select(one => one.Location).Distinct())!;
        (await office.Pages.GetAsync(project)).Says("Goats is open for applications. KES 50,000.00 was added");
        (await office.Pages.GetAsync($"{project}/capital")).Says("Junior capital: KES 50,000.00 of");

        var usedProof = await office.SendAsync(Making, "project", fields);
        usedProof.Says("The project is saved. Finish the rest on its page.");
        Lacks(usedProof, "Save the project");
    }

    [Fact]
    public void Every_term_of_a_loan_has_a_field()
    {
        var blank = ProjectForm.Blank(Currency.Parse("KES"), default);
        var further = new FurtherTerms(Words.All[0], blank.LoanTerms, blank.Amount.Currency).Groups
            .SelectMany(some => some.Fields).Select(one => one.Name);
        var terms = typeof(LoanTerms).GetProperties().Concat(typeof(PenaltyTerms).GetProperties());
        Assert.Equal(["Type", "InterestRate", "PeriodUnit", "DisbursementFeeRate", "Charges", "Penalty", "LateFee"],
            terms.Select(one => one.Name).Except(further, StringComparer.OrdinalIgnoreCase));
    }

    [Fact]
    public async Task Rare_terms_are_stored_as_typed_and_outlast_saving_and_copying()
    {
        var office = await OpenAsync(house, "Rareterms");
        var project = await office.ProjectAsync("periodEvery=2", "gracePeriod=2", "graceMode=Defer",
            "interestGracePeriod=1", "bulletInterest=EachPeriod", "disbursementFeeFixed=150", "feeMode=Add",
            "cashBackRate=1,5", "riskDepositRate=5", "totalCostCap=60", "toleranceDays=3", "toleranceMinorUnits=20",
            "afterDays=4", "penalty.interestRate=24", "cap=7", "defaultAfterDays=45", "writeOffAfterDays=200",
            "prepaymentMode=ReduceTerm", "earlySettlementRebate=ProRata", "dayCount=Actual365", "roundingMode=Up",
            "currencyMultiple=5", "instalmentMultiple=50", "debtSharing=Community", "disbursementTargets=Both",
            "isInviteOnly=yes", "minJuniorPct=20", "openLoansPerBorrowerMax=2", "borrowersTarget=80");
        await office.DoAsync($"{project}/edit/terms", "terms");
        var copy = await office.SendAsync($"{Making}?like={KeyOf(project)}", "project", "name=Copy");

        var offer = (await office.StoredAsync(copy.Location!)).Offer;
        var terms = offer.LoanTerms;
        Assert.Equal("2 2 Defer 1 EachPeriod 150.00 KES Add 1.5 5 60 3 2000 4 24 7 45 200", string.Join(' ',
            terms.PeriodEvery, terms.GracePeriod, terms.GraceMode, terms.InterestGracePeriod, terms.BulletInterest,
            terms.DisbursementFeeFixed, terms.FeeMode, terms.CashBackRate, terms.RiskDepositRate, terms.TotalCostCap,
            terms.ToleranceDays, terms.ToleranceMinorUnits, terms.Penalty.AfterDays, terms.Penalty.InterestRate,
            terms.Penalty.Cap, terms.DefaultAfterDays, terms.WriteOffAfterDays));
        Assert.Equal("ReduceTerm ProRata Actual365 Up 500 5000 Community 2 True 20 2 80", string.Join(' ',
            terms.PrepaymentMode, terms.EarlySettlementRebate, terms.DayCount, terms.RoundingMode,
            terms.CurrencyMultiple, terms.InstalmentMultiple, offer.DebtSharing, offer.DisbursementTargets.Length,
            offer.IsInviteOnly, offer.LeveragePolicy?.MinJuniorPct, offer.OpenLoansPerBorrowerMax,
            offer.Impact?.BorrowersTarget));
        await office.DoAsync(project, "activate");
        Assert.All(["Paid after the grace period", "Days, 365 to a year", "Shortens the loan", "Always up"],
            (await office.Pages.GetAsync($"{project}/edit/terms")).Says);
    }

    [Fact]
    public async Task Terms_come_before_an_invitation_and_the_own_source_is_not_offered()
    {
        var office = await OpenAsync(house, "Inviting");
        var investor = await house.MemberAsync("INVESTOR", "desk@inviting.example", "Secret Name");
        var project = await office.ProjectAsync("open=yes");
        var page = $"{project}/investors";
        Lacks(await office.Pages.GetAsync(page), "Invite an investor");
        (await office.DoAsync(page, "source", Senior)).Says("Equity Bank was added: 9 % a year.");
        var invited = await office.DoAsync(page, "invite", "name=Lake Fund", "email=desk@inviting.example");
        invited.Says("Lake Fund");
        Lacks(invited, "Secret Name");

        var offered = await PageClient.Of(investor).GetAsync($"invest/projects/{KeyOf(project)}/intent");
        offered.Says("Senior, 9 % a year, from KES 1,000");
        Lacks(offered, "Junior");
        await investor.DataAsync(Change("eraseUser", $"secret: \"{Api.ApiClient.Password}\""));
        Lacks(await office.Pages.GetAsync(page), "Lake Fund");
    }

    [Fact]
    public async Task A_guest_sees_a_public_project_and_only_the_contact_that_was_given_for_that()
    {
        var (office, guest) = (await OpenAsync(house, "Showing"), PageClient.Of(house.Public));
        var project = await office.ProjectAsync("name=Shown hens", "open=yes");
        var (page, edit) = ($"impact/projects/{KeyOf(project)}", $"{project}/edit/publishing");
        await office.DoAsync(edit, "contact", "text=invest@showing.example");
        Assert.Equal(404, (await guest.GetAsync(page)).Status);
        Assert.Null(LendingHouse.TextOf(
            await house.Public.DataAsync($$"""{ it: publicContact(projectKey: "{{KeyOf(project)}}") }"""), "it"));
        await office.DoAsync(edit, "texts", "isPublic=yes");
        (await guest.GetAsync(page)).Says("Takes no capital now");
        Assert.DoesNotContain(KeyOf(project), await TakingAsync(), StringComparison.Ordinal);

        await office.DoAsync($"{project}/capital", "source", Senior);
        Assert.Contains(KeyOf(project), await TakingAsync(), StringComparison.Ordinal);
        var shown = await guest.GetAsync(page);
        Assert.All(["9 % a year", "Junior cover, required 25 %", "invest@showing.example"], shown.Says);
        Lacks(shown, "0110 2233");
        await office.DoAsync(edit, "contact", "text=");
        Lacks(await guest.GetAsync(page), "invest@");

        async Task<string> TakingAsync() => (await house.Public.DataAsync(
            """{ findPublic(text: "Shown hens", openForFunding: true) { edges { node { key } } } }""")).GetRawText();
    }

    [Fact]
    public async Task Mistyped_capital_is_taken_back_and_entered_again_with_its_reference()
    {
        var office = await OpenAsync(house, "Mistyping");
        var project = await office.ProjectAsync("open=yes", "capital=90000", "proof=OWN 1");
        var page = $"{project}/capital";
        var entry = (await office.Pages.GetAsync(page)).LinkTo($"{page.TrimStart('/')}/");
        (await office.Pages.GetAsync(entry)).Reads(
            "Money in", "KES 90,000.00", "OWN 1", "Entered by Some Admin", "Reverse this entry");
        var author = $"{{ fundingEntryAuthor(projectKey: \"{KeyOf(project)}\", key: \"{entry.Split('/')[^1]}\") }}";
        Assert.Null((await house.Admin.DataAsync(author)).GetProperty("fundingEntryAuthor").GetString());
        await office.DoAsync(entry, "revert", "enteredWrongly=yes", "reason=A zero too many");
        await office.DoAsync(page, "approve:", "approval.reason=Checked", $"password={ApiClient.Password}");
        (await office.Pages.GetAsync(entry)).Omits("Reverse this entry");
        (await office.Pages.GetAsync((await office.Pages.GetAsync(page)).LinkTo($"{page.TrimStart('/')}/")))
            .Reads("Money out", "Entered by Some Admin", "It reverses the entry");
        await office.DoAsync(page, "fund", "amount=9000", "proof=OWN 1");
        (await office.DoAsync(page, "fund", "amount=500", "proof=GIFT 1", "donation=yes"))
            .Says("Junior capital: KES 9,000.00 of");
        (await office.DoAsync(page, "fund", "amount=900000", "proof=OWN 2")).Says("but is not posted yet");

        (await office.SendAsync(page, "address", [.. Senior, "fundingAddress=bc1cut"])).Says("not a Bitcoin address");
        await office.DoAsync(
            page, "address", [.. Senior, "networkName=Lightning", "fundingAddress=a@mistyping.example"]);
        Assert.Equal(FundingNetwork.Lightning, (await office.StoredAsync(project)).Funding[^1].Source.NetworkName);
    }

    [Theory]
    [InlineData(" Société  Générale (CI) ", "Societe_Generale_CI")]
    [InlineData("senior-1", "senior-1")]
    [InlineData("银行", "")]
    public void The_name_of_a_source_becomes_its_ID(string name, string id) =>
        Assert.Equal(id, CapitalSources.IdOf(name));
}
