using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>What a project gets where a program says nothing.</summary>
public sealed class ProjectDefaultsTests(LendingHouse house)
{
    private const string Flat = """loanTerms: { type: FLAT, interestRate: "24" }""";
    private const string Terms = "{ key offer { loanTerms { earlySettlementRebate currencyMultiple } } }";

    private Sandbox _sandbox = null!;

    [Fact]
    public async Task An_application_for_400000_waits_14_days_for_a_person()
    {
        var applied = await ApplyAsync("400000");

        Assert.Equal("DRAFT", TextOf(applied.Loan, "status"));
        Assert.Equal("2026-01-26", TextOf(applied.Loan, "decideUntil"));
    }

    [Fact]
    public async Task A_flat_loan_of_60000_that_is_settled_after_a_month_pays_no_unearned_interest()
    {
        var (borrower, applied) = await ApplyAsync("60000");
        var loan = TextOf(applied, "key");
        await _sandbox.DoAsync("approveLoan", $"key: \"{loan}\"");
        await house.AgreedAsync(borrower, loan);
        var payout = TextOf(await _sandbox.DoAsync("addDisbursement", $"loanKey: \"{loan}\""), "key");
        await _sandbox.DoAsync(
            "confirmDisbursement", $"key: \"{payout}\", code: \"{await CodeAsync(borrower, payout)}\"", by: borrower);
        await _sandbox.MoveAsync(new(2026, 2, 12));

        var payoff = await _sandbox.Admin.DataAsync($$"""{ getPayoff(key: "{{loan}}") { amount { amount } } }""");

        Assert.Equal("62085.00", TextOf(payoff, "getPayoff", "amount", "amount"));
    }

    [Fact]
    public async Task A_program_can_still_choose_each_of_the_other_terms()
    {
        await OpenAsync();
        const string chosen = """
            approvalMode: AUTO, decisionDays: null,
            loanTerms: { type: FLAT, interestRate: "24", earlySettlementRebate: NONE }
            """;

        var made =
            await CreateAsync(chosen, "{ offer { approvalMode decisionDays loanTerms { earlySettlementRebate } } }");

        Assert.Equal("""{"approvalMode":"AUTO","decisionDays":null,"loanTerms":{"earlySettlementRebate":"NONE"}}""",
            made.GetProperty("offer").GetRawText());
    }

    [Theory]
    [InlineData("FLAT", "PRO_RATA", "FLAT", "PRO_RATA")]
    [InlineData("FLAT", "NONE", "FLAT", "NONE")]
    [InlineData("DECLINING", "NONE", "DECLINING", "NONE")]
    [InlineData("DECLINING", "NONE", "FLAT", "ACTUARIAL")]
    public async Task New_terms_keep_the_rounding_and_a_rebate_that_was_chosen(
        string type, string rebate, string newType, string newRebate)
    {
        await OpenAsync();
        var terms = $$"""loanTerms: { type: {{type}}, interestRate: "24", earlySettlementRebate: {{rebate}} }""";
        var key = TextOf(await CreateAsync(terms, Terms), "key");

        var changed = await _sandbox.DoAsync("modifyProjectParams",
            $$"""key: "{{key}}", changes: { loanTerms: { type: {{newType}}, interestRate: "20" } }""", Terms);

        Assert.Equal($$"""{"earlySettlementRebate":"{{newRebate}}","currencyMultiple":100}""",
            changed.GetProperty("offer").GetProperty("loanTerms").GetRawText());
    }

    [Fact]
    public async Task A_new_plan_keeps_the_terms_that_it_does_not_name()
    {
        var desk = await LoanDesk.OpenAsync(house);
        var plan = $$"""key: "{{desk.Key}}", duration: 8, terms: { type: DECLINING, interestRate: "12" }""";

        var proposed = await desk.Sandbox.DoAsync("rescheduleLoan", $"{plan}, reason: \"Flood\"",
            "{ proposal { terms { interestRate currencyMultiple penalty { afterDays lateFee { amount } } } } }");

        Assert.Equal(
            """{"interestRate":"12","currencyMultiple":100,"penalty":{"afterDays":3,"lateFee":{"amount":"100.00"}}}""",
            proposed.GetProperty("proposal").GetProperty("terms").GetRawText());
    }

    [Theory]
    [InlineData("Declining", "NONE")]
    [InlineData("Flat", "ACTUARIAL")]
    public async Task An_older_project_gets_the_rebate_when_its_form_makes_it_flat(string type, string rebate)
    {
        await OpenAsync();
        var key = TextOf(await CreateAsync(
            """loanTerms: { type: DECLINING, interestRate: "24", earlySettlementRebate: NONE }""", Terms), "key");
        var (admin, page) = (PageClient.Of(_sandbox.Admin), $"office/projects/{key}/edit/terms");
        var form = ShownForm.In((await admin.GetAsync(page)).Html).Single(one => one.Kind == "terms");

        Assert.Equal(303, (await admin.SendAsync(page, form.Filled(one => one.Name == "type" ? type : null))).Status);

        var saved = await _sandbox.Admin.DataAsync($"{{ project(key: \"{key}\") {Terms} }}");
        Assert.Equal(rebate, TextOf(saved, "project", "offer", "loanTerms", "earlySettlementRebate"));
    }

    private async Task OpenAsync()
    {
        var phone = LoanDesk.NewPhone();
        _sandbox = await Sandbox.OpenAsync(house, $"Terms{phone[^4..]}", phone);
    }

    private Task<JsonElement> CreateAsync(string terms, string wanted) => _sandbox.DoAsync("createProject", $$"""
        offer: { name: "Pumps", startDate: "2026-01-01", endDate: "2099-12-31", loanMinDuration: 3, loanMaxDuration: 12,
          amount: { amount: "900000", currency: "KES" }, loanMinAmount: { amount: "5000", currency: "KES" },
          loanMaxAmount: { amount: "400000", currency: "KES" },
          eligibilityCriteria: {{JsonSerializer.Serialize(Support.Lender.Criteria)}}, {{terms}} }
        """, wanted);

    private async Task<(Web.Api.ApiClient Borrower, JsonElement Loan)> ApplyAsync(string amount)
    {
        await OpenAsync();
        var project = TextOf(await CreateAsync(Flat, "{ key }"), "key");
        await _sandbox.DoAsync("addProjectFunding", $$"""
            key: "{{project}}", source: { id: "own", type: BANK, networkName: BANK, tokenName: "KES", tranche: JUNIOR,
              fundingMinAmount: { amount: "100", currency: "KES" },
              fundingMaxAmount: { amount: "900000", currency: "KES" } }
            """);
        await _sandbox.DoAsync("activateProject", $"key: \"{project}\"");
        await house.FundAsync(project, "500000", by: _sandbox.Admin);
        var borrower = await _sandbox.BorrowerAsync(LoanDesk.NewPhone());
        var application = JsonSerializer.SerializeToNode(await house.KeptApplicationAsync(borrower, project))!;
        application["amount"] = new JsonObject { ["amount"] = amount, ["currency"] = "KES" };
        application["duration"] = 12;
        var applied = await borrower.DataAsync(Apply.Replace("loanRef", "decideUntil", StringComparison.Ordinal),
            new { id = house.NewCommand(), application });
        return (borrower, applied.GetProperty("applyForLoan"));
    }
}
