using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Funding;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

public sealed class GuaranteePageTests
{
    [Fact, Requires(Need.Node)]
    public Task A_guarantee_goes_through_the_pages_from_its_naming_to_the_refund() => PlayAsync(new());

    [Fact]
    public async Task An_office_without_guarantees_sees_none_of_it()
    {
        await using var node = await PortalNode.StartAsync();
        var scene = await new Scene(new(), node, await FoundAsync(node.Api.Gate)).OpenAsync();
        var member = await scene.Lender.BorrowerAsync();
        var loan = await scene.LendAsync(member);
        var group = await scene.Lender.GroupAsync("", member);
        string[] places =
            [$"office/loans/{loan}", $"office/people/{member.Id}", $"office/groups/{group.Id}", "office/inbox"];
        foreach (var place in places)
            Assert.DoesNotMatch("(?i)guarant|pledg", (await (await scene.BrowserAsync()).GetAsync(place)).Text);
        var own = await (await scene.BrowserAsync(member.Caller)).GetAsync("my");
        Assert.DoesNotMatch("(?i)guarant|pledg", own.Text);
    }

    [Fact]
    public async Task Two_admins_change_the_security_that_new_applications_need()
    {
        await using var node = await PortalNode.StartAsync();
        var scene = await new Scene(new(), node, await FoundAsync(node.Api.Gate)).OpenAsync();
        var lender = scene.Lender;
        await lender.ChooseAsync(ApprovalPolicy.Strict);
        await ChangeAsync("2", "80", "Guarantors for each loan: 0 → 2");
        var waiting = await lender.DraftAsync(await lender.BorrowerAsync());

        await ChangeAsync("0", "0", "in percent: 80 → 0");
        Assert.Contains("0 of 2 have signed", (await lender.RefusalAsync(new ApproveLoan(waiting))).Message);
        Assert.Null((await lender.ApplyAsync(await lender.BorrowerAsync(), lender.Project)).Security);

        async Task ChangeAsync(string guarantors, string cover, string described)
        {
            await scene.SendAsync(scene.Admin, $"office/projects/{lender.Project}/edit/terms", "newTerms",
                $"guarantors={guarantors}", $"cover={cover}");
            var proposal = Assert.Single((await lender.AskAsync(new ListProposals())).Edges).Node;
            Assert.Contains(described, proposal.Description);
            await lender.DoAsync(new ConfirmProposal(proposal.Id), lender.SecondAdmin);
        }
    }

    [Fact]
    public async Task A_release_writes_off_the_refund_of_a_payment_that_has_bounced()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await (await FoundAsync(node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        var amina = await lender.BorrowerAsync("Amina Yusuf");
        var loan = await lender.GuaranteedAsync(await lender.BorrowerAsync(), amina);
        await lender.DemandAsync(loan, node);
        var paid = await lender.DoAsync(new AddRepayment(loan, Kes("700"), PaymentRail.Bank, "AMINA1", Guarantee: 1));
        await lender.PayOffAsync(loan, more: "1400");
        var refund = await lender.DoAsync(
            new AddReturn(loan, PaymentDirection.Refund, Kes("700"), Guarantee: 1, IsTransfer: true));
        await lender.DoAsync(new ConfirmReturn(refund.Key, Proof: "BACK000700"), lender.SecondAdmin);
        await lender.DoAsync(new ReversePayment(paid.Key, "Bounced", EnteredWrongly: false));
        await lender.DoAsync(new ReversePayment(paid.Key, "Bounced", EnteredWrongly: false), lender.SecondAdmin);

        var scene = await new Scene(new(), node, lender).OpenAsync();
        var page = $"office/loans/{loan}";
        await scene.SendAsync(scene.Admin, page, "release", "reason=Died", "writesOff=yes");
        (await (await scene.BrowserAsync()).GetAsync(page)).Says("to write off KES 700.00 that they owe back");
        await lender.DoAsync(new ConfirmLoanChange(loan, 2), lender.SecondAdmin);
        var given = Assert.Single(await lender.AskAsync(new ListGuarantees(amina.Id)));
        Assert.Equal((GuaranteeStatus.Released, Kes("0")), (given.Status, given.Figures.Due));
        Assert.Empty(await lender.AskAsync(new ListGuaranteeTasks()));
        var history = await (await scene.BrowserAsync()).GetAsync(page);
        history.Says("KES 700.00 that a guarantor owed back written off");
        Assert.DoesNotContain("Waiver", history.Text);
    }

    [Fact]
    public async Task Neither_a_guarantors_form_that_is_sent_again_nor_the_payoff_after_it_is_called_unusual()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await (await FoundAsync(node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        var amina = await lender.BorrowerAsync("Amina Yusuf");
        var halima = await lender.BorrowerAsync();
        var loan = (await lender.ApplyAsync(halima, lender.Project, duration: 12)).Key;
        await lender.GuaranteeAsync(loan, amina);
        await lender.PayOutAsync(loan, halima);
        await lender.DemandAsync(loan, node);
        var admin = await (await new Scene(new(), node, lender).OpenAsync()).BrowserAsync();
        var place = $"office/loans/{loan}";
        var form = NewOffice.Whole(await admin.GetAsync(place), "guarantorTransfer:1", "proof=AMINA00001");
        Assert.Equal(303, (await admin.PostAsync(place, form)).Status);
        Assert.Equal(303, (await admin.PostAsync(place, form)).Status);

        Assert.Single((await lender.LoanAsync(loan)).Payments);
        var owed = await node.Node.Lending.PayoffOn(lender.Tenant, loan, node.Clock.Today);
        Assert.Null(await lender.AskAsync(new CheckRepayment(loan, owed!.Payoff)));
    }

    /// <summary>Beth has no phone, so the office must confirm her signature and tell her everything.</summary>
    internal static async Task PlayAsync(FormWalk walk)
    {
        await using var house = await PhoneHouse.StartAsync();
        var scene = await new Scene(walk, house.Portal, await house.Lender.WithGuaranteesAsync()).OpenAsync();
        var lender = scene.Lender;
        var halima = await lender.BorrowerAsync();
        var amina = await lender.BorrowerAsync("Amina Yusuf");
        var beth = await lender.JoinAsync(await lender.DoAsync(Cards.Of("Beth Akinyi")));
        var loan = await lender.DraftAsync(halima);
        var page = $"office/loans/{loan}";
        await scene.SendAsync(scene.Admin, $"office/people/{amina.Id}", "guaranteeLimit", "amount=9000");
        await scene.SendAsync(halima.Caller, "my", "nameGuarantor", $"phone={amina.Phone}", "amount=100");
        await scene.SendAsync(halima.Caller, "my", "removeGuarantor");
        await lender.NameAsync(loan, amina, "200");
        await scene.SendAsync(amina.Caller, Mine, "withdrawGuarantee");
        foreach (var guarantor in (Member[])[beth, amina])
        {
            await scene.SendAsync(scene.Admin, page, "nameGuarantor", $"phone={guarantor.Phone}", "amount=1800");
            await SaysAsync("my", "A guarantee of up to KES 1,800.00 waits", guarantor);
            await scene.SendAsync(guarantor.Caller, Mine, "signGuarantee", "read=yes", $"pin={Pin}");
        }
        await SaysAsync(page, "needs KES 1,200.00 more in guarantees");
        await SaysAsync("office/inbox", "Confirm the guarantee with Beth Akinyi");
        await scene.SendAsync(scene.Admin, page, "confirmGuarantee", "asked=yes");
        await lender.PayOutAsync(loan, halima);

        await lender.DoAsync(new NameGuarantor(loan, "+254799999123", Kes("1800"), Replaces: 3));
        await scene.SendAsync(scene.Admin, page, "removeGuarantor");

        await PassAsync(40);
        await SaysAsync("office/inbox", "Tell the guarantor Beth Akinyi: The borrower is behind");
        await scene.SendAsync(scene.Admin, page, "told");
        await PassAsync(25);
        await scene.SendAsync(scene.Admin, page, "demand", "reason=Does not answer");
        await SaysAsync(page, "Beth Akinyi is asked for KES 1,236.00");
        await lender.DoAsync(new ConfirmLoanChange(loan, 1), lender.SecondAdmin);
        await scene.SendAsync(amina.Caller, Mine, "payGuarantee");
        await scene.SendAsync(scene.Admin, page, "guarantorTransfer", "rail=Bank", "amount=64", "proof=BETH000064");
        await scene.SendAsync(scene.Admin, page, "guarantorCash");
        await SaysAsync(Mine, "Say this code if you have paid KES 1,172.00 as a guarantor", beth);
        await scene.SendAsync(scene.Admin, page, "confirm", $"code={await lender.WaitingCodeAsync(beth)}");
        await lender.DoAsync(new AddRepayment(loan, Kes("700"), PaymentRail.Bank, "AMINA1", Guarantee: 4));

        await scene.SendAsync(scene.Admin, page, "plan", "duration=9", "releases.3=yes", "reason=Ill");
        await SaysAsync(page, "Beth Akinyi is released, so");
        await lender.DoAsync(new ConfirmLoanChange(loan, 2), lender.SecondAdmin);
        await SaysAsync("my", "Ask your guarantors to sign it first", halima);
        await scene.SendAsync(amina.Caller, Mine, "signGuarantee", "read=yes", $"pin={Pin}");
        await scene.SendAsync(halima.Caller, $"my/plan/{loan}", "sign", "read=yes", $"pin={Pin}");
        await scene.SendAsync(scene.Admin, page, "release", "reason=Moved away");
        await lender.DoAsync(new ConfirmLoanChange(loan, 3), lender.SecondAdmin);
        await scene.SendAsync(amina.Caller, Mine, "endClaim", $"pin={Pin}");

        await lender.PayOffAsync(loan, more: "1000");
        await SaysAsync("my", "You owe your guarantors KES 236.00", halima);
        var quote = await (await scene.BrowserAsync(halima.Caller))
            .GetAsync($"my/offers/{lender.Project}?amount=5000&duration=3");
        quote.Says("A new loan is possible once the guarantors are paid back.");
        Assert.DoesNotContain("Apply for", quote.Text, StringComparison.Ordinal);
        await SaysAsync("office/inbox", "Pay KES 1,000.00 back to the guarantor Beth Akinyi");
        await scene.SendAsync(scene.Admin, page, "guarantorRefund");
        var refund = Assert.Single(await lender.AskAsync(new ListMyCodes(), beth.Caller));
        await lender.DoAsync(new ConfirmReturn(new(refund.Key), refund.Code), lender.SecondAdmin);
        var given = Assert.Single(await lender.AskAsync(new ListGuarantees(beth.Id)));
        Assert.Equal((GuaranteeStatus.Released, Kes("236")), (given.Status, given.Figures.Claim));
        await scene.SendAsync(beth.Caller, Mine, "endClaim", $"pin={Pin}");
        await SaysAsync(Mine, "You give up KES 236.00 once an admin", beth);
        await scene.SendAsync(scene.Admin, page, "confirmClaimEnd", "asked=yes");
        Assert.Null((await lender.LoanAsync(loan)).GuarantorClaims);

        async Task SaysAsync(string place, string words, Member? member = null)
        {
            var shown = await (await scene.BrowserAsync(member?.Caller)).GetAsync(place);
            Assert.True(house.Portal.Log.Errors is "", house.Portal.Log.Errors);
            shown.Says(words);
        }

        async Task PassAsync(int days)
        {
            await house.IdleAsync();
            await house.Portal.PassAsync(days);
            await house.IdleAsync();
        }
    }

    private const string Mine = "my/guarantees";
}
