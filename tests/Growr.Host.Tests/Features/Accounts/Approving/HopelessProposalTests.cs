using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Accounts.Approving;

/// <summary>What the second admin could not confirm is refused to the first.</summary>
public sealed class HopelessProposalTests
{
    [Fact]
    public async Task Nobody_proposes_to_cancel_a_loan_whose_payout_is_under_way()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await FoundAsync(node.Api.Gate);
        await lender.ChooseAsync(ApprovalPolicy.Strict);
        var loan = await lender.LendAsync(await lender.BorrowerAsync());
        await lender.ReverseAsync((await lender.LoanAsync(loan)).Disbursement!.PaymentKey);
        await lender.DoAsync(new AddDisbursement(loan));

        Assert.Equal(Codes.IllegalState, (await lender.RefusalAsync(new CancelLoan(loan, "Nothing came"))).Code);
        Assert.Empty((await lender.AskAsync(new ListProposals())).Edges);
    }

    [Fact]
    public async Task Nobody_proposes_to_hand_back_an_item_of_a_borrower_who_owes_a_guarantor()
    {
        await using var node = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await (await FoundAsync(node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        var (halima, amina) = (await lender.BorrowerAsync(), await lender.BorrowerAsync("Amina Yusuf"));
        var guaranteed = await lender.GuaranteedAsync(halima, amina);
        lender.Project = await lender.ProjectAsync("Secured", security: new(0, RateE4.FromPercent(50)));
        var secured = await lender.DraftAsync(halima);
        await lender.DoAsync(await CollateralStoryTests.MotorbikeAsync(lender, secured));
        await lender.PayOutAsync(secured, halima with { Phone = "SECOND" });
        await node.PassAsync(34);
        await lender.DoAsync(new AddRepayment(guaranteed, Kes("400"), PaymentRail.Bank, "QK1234", Guarantee: 1));
        await lender.PayOffAsync(secured);

        var refusal = await lender.RefusalAsync(new HandBackCollateral(secured, 1));

        Assert.Contains("owes money to a guarantor", refusal.Message);
        Assert.Empty((await lender.AskAsync(new ListProposals())).Edges);
    }

    [Fact, Requires(Need.Node)]
    public async Task Nobody_proposes_to_post_mobile_money_to_a_loan_that_is_not_paid_out()
    {
        await using var house = await PhoneHouse.StartAsync();
        var (lender, loan) = (house.Lender, await house.Lender.SignedAsync());
        var proof = await house.PayAsync(new { amount = 700, msisdn = "+254799000126", @ref = "mama" });
        var money = await house.ArrivalAsync(proof, ArrivalStatus.Unmatched);

        Assert.Equal(Codes.IllegalState, (await lender.RefusalAsync(new AssignArrival(money.Key, loan))).Code);

        Assert.Empty((await lender.AskAsync(new ListProposals())).Edges);
        Assert.Equal(money.Doubt, (await house.ArrivalAsync(proof, ArrivalStatus.Unmatched)).Doubt);
    }
}
