using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Loans;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Web.Portals.Lending;

/// <summary>A borrower applies for what the quote has shown, and is offered only what can be had.</summary>
public sealed class QuotePageTests(LendingHouse house) : IAsyncLifetime
{
    private Lender _lender = null!;
    private Member _member = null!;
    private PageClient _pages = null!;

    private string Offer => $"my/offers/{_lender.Project}";

    public async ValueTask InitializeAsync()
    {
        _lender = await FoundAsync(house.Gate, number: NextNumber(), hasProject: false);
        _member = await _lender.BorrowerAsync();
        _pages = await house.BrowserAsync(_member.Caller);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task An_application_is_for_the_amount_and_the_price_that_its_form_has_shown()
    {
        _lender.Project = await _lender.ProjectAsync("Goats");
        var other = $"{Offer}?amount=50000&duration=12";
        var form = await _pages.FillAsync($"{Offer}?amount=1000&duration=3", "apply", "consent=yes");
        var admin = await house.BrowserAsync(await _lender.AdminAsync(_lender.Operator));
        var terms = $"office/projects/{_lender.Project}/edit/terms";
        var stale = NewOffice.Whole(await admin.GetAsync(terms), "newTerms", "loanMaxAmount=40000");
        var offer = (await _lender.AskAsync(new GetProject(_lender.Project)))!.Offer;
        await _lender.PostAsync(new ChangeProjectTerms(_lender.Project, NewTerms.Of(offer with
        {
            LoanTerms = offer.LoanTerms with { DisbursementFeeRate = RateE4.FromPercent(2) },
        })));

        var refused = await _pages.PostAsync(other, form);

        refused.Reads("The cost has changed", "get KES 980.00", "instead of KES 1,000.00", "Apply for KES 1,000.00");
        Assert.Contains("name=\"consent\" value=\"yes\" checked", refused.Html, StringComparison.Ordinal);
        Assert.Empty((await _lender.AskAsync(new ListLoans())).Edges);
        await _pages.PostAsync(other, refused.Form("apply", "consent=yes"));
        Assert.Equal(Kes("1000"), Assert.Single((await _lender.AskAsync(new ListLoans())).Edges).Node.ContractAmount);
        (await admin.PostAsync(terms, stale)).Says("Fee for the payout, in percent: Somebody has changed this from 0");
    }

    [Fact]
    public async Task An_old_page_applies_neither_on_other_terms_nor_with_other_credentials()
    {
        _lender.Project = await _lender.ProjectAsync("Goats");
        var quote = $"{Offer}?amount=1000&duration=3";
        var form = await _pages.FillAsync(quote, "apply", "consent=yes");
        var offer = (await _lender.AskAsync(new GetProject(_lender.Project)))!.Offer;
        var dearer = offer.LoanTerms with { Penalty = offer.LoanTerms.Penalty with { LateFee = Kes("900") } };
        await _lender.PostAsync(new ChangeProjectTerms(_lender.Project,
            NewTerms.Of(offer with { LoanTerms = dearer, Security = new(1, RateE4.FromPercent(50)) })));

        var refused = await _pages.PostAsync(quote, form);
        refused.Reads("The terms have changed", "Guarantors for each loan: 1", "costs KES 900.00 more");

        var admin = await house.BrowserAsync(await _lender.AdminAsync(_lender.Operator));
        var criteria = $"office/projects/{_lender.Project}/edit/eligibility";
        var kinds = NewOffice.Whole(await admin.GetAsync(criteria), "kinds", "kyc=yes");
        Assert.Equal(303, (await admin.PostAsync(criteria, kinds)).Status);

        (await _pages.PostAsync(quote, refused.Form("apply", "consent=yes"))).Says("has changed what it checks");
        Assert.Empty((await _lender.AskAsync(new ListLoans())).Edges);
        (await _pages.GetAsync(quote)).Says("You still need: Identity");
    }

    [Fact]
    public async Task A_top_up_that_is_too_small_is_not_offered()
    {
        _lender.Project = await _lender.ProjectAsync("Goats");
        await _lender.LendAsync(_member);
        (await _pages.GetAsync($"{Offer}?amount=5000&duration=3")).Omits("isTopUp");
        await _lender.LendAsync(_member);

        var small = await _pages.GetAsync($"{Offer}?amount=5000&duration=3");

        small.Reads("It is too small to settle loan", "Choose a larger amount");
        small.Omits("Apply for");
        (await _pages.GetAsync($"{Offer}?amount=9000&duration=3")).Says("Apply for KES 9,000.00");
    }

    [Fact]
    public async Task No_suggested_loan_is_above_the_cap()
    {
        _lender.Project = await _lender.ProjectAsync(
            "Goats", terms => terms with { DisbursementFeeRate = RateE4.FromPercent(3) });
        await _lender.DoAsync(new UpdateOrganization(new() { YearlyRateMax = RateE4.FromPercent(30) }, 1));

        var first = (await _pages.GetAsync(Offer)).LinkTo($"{Offer}?");

        (await _pages.GetAsync(first)).Reads("KES 1,000.00, 12 months", "Apply for KES 1,000.00");
        (await _pages.GetAsync($"{Offer}?amount=1000&duration=3")).Says("would cost more than the legal cap");
    }

    [Fact]
    public async Task The_quote_and_a_lower_offer_name_the_fee_the_cost_and_the_rate()
    {
        _lender.Project = await _lender.ProjectAsync("Goats",
            terms => terms with { DisbursementFeeRate = RateE4.FromPercent(2) }, approval: ApprovalMode.Manual);
        await _lender.DoAsync(new ModifyProjectParams(_lender.Project, new() { DecisionDays = 5 }));
        var loan = await _lender.ApplyAsync(_member, _lender.Project, "50000");
        await _lender.DoAsync(new ApproveLoan(loan.Key, Kes("40000")));
        var quote = await _lender.AskAsync(new QuoteLoan(_lender.Project, Kes("40000"), 3), _member.Caller);
        var words = WordsTests.In("en");

        foreach (var place in (string[])[$"{Offer}?amount=40000&duration=3", "my", $"my/sign/{loan.Key}"])
            (await _pages.GetAsync(place)).Reads(
                "Fee for the payout −KES 800.00", $"The loan costs you KES {words.Number(quote.Cost.TotalCost)}.",
                words["With all costs, that is {0} a year.", quote.YearlyRateWithoutCashBack].Replace('\u00a0', ' '));
        (await _pages.GetAsync("my")).Says("After all deductions, you get KES 39,200.00.");
    }

    [Fact]
    public async Task A_lenders_page_has_the_price_of_its_loans_and_the_way_to_join()
    {
        var project = await _lender.ProjectAsync("Goats", isPublic: true);
        await _lender.DoAsync(new UpdateProject(project, new() { IsOpenToNewcomers = true }));
        var guest = new PageClient(house.Public.Endpoint);
        await Wait.UntilAsync(async () => (await guest.GetAsync($"borrow/{project}")).Status == 200);

        var page = await guest.GetAsync($"lenders/{_lender.Tenant}");

        page.Reads("Goats", "The loan costs you KES", "A year, with all costs 19.", "Ask to join");
        (await guest.GetAsync(page.LinkTo($"borrow/{project}"))).Says("Send my request");
    }
}
