using System.Text.Json;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Eligibility;
using Growr.Features.Credentials;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Tenancy;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.OpenId;

namespace Growr.Host.Tests.Web.Portals.Lending;

public sealed class ApplicationTests(LendingHouse house)
{
    private string Quote => $"my/offers/{house.Project}?amount=6000&duration=3";

    [Fact]
    public async Task The_cost_is_a_step_with_its_own_address_and_no_field_for_the_amount()
    {
        var borrower = PageClient.Of(await house.KeptBorrowerAsync(LoanDesk.NewPhone(), "Quoted"));
        var offer = $"my/offers/{house.Project}";
        var cost = await borrower.DoAsync(offer, "quote", "amount=20,000", "duration=6");
        cost.Omits("name=\"amount\"");
        var change = cost.LinkTo($"{offer}?");
        Assert.Contains("value=\"20000.00\"", (await borrower.GetAsync(change)).Html, StringComparison.Ordinal);
        (await borrower.GetAsync($"{offer}?amount=90000&duration=6")).Omits("Apply for");
        (await borrower.GetAsync($"{Quote}&first=2020-01-01")).Reads("First payment on", "See what it costs");
        var address = (await borrower.PostAsync(change, "quote", "amount=30000", "duration=6", "firstDueOn=2026-02-25"))
            .Location!;
        (await borrower.GetAsync(address)).Says("25 Feb 2026");
        (await borrower.DoAsync(address, "apply", "consent=yes")).Says("You have applied for KES 30,000.00.");
        var record = await borrower.GetAsync("my/record");
        record.Reads("Kisumu has seen:", "Identity");
        Assert.DoesNotContain("kyc", record.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_borrower_has_the_loan_sent_to_a_bank()
    {
        var borrower = PageClient.Of(await house.KeptBorrowerAsync(LoanDesk.NewPhone(), "Banked"));
        foreach (var half in (string[])["rail=Bank", "target=0110 2233"])
            Assert.Equal(422, (await borrower.PostAsync(Quote, "apply", "consent=yes", half)).Status);
        (await OrderAsync(borrower, Quote, "rail=Bank", "target=0110 2233")).Page.Says("Send it to: 0110 2233");
    }

    [Fact]
    public async Task An_agent_applies_with_the_borrowers_code()
    {
        var member = await house.KeptBorrowerAsync(LoanDesk.NewPhone(), "Helped");
        var (agent, start) = (PageClient.Of(house.Agent), $"office/people/{await member.IdAsync()}/apply");
        var offer = (await agent.GetAsync(start)).LinkTo($"{start}/{house.Project}");
        var cost = (await agent.PostAsync(offer, "quote", "amount=7000", "duration=4")).Location!;
        var asked = (await agent.PostAsync(cost, "ask")).Location!;
        var code = (await PageClient.Of(member).GetAsync("my")).Code;
        Assert.Equal(422, (await agent.PostAsync(asked, "apply", $"otp={Guess.Wrong(code)}")).Status);
        (await agent.DoAsync(asked, "apply", $"otp={code}")).Reads("Waits for a decision", "KES 7,000.00, 4 months");
        Assert.Equal(404, (await PageClient.Of(house.Stranger).GetAsync(start)).Status);
    }

    [Fact]
    public async Task An_agent_hears_which_credentials_the_borrower_lacks()
    {
        var (member, agent) = (await house.MemberAsync("BORROWER", LoanDesk.NewPhone()), PageClient.Of(house.Agent));
        var cost = $"office/people/{await member.IdAsync()}/apply/{house.Project}?amount=6000&duration=3";
        var asked = (await agent.PostAsync(cost, "ask")).Location!;
        (await agent.PostAsync(asked, "apply", $"otp={(await PageClient.Of(member).GetAsync("my")).Code}"))
            .Says("The borrower still needs: Identity");
    }

    [Fact]
    public async Task A_borrower_applies_with_a_wallet_of_their_own()
    {
        var (member, person) = await house.BorrowerAsync(LoanDesk.NewPhone());
        var borrower = PageClient.Of(member);
        var asked = (await borrower.PostAsync(Quote, "wallet")).Location!;
        var early = await borrower.PostAsync(asked, "apply");
        (await borrower.GetAsync(asked)).Omits("name=\"consent\"");
        early.Says("Your wallet has not answered");
        early.Says("The lender uses your name and birth date to check");
        using var wallet = new TestWallet(member.Endpoint, house.Clock, person.Signer);
        var request = await wallet.ReadAsync(early.LinkTo("openid4vp:"));
        WalletChoice.TryChoose(Presenting.CriteriaOf(Cast.Criteria), person.Wallet, wallet.Now, out var chosen, out _);
        var terms = new PresentationTerms(Text("client_id"), Text("nonce"), wallet.Now);
        var shown = WalletChoice.Present(chosen, terms, person.Signer)
            .ToDictionary(one => one.CredentialId, one => (string[])[one.Text]);
        using var answer = await wallet.PostAsync(
            Text("response_uri"), ("state", Text("state")), ("vp_token", JsonSerializer.Serialize(shown)));
        (await borrower.DoAsync(asked, "apply")).Says("You have applied for KES 6,000.00.");

        string Text(string name) => TestWallet.Text(request, name);
    }

    [Fact]
    public async Task One_admin_and_the_borrower_take_a_loan_from_its_payout_to_the_return_of_its_deposit()
    {
        var offer = JsonSerializer.SerializeToNode(
            LendingHouse.Offer("Shared risk", "MANUAL", "MONTH", Cast.Criteria, ["BORROWER"]))!;
        (offer["debtSharing"], offer["loanTerms"]!["riskDepositRate"]) = ("COMMUNITY", "5");
        offer["loanTerms"]!["cashBackRate"] = "0";
        var made = await house.Admin.DataAsync(ProjectApiTests.Create, new { id = house.NewCommand(), offer });
        var (project, admin) = (LendingHouse.TextOf(made, "createProject", "key"), PageClient.Of(house.Admin));
        await CommandAsync("addProjectFunding", """
            source: { id: "own", type: BANK, networkName: BANK, tokenName: "KES", tranche: JUNIOR,
              fundingMinAmount: { amount: "1", currency: "KES" },
              fundingMaxAmount: { amount: "6000", currency: "KES" } }
            """);
        await CommandAsync("activateProject", "");
        await house.FundAsync(project, "6000");
        var borrower = PageClient.Of(await house.KeptBorrowerAsync(LoanDesk.NewPhone(), "Sharing"));
        var (loan, _) = await OrderAsync(borrower, $"my/offers/{project}?amount=6000&duration=3");
        (await borrower.DoAsync("my", "confirm:")).Says("You have confirmed that you got KES 6,000.00.");
        var repaid = await admin.DoAsync(loan, "transfer", LoanDesk.Transfer("6300", "SHARED-RISK"));
        repaid.Says("We hold a deposit of KES 300.00.");
        repaid.Omits("returnDeposit");
        await Wait.UntilAsync(async () =>
            (await house.Node.Projects.Find(new(house.Organization), new(project)))!.OpenLoans == 0);
        await CommandAsync("closeProject", "reason: \"Over\", acceptLoss: true");
        await admin.DoAsync(loan, "returnDeposit");
        (await borrower.GetAsync("my")).Says("Say this code only when you have KES 300.00 in your hand.");

        Task CommandAsync(string name, string values) => house.Admin.DataAsync(
            $$"""mutation { {{name}}(commandId: "{{house.NewCommand()}}", key: "{{project}}", {{values}}) { key } }""");
    }

    private async Task<(string Loan, PageClient.Shown Page)> OrderAsync(
        PageClient borrower, string quote, params string[] fields)
    {
        var key = (await borrower.PostAsync(quote, "apply", ["consent=yes", .. fields])).Location!.Split('/')[^1];
        var (admin, loan) = (PageClient.Of(house.Admin), $"office/loans/{key}");
        await admin.DoAsync(loan, "approve");
        await borrower.DoAsync($"my/sign/{key}", "sign", "read=yes", $"pin={ApiClient.Pin}");
        return (loan, await admin.DoAsync(loan, "payout"));
    }
}
