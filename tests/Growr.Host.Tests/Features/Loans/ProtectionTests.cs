using Growr.Actors.Common;
using Growr.Features.Accounts;
using Growr.Features.Loans;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>The true price, its cap, and the language of the agreement.</summary>
public sealed class ProtectionTests(LendingHouse house)
{
    private static readonly LoanTerms Flat = new() { Type = LoanType.Flat, InterestRate = RateE4.FromPercent(18) };
    private static readonly LoanTerms Declining =
        new() { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(24) };

    [Fact]
    public async Task The_list_shows_that_24_percent_declining_is_cheaper_than_18_flat()
    {
        var (id, admin) = await house.OrganizationAsync("Prices");
        var lender = new Lender(house.Gate, new(id));
        var projects = new List<ProjectKey>();
        foreach (var (terms, cost) in ((LoanTerms, long)[])[(Flat, 3_600), (Declining, 2_694)])
        {
            var project = await lender.ProjectAsync($"{terms.Type}", _ => terms);
            projects.Add(project);
            var quote = await lender.AskAsync(new QuoteLoan(project, Kes("20000"), 12));
            Assert.Equal(cost, quote.Cost.TotalCost.MinorUnits / 100);
        }
        var borrower = PageClient.Of(await house.MemberAsync("BORROWER", "+254738480001", by: admin));
        Assert.Matches(@"(?s)KES 1,000 for 12 months costs you KES 134\.7.*26\.8.*costs you KES 180\.00.*36\.[78]",
            (await borrower.GetAsync("my/offers")).Text);

        await SetAsync(lender, new() { YearlyRateMax = RateE4.FromPercent(28) });
        var capped = await borrower.GetAsync("my/offers");
        capped.Says("Declining");
        capped.Says(". With all costs");
        Assert.DoesNotContain("Flat", capped.Text);
        (await borrower.PostAsync($"my/offers/{projects[0]}", "quote", "amount=20000", "duration=12"))
            .Says("more than the legal cap");
    }

    [Fact]
    public async Task A_fee_puts_a_short_loan_above_the_cap_and_not_a_long_one()
    {
        var lender = await FoundAsync(house.Gate, number: NextNumber(), hasProject: false);
        var project = await lender.ProjectAsync("Fee", terms => terms with { DisbursementFeeFixed = Kes("120") });
        var member = await lender.BorrowerAsync();
        var rate = (await lender.AskAsync(new QuoteLoan(project, Kes("6000"), 12))).YearlyRateWithoutCashBack!.Value;
        await SetAsync(lender, new() { YearlyRateMax = new(rate.Value - 1) });
        await RefusedAsync(Codes.LimitExceeded, lender.ApplyAsync(member, project, duration: 12));
        await SetAsync(lender, new() { YearlyRateMax = rate });
        await RefusedAsync(Codes.LimitExceeded, lender.ApplyAsync(member, project, duration: 3));
        await lender.ApplyAsync(member, project, duration: 12);
        await RefusedAsync(Codes.Validation, SetAsync(lender, new() { YearlyRateMax = new(-1) }));
        Assert.Null((await SetAsync(lender, new() { YearlyRateMax = RateE4.Zero })).YearlyRateMax);
    }

    [Fact]
    public async Task A_loan_from_before_the_cap_gets_a_cheaper_plan_but_no_dearer_one_above_it()
    {
        var lender = await FoundAsync(house.Gate, number: NextNumber(), hasProject: false);
        var loan = await lender.LendAsync(await lender.BorrowerAsync(), await lender.ProjectAsync("Old", _ => Flat));
        var longer = new RescheduleLoan(loan, Flat, 12, "Drought");
        var early = (await lender.DoAsync(longer)).Proposal!.Number;
        await SetAsync(lender, new() { YearlyRateMax = RateE4.FromPercent(24) });
        await RefusedAsync(Codes.LimitExceeded, lender.DoAsync(new ConfirmLoanChange(loan, early), lender.SecondAdmin));
        await lender.DoAsync(new RejectLoanChange(loan, early));
        await RefusedAsync(Codes.LimitExceeded, lender.DoAsync(longer));
        var cheaper = longer with { Terms = Flat with { InterestRate = RateE4.FromPercent(17) }, Duration = 3 };
        Assert.NotNull((await lender.DoAsync(cheaper)).Proposal);
    }

    [Fact]
    public async Task A_loan_keeps_the_language_in_which_it_was_applied_for()
    {
        var lender = await FoundAsync(house.Gate, number: NextNumber());
        var earlier = await ApplyAsync("fr");
        await RefusedAsync(Codes.Validation, SetAsync(lender, new() { AgreementLanguages = ["de"] }));
        await SetAsync(lender, new() { AgreementLanguages = ["fr"] });
        var french = await ApplyAsync("fr");
        Assert.StartsWith("Contrat de prêt", french.Paper.Title);
        Assert.StartsWith("Loan agreement", (await ApplyAsync("sw")).Paper.Title);
        Assert.Equal(earlier.Paper.Hash, (await lender.AskAsync(new GetLoanAgreement(earlier.Loan)))!.Hash);
        await SetAsync(lender, new() { AgreementLanguages = [] });
        var signed = await lender.DoAsync(new SignLoan(french.Loan, french.Paper.Hash, Pin), french.Member.Caller);
        Assert.Equal("fr", signed.AgreementLanguage);

        async Task<(Member Member, LoanKey Loan, DocumentView Paper)> ApplyAsync(string locale)
        {
            var member = await lender.BorrowerAsync();
            await lender.DoAsync(new UpdateUser(new() { Locale = locale }, 1), member.Caller);
            var loan = (await lender.ApplyAsync(member, lender.Project)).Key;
            return (member, loan, (await lender.AskAsync(new GetLoanAgreement(loan)))!);
        }
    }

    [Fact]
    public async Task The_settings_say_that_translations_are_model_made_and_offer_a_sample()
    {
        var (id, client) = await house.OrganizationAsync("Protection");
        var admin = PageClient.Of(client);
        (await admin.GetAsync("office/settings/lending")).Says("model-made");
        Assert.Contains("Mkataba wa mkopo", (await admin.GetAsync("office/settings/lending?sample=sw")).Html);
        await admin.DoAsync("office/settings/lending", "protection", "yearlyRateMax=24", "agreementLanguages-sw=yes");
        var saved = house.Node.FindOrganization(new(id))!;
        Assert.Equal((RateE4.FromPercent(24), "sw"), (saved.YearlyRateMax, saved.AgreementLanguages?.Single()));
    }

    private static async Task RefusedAsync(string code, Task call) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<RefusedError>(() => call)).Refusal.Code);

    private Task<OrganizationView> SetAsync(Lender lender, OrganizationTexts changes) =>
        lender.DoAsync(new UpdateOrganization(changes, (int)house.Node.FindOrganization(lender.Tenant)!.Version));
}
