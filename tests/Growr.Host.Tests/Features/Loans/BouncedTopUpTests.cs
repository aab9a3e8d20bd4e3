using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

[Slow]
public sealed class BouncedTopUpTests
{
    [Fact]
    public async Task Investors_see_a_top_up_at_risk_once_the_cheque_that_hid_the_arrears_has_bounced()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var scene = await new Scene(new(), node, await FoundAsync(node.Api.Gate)).OpenAsync();
        var lender = scene.Lender;
        var investor = await InvestAsync(scene);
        var member = await lender.BorrowerAsync();
        var earlier = await lender.LendAsync(member, await lender.ProjectAsync("Maize"));
        await node.PassAsync(days: 35);
        var cheque = await lender.DoAsync(new AddRepayment(earlier, Kes("2500"), PaymentRail.Bank, "CHEQUE1"));
        var payout = await lender.WaitingPayoutAsync(member, isTopUp: true);
        await lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: "TOPUP1"), lender.SecondAdmin);
        var browser = await scene.BrowserAsync(investor);
        var page = $"invest/projects/{lender.Project}";
        (await browser.GetAsync(page)).Says("On time");

        foreach (var admin in (Caller[])[lender.Admin, lender.SecondAdmin])
            await lender.DoAsync(new ReversePayment(cheque.Key, "Bounced", EnteredWrongly: false), admin);

        var loans = new ListFundedLoans(lender.Project);
        await Wait.UntilAsync(async () => (await lender.AskAsync(loans, investor)).Edges[0].Node.IsAtRisk == true);
        var shown = await browser.GetAsync(page);
        shown.Says("At risk");
        Assert.DoesNotContain("On time", shown.Text);
        Assert.True((await lender.LoanAsync(earlier)).OutstandingAmount.IsPositive, "The first project lost nothing.");
    }

    private static async Task<Caller> InvestAsync(Scene scene)
    {
        var lender = scene.Lender;
        var investor = await scene.JoinAsync(UserType.Investor);
        await lender.DoAsync(new AddProjectFunding(lender.Project, CapitalMoves.Source("partners", Tranche.Junior)));
        var intent = (await lender.DoAsync(new InviteInvestor(lender.Project, investor.User))).Intent.Id;
        var contract = await lender.DoAsync(new AcceptInvitation(
            intent, new() { Amount = Kes("50000"), SourceId = "partners", InvestorAddress = "0110 22" }), investor);
        await lender.DoAsync(new SignContract(intent, contract.Hash, ApiClient.Password), investor);
        await lender.DoAsync(new Fund(lender.Project, new()
        {
            SourceId = "partners",
            Amount = Kes("50000"),
            IntentId = intent.Value,
            Proof = "IN 1",
            ValueDate = scene.Today,
        }));
        return investor;
    }
}
