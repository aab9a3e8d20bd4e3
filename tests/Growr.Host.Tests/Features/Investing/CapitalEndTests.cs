using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Features.Investing;

/// <summary>Projects from the first capital to their end, with real loans, in a sandbox.</summary>
public sealed class CapitalEndTests(LendingHouse house)
{
    private Sandbox _sandbox = null!;
    private string _project = null!;
    private DateOnly _start;

    [Fact]
    public async Task After_a_write_off_deposits_cover_senior_capital_and_investors_see_what_is_lost()
    {
        await OpenAsync("Community", "+254746200001", """{"type":"FLAT","interestRate":"12","riskDepositRate":"10"}""");
        var second = await _sandbox.ColleagueAsync("second@community.example");
        var (junior, juniorIntent) = await InvestAsync("junior@community.example", "own", "5000");
        var (senior, _) = await InvestAsync("senior@community.example", "senior", "20000");
        var (good, bad) = (await LendAsync("+254746200002", "12000"), await LendAsync("+254746200003", "12000"));
        await _sandbox.MoveAsync(_start.AddMonths(1));
        await RepayAsync(good.Loan, "6720");
        await RepayAsync(bad.Loan, "6720");
        await _sandbox.MoveAsync(_start.AddMonths(2));
        await RepayAsync(good.Loan, "6720");
        Assert.Equal("ILLEGAL_STATE", await ReturnCodeAsync(good.Loan, "1200"));
        var today = await _sandbox.MoveAsync(_start.AddDays(243));
        await _sandbox.DoAsync("writeOffLoan", $"key: \"{bad.Loan}\", reason: \"Gone\"");
        await _sandbox.DoAsync("confirmLoanChange", $"key: \"{bad.Loan}\", proposal: 1", by: second);

        Assert.Equal("190.00", await AmountAsync(_sandbox.Admin, $"getWaterfall(projectKey: \"{_project}\")",
            "shortfallSenior"));
        Assert.Equal(("21160.00", "190.00"), (await ReturnAsync(senior, "owed"), await ReturnAsync(senior, "lost")));
        Assert.Equal(("0.00", "5000.00"), (await ReturnAsync(junior, "owed"), await ReturnAsync(junior, "lost")));
        Assert.Equal("-100", TextOf(await ReturnsAsync(junior, "yearlyReturn"), "yearlyReturn"));
        Assert.Equal("0.00", await AmountAsync(_sandbox.Admin, $"funding(projectKey: \"{_project}\")", "income"));
        Assert.Equal("UNMATCHED", await FundAsync("senior", "100", null));

        // The junior investor was paid all the same.
        var (admin, investors) = (PageClient.Of(_sandbox.Admin), $"office/projects/{_project}/investors");
        (await admin.GetAsync(investors)).Says("Send it to: KE00 1234 at Lake Bank");
        string[] refund = ["kind=Principal", "amount=3000", "proof=EARLY 1", $"valueDate={today:O}"];
        (await admin.PostAsync(investors, $"refund:{juniorIntent}", refund)).Says("Give at most KES 0.00.");
        Assert.Equal(303, (await admin.PostAsync(investors, $"refund:{juniorIntent}",
            [.. refund, "reason=Paid by mistake"])).Status);
        var capital = $"office/projects/{_project}/capital";
        (await admin.PostAsync(capital, "confirm:")).Says("You cannot confirm your own proposal.");
        Assert.Equal("21160.00", await ReturnAsync(senior, "owed"));
        Assert.Equal(303, (await PageClient.Of(second).PostAsync(capital, "confirm:")).Status);
        var portfolio = await PageClient.Of(senior).GetAsync("invest/portfolio");
        portfolio.Says("KES 3,000.00 of your share of the cash was paid to others.");
        portfolio.Says("Paid by mistake");
        Assert.Equal("18160.00", await ReturnAsync(senior, "owed"));
        Assert.Empty((await ReturnsAsync(junior, "paidToOthers { reason }")).GetProperty("paidToOthers")
            .EnumerateArray());

        await _sandbox.DoAsync("closeProject", $"key: \"{_project}\", reason: \"Over\", acceptLoss: true");
        Assert.Equal("18160.00", await ReturnAsync(senior, "owed"));
        Assert.Equal("LIMIT_EXCEEDED", await ReturnCodeAsync(bad.Loan, "600"));
        Assert.Equal("0.00", await DepositLeftAsync(good));
        Assert.Contains("Risk deposits used for losses", await JournalAsync(), StringComparison.Ordinal);

        // A recovery leaves 1,000 of the loss, which takes the loan's own 600 and 400 of the other deposit.
        await RepayAsync(bad.Loan, "5120");
        Assert.Equal("800.00", await DepositLeftAsync(good));
        await GiveBackAsync(good, "DEPOSIT_RETURN", "800");
        Assert.Equal("0.00", await DepositLeftAsync(good));

        // The 400 that the loss has taken are owed to nobody, so they keep no name.
        await good.Borrower.DataAsync($$"""mutation { eraseUser(commandId: "e", secret: "{{ApiClient.Pin}}") { userId } }""");
    }

    [Fact]
    public async Task Cash_back_is_set_aside_and_a_closed_project_owes_the_rest()
    {
        await OpenAsync("Thanks", "+254746200011", """{"type":"FLAT","interestRate":"24","cashBackRate":"2"}""");
        var (investor, intent) = await InvestAsync("junior@thanks.example", "own", "50000");
        var borrowed = await LendAsync("+254746200012", "10000");
        for (var month = 1; month <= 2; month++)
        {
            await _sandbox.MoveAsync(_start.AddMonths(month));
            await RepayAsync(borrowed.Loan, "5200");
        }
        await _sandbox.DoAsync("closeProject", $"key: \"{_project}\", reason: \"Over\"");
        Assert.Equal("50200.00", await ReturnAsync(investor, "owed"));
        var erase = $$"""mutation { eraseUser(commandId: "owed", secret: "{{ApiClient.Password}}") { userId } }""";
        Assert.Equal("ILLEGAL_STATE", await investor.CodeAsync(erase));
        Assert.Equal("INSUFFICIENT_FUNDS", await _sandbox.Admin.CodeAsync(await RefundAsync("YIELD", "400")));
        await _sandbox.Admin.DataAsync(await RefundAsync("PRINCIPAL", "50000"));
        await _sandbox.Admin.DataAsync(await RefundAsync("YIELD", "200"));
        await _sandbox.MoveAsync((await _sandbox.TodayAsync()).AddDays(30));
        await GiveBackAsync(borrowed, "CASHBACK", "200");
        Assert.Equal("0.00", await AmountAsync(_sandbox.Admin, $"planRepayment(projectKey: \"{_project}\")", "cash"));
        await investor.DataAsync(erase);

        async Task<string> RefundAsync(string kind, string amount) => _sandbox.Command("refund", $$"""
            projectKey: "{{_project}}", funding: { sourceId: "own", intentId: "{{intent}}", kind: {{kind}},
              amount: {{Shillings(amount)}}, valueDate: "{{await _sandbox.TodayAsync():O}}",
              proof: "THANKS-{{kind}}-{{amount}}" }
            """, "{ status }");
    }

    private async Task OpenAsync(string name, string agentsPhone, string terms)
    {
        _sandbox = await Sandbox.OpenAsync(house, name, agentsPhone);
        _start = await _sandbox.TodayAsync();
        var offer = JsonSerializer.SerializeToNode(Offer(name, "MANUAL", "MONTH", Cast.Criteria, ["BORROWER"]))!;
        (offer["loanTerms"], offer["loanMinDuration"], offer["debtSharing"]) = (JsonNode.Parse(terms), 2, "COMMUNITY");
        _project = TextOf(await _sandbox.Admin.DataAsync(
            "mutation($id: ID!, $offer: ProjectOfferInput!) { createProject(commandId: $id, offer: $offer) { key } }",
            new { id = house.NewCommand(), offer }), "createProject", "key");
        string[] sources = ["""id: "own", tranche: JUNIOR""", """id: "senior", tranche: SENIOR, interestRate: "10", leverageFactor: "5" """];
        foreach (var source in sources)
            await _sandbox.DoAsync("addProjectFunding", $$"""
                key: "{{_project}}", source: { {{source}}, type: BANK, networkName: BANK, tokenName: "KES",
                  fundingMinAmount: {{Shillings("100")}}, fundingMaxAmount: {{Shillings("100000")}} }
                """);
        await _sandbox.DoAsync("activateProject", $"key: \"{_project}\"");
    }

    private async Task<(ApiClient Investor, string Intent)> InvestAsync(string email, string source, string amount)
    {
        var investor = await house.MemberAsync("INVESTOR", email);
        var invited = await _sandbox.DoAsync("inviteInvestor", $"projectKey: \"{_project}\", email: \"{email}\"",
            "{ intent { id } }");
        var intent = TextOf(invited, "intent", "id");
        var contract = await house.AcceptedAsync(investor, intent, Deals.Commitment(amount, source: source));
        await investor.DataAsync(Deals.Sign(house, intent, TextOf(contract, "hash"),
            $"password: \"{ApiClient.Password}\""));
        await _sandbox.DoAsync(
            "countersignContract", $"intentId: \"{intent}\", contractHash: \"{TextOf(contract, "hash")}\"",
            "{ status }");
        Assert.Equal("CONFIRMED", await FundAsync(source, amount, intent));
        return (investor, intent);
    }

    private async Task<string> FundAsync(string source, string amount, string? intent) => TextOf(await _sandbox.DoAsync("fund", $$"""
        projectKey: "{{_project}}", funding: { sourceId: "{{source}}", intentId: {{JsonSerializer.Serialize(intent)}},
          amount: {{Shillings(amount)}}, proof: "{{house.NewCommand()}}",
              valueDate: "{{await _sandbox.TodayAsync():O}}" }
        """, "{ status }"), "status");

    private async Task<(ApiClient Borrower, string Loan)> LendAsync(string phone, string amount)
    {
        var borrower = await _sandbox.BorrowerAsync(phone);
        var application = JsonSerializer.SerializeToNode(await house.KeptApplicationAsync(borrower, _project))!;
        (application["amount"]!["amount"], application["duration"]) = (amount, 2);
        var loan = TextOf(await borrower.DataAsync(Apply, new { id = house.NewCommand(), application }), "applyForLoan",
            "key");
        await _sandbox.DoAsync("approveLoan", $"key: \"{loan}\"");
        await house.AgreedAsync(borrower, loan);
        await HandOverAsync(borrower, "confirmDisbursement",
            await _sandbox.DoAsync("addDisbursement", $"loanKey: \"{loan}\""));
        return (borrower, loan);
    }

    private async Task GiveBackAsync((ApiClient Borrower, string Loan) to, string direction, string amount) =>
        await HandOverAsync(to.Borrower, "confirmReturn",
            await _sandbox.DoAsync("addReturn", Return(to.Loan, direction, amount)));

    private async Task HandOverAsync(ApiClient borrower, string how, JsonElement payment)
    {
        var key = TextOf(payment, "key");
        await _sandbox.DoAsync(how, $"key: \"{key}\", code: \"{await CodeAsync(borrower, key)}\"", by: _sandbox.Agent);
    }

    private Task<JsonElement> RepayAsync(string loan, string amount) => _sandbox.DoAsync(
        "addRepayment", $"loanKey: \"{loan}\", rail: BANK, amount: {Shillings(amount)}, proof: \"{house.NewCommand()}\"");

    private Task<string> ReturnCodeAsync(string loan, string amount) =>
        _sandbox.Admin.CodeAsync(_sandbox.Command("addReturn", Return(loan, "DEPOSIT_RETURN", amount)));

    private async Task<string> JournalAsync()
    {
        using var http = new HttpClient();
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", _sandbox.Admin.Token);
        return await http.GetStringAsync(new Uri(_sandbox.Admin.Endpoint, "/export/journal.csv"),
            TestContext.Current.CancellationToken);
    }

    private static string Return(string loan, string direction, string amount) =>
        $"loanKey: \"{loan}\", direction: {direction}, amount: {Shillings(amount)}";

    private static async Task<string> DepositLeftAsync((ApiClient Borrower, string Loan) of) =>
        TextOf(await of.Borrower.DataAsync($$"""{ depositLeft(loanKey: "{{of.Loan}}") { amount } }"""), "depositLeft", "amount");

    private static async Task<string> AmountAsync(ApiClient client, string query, string field) =>
        TextOf(await client.DataAsync($$"""{ it: {{query}} { {{field}} { amount } } }"""), "it", field, "amount");

    private static async Task<JsonElement> ReturnsAsync(ApiClient investor, string wanted) =>
        (await investor.DataAsync($$"""{ returns { edges { node { {{wanted}} } } } }""")).GetProperty("returns").Nodes().Single();

    private static async Task<string> ReturnAsync(ApiClient investor, string field) =>
        TextOf(await ReturnsAsync(investor, $$"""{{field}} { amount }"""), field, "amount");

    private static string Shillings(string amount) => $$"""{ amount: "{{amount}}", currency: "KES" }""";
}
