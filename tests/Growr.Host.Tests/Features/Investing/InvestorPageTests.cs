using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Investing;
using Growr.Features.Ledgers;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Investing;

/// <summary>An investor's pages ask for what is open, and offer only what can be done.</summary>
[Slow]
public sealed class InvestorPageTests
{
    [Fact]
    public async Task The_money_is_asked_for_from_the_lenders_signature_until_all_of_it_is_sent()
    {
        await using var house = new LendingHouse();
        var intent = await house.ContractedAsync(house.Investor, house.Project);
        var investor = PageClient.Of(house.Investor);
        var own = $"invest/projects/{house.Project}/intent";
        (await investor.GetAsync("invest")).Omits("Send the money");

        await PageClient.Of(house.Admin).DoAsync($"office/projects/{house.Project}/investors", "sign:");
        (await investor.GetAsync("invest")).Says("Send the money");

        await house.PayInAsync(house.Project, intent, "3000");
        var partly = await investor.GetAsync(own);
        partly.Reads("Partly funded", "Send the money KES 2,000.00");
        partly.Omits("Ask for an invitation");
        (await investor.GetAsync("invest")).Says("Send the money");

        (await investor.DoAsync(own, "paid", "amount=2000", "on=2026-01-12", "reference=FT 2")).Omits("Send the money");
        (await investor.GetAsync("invest")).Omits("Send the money");
    }

    [Fact]
    public async Task A_further_investment_is_offered_only_after_the_last_repayment_and_a_payment_no_longer()
    {
        await using var house = new LendingHouse();
        var intent = await house.ContractedAsync(house.Investor, house.Project);
        var investor = PageClient.Of(house.Investor);
        var own = $"invest/projects/{house.Project}/intent";
        await house.PayInAsync(house.Project, intent);
        var funded = await investor.GetAsync(own);
        funded.Omits("Ask for an invitation");
        funded.Says("one investment in a project at a time");

        await house.ConfirmFundingAsync(house.Project, await house.PayBackAsync(house.Project, intent, "5000"));
        var settled = await investor.GetAsync(own);
        settled.Reads("Settled", "Invest more");
        settled.Omits("I have sent money");

        var lender = new Lender(house.Gate, new(house.Organization));
        await lender.DoAsync(new DeactivateProject(new(house.Project), "A pause"));
        var paused = await investor.GetAsync(own);
        paused.Omits("Ask for an invitation");
        paused.Says("takes no requests for this project");
    }

    [Fact]
    public async Task Withheld_tax_is_shown_and_what_really_arrived_is_confirmed_without_a_dispute()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var project = await SeniorProject.OpenAsync(node);
        await node.PassAsync(days: 30);
        var paid = project.PayBack(FundingKind.Yield, "1000", "OUT-1");
        await project.Lender.PostAsync(paid with { Funding = paid.Funding with { WithheldTax = Kes("116.67") } });
        var own = $"invest/projects/{project.Key}/intent";

        var page = await (await project.Scene.BrowserAsync(project.Investor)).GetAsync(own);
        page.Says("has withheld KES 116.67 of tax, and has sent KES 883.33");
        Assert.Contains("value=\"883.33\"", page.Html);
        await project.Scene.SendAsync(project.Investor, own, "received", "amount=883.33");

        var ledger = Assert.Single((await project.Lender.AskAsync(new ListLedgers(), project.Investor)).Edges).Node;
        var item = Assert.Single(ledger.Ledger.Items, one => one.Kind == FundingKind.Yield);
        Assert.Equal((ItemState.Confirmed, Kes("116.67")), (item.State, item.Arrival!.Tax));
    }

    [Fact]
    public async Task A_late_payment_is_no_longer_called_overdue_once_it_is_paid()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var (scene, investor, intent) = await UnderTermsAsync(node);
        var lender = scene.Lender;
        var own = $"invest/projects/{scene.Lender.Project}/intent";
        await node.PassAsync(days: 3);
        var browser = await scene.BrowserAsync(investor);
        (await browser.GetAsync(own)).Says("A payment is overdue");

        var due = (await lender.AskAsync(new ListCapitalDues(intent), investor))[0];
        foreach (var (kind, amount) in new[] { (FundingKind.Yield, due.Yield), (FundingKind.Principal, due.Principal) })
            await lender.PostAsync(
                new SeniorProject(scene, investor, intent).PayBack(kind, amount.ToDecimalString(), $"OUT {kind}"));

        var paid = await browser.GetAsync(own);
        paid.Omits("A payment is overdue");
        paid.Says("A payment was overdue when the last day ended.");
    }

    [Fact]
    public async Task The_mail_about_a_warning_names_the_lender_the_amount_the_kind_and_the_page()
    {
        await using var mail = new MailInbox();
        await using var house = new LendingHouse
        {
            Mail = mail,
            Changed = usual => usual with { PublicUrl = "https://node.example" },
        };
        var intent = await house.ContractedAsync(house.Investor, house.Project);
        await house.PayInAsync(house.Project, intent);
        await house.ConfirmFundingAsync(house.Project, await house.PayBackAsync(house.Project, intent, "2000"));

        await house.Gate.Get<WarningJob>().RunNowAsync(new TenantId(house.Organization));

        var letter = await mail.NextAsync();
        while (!letter.Contains("An investment needs your attention", StringComparison.Ordinal))
        {
            Assert.Contains("https://node.example/", letter, StringComparison.Ordinal);
            letter = await mail.NextAsync();
        }
        string[] named =
        [
            "Dairy goats, Kisumu", "a repayment that you have not confirmed", "KES 2,000.00, 12 Jan 2026",
            $"https://node.example/invest/projects/{house.Project}/intent",
        ];
        Assert.All(named, part => Assert.Contains(part, letter, StringComparison.Ordinal));
    }

    /// <summary>40,000 of senior capital, half of which is due tomorrow.</summary>
    private static async Task<(Scene Scene, Caller Investor, IntentId Intent)> UnderTermsAsync(PortalNode node)
    {
        var scene = await new Scene(new FormWalk(), node, await FoundAsync(node.Api.Gate)).OpenAsync();
        var lender = scene.Lender;
        var investor = await scene.JoinAsync(UserType.Investor);
        var own = (await lender.AskAsync(new GetProject(lender.Project)))!.Funding[0].Source;
        await lender.DoAsync(new AddProjectFunding(lender.Project, own with
        {
            Id = "senior",
            Tranche = Tranche.Senior,
            InterestRate = RateE4.FromPercent(10),
            LeverageFactor = FactorE4.Parse("4"),
        }));
        var half = RateE4.FromPercent(50);
        await lender.DoAsync(new SetSeniorTerms(lender.Project,
            new([new(scene.Today.AddDays(1), half), new(scene.Today.AddDays(160), half)], CureDays: 10)));
        var intent = (await lender.DoAsync(new InviteInvestor(lender.Project, investor.User))).Intent.Id;
        var contract = await lender.DoAsync(new AcceptInvitation(
            intent, new() { Amount = Kes("40000"), SourceId = "senior", InvestorAddress = "0110 22" }), investor);
        await lender.DoAsync(new SignContract(intent, contract.Hash, ApiClient.Password), investor);
        await lender.DoAsync(new SeniorProject(scene, investor, intent).PayIn("40000", "IN-1"));
        return (scene, investor, intent);
    }
}
