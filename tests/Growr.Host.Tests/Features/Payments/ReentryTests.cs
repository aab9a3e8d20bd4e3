using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Payments;

/// <summary>A correction can be finished weeks after the mistake.</summary>
public sealed class ReentryTests(CashPhoneHouse house) : IClassFixture<CashPhoneHouse>
{
    private Lender Lender => house.Lender;

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public async Task Cancelling_a_loan_with_a_wrongly_entered_payout_takes_two_admins(int number, bool borrowerAsks)
    {
        var lender = await FoundAsync(house.Gate, house.Inbox.CodeAsync, number);
        await lender.ChooseAsync(ApprovalPolicy.Strict);
        var member = await lender.BorrowerAsync();
        var loan = await lender.LendAsync(member);
        await lender.ReverseAsync((await lender.LoanAsync(loan)).Disbursement!.PaymentKey);

        await lender.DoAsync(new CancelLoan(loan, "Nothing came"), borrowerAsks ? member.Caller : lender.Admin);
        if (borrowerAsks)
            await lender.DoAsync(await lender.ConfirmationAsync());

        Assert.Equal(LoanStatus.Approved, (await lender.LoanAsync(loan)).Status);
        Assert.Equal(Codes.Forbidden, (await lender.RefusalAsync(await lender.ConfirmationAsync())).Code);
        await lender.DoAsync(await lender.ConfirmationAsync(), lender.SecondAdmin);
        Assert.Equal(LoanStatus.Cancelled, (await lender.LoanAsync(loan)).Status);
    }

    [Fact]
    public async Task The_rest_of_a_transfer_that_has_bounced_cannot_be_posted()
    {
        var loan = await Lender.LendAsync(await Lender.BorrowerAsync());
        var other = await Lender.LendAsync(await Lender.BorrowerAsync());
        var part = new AddRepayment(loan, Kes("100"), PaymentRail.Bank, "BOUNCED1", TransferTotal: Kes("900"));

        await Lender.ReverseAsync((await Lender.DoAsync(part)).Key, enteredWrongly: false);

        Assert.Empty((await Lender.AskAsync(new ListUndividedTransfers())).Edges);
        Assert.Equal(Codes.Duplicate, (await Lender.RefusalAsync(part with { LoanKey = other })).Code);
    }

    [Fact]
    public async Task It_takes_two_admins_to_charge_an_agent_with_more_cash_than_was_reversed()
    {
        var lender = await FoundAsync(house.Gate, house.Inbox.CodeAsync, 3);
        var member = await lender.BorrowerAsync();
        var loan = await lender.LendAsync(member);
        var wrong = await lender.DoAsync(new RequestPaymentCode(loan, Kes("212")), lender.Agent.Caller);
        await lender.ConfirmCashAsync(member, wrong, lender.Agent.Caller);
        await lender.ReverseAsync(wrong.Key);
        var request = new RequestPaymentCode(loan, Kes("2120"), wrong.Facts.On);

        await lender.DoAsync(request with { Amount = Kes("300") }, lender.SecondAdmin);
        var first = await lender.DoAsync(request);
        var repeated = await lender.DoAsync(request);
        var second = await lender.DoAsync(request, lender.SecondAdmin);

        Assert.All([first, repeated], alone => Assert.Equal(lender.Admin.User, alone.Facts.By));
        await lender.ConfirmCashAsync(member, second, lender.SecondAdmin);
        var cash = (await lender.AskAsync(new ListCashFloats())).Edges.Single(edge => !edge.Node.Held.IsZero).Node;
        Assert.Equal((lender.Agent.Id, Kes("2120")), (cash.AgentId, cash.Held));
    }

    [Fact]
    public async Task A_wrongly_entered_payout_waits_for_the_office_and_is_not_sent_again()
    {
        var member = await Lender.BorrowerAsync();
        var loan = await Lender.LendAsync(member);
        var payout = (await Lender.LoanAsync(loan)).Disbursement!;
        await Lender.ReverseAsync(payout.PaymentKey);

        await house.PassDaysAsync(35);

        Assert.Equal([loan], (await Lender.AskAsync(new GetLendingFigures())).Single().MisenteredPayouts);
        Assert.Equal(LoanStatus.Approved, (await Lender.DoAsync(new CancelLoan(loan, "Mine"), member.Caller)).Status);
        var again = await Lender.DoAsync(new AddDisbursement(loan, payout.On.AddDays(1)));
        Assert.Contains("already has this money", (await Lender.AskAsync(new CheckPayment(again.Key))).Obstacle);
        await Lender.DoAsync(new ConfirmDisbursement(again.Key, Proof: "AGAIN1"), Lender.SecondAdmin);
        var after = await Lender.LoanAsync(loan);
        Assert.Equal((LoanStatus.Disbursed, payout.On.AddDays(1)), (after.Status, after.StartDate));
        Assert.Null(after.MisenteredPayout);
    }

    [Fact]
    public async Task Reversed_cash_is_entered_again_once_on_any_loan_of_its_borrower_with_its_day_and_collector()
    {
        var member = await Lender.BorrowerAsync();
        var first = await Lender.LendAsync(member);
        var second = await Lender.LendAsync(member);
        var strangers = await Lender.LendAsync(await Lender.BorrowerAsync());
        var wrong = await Lender.DoAsync(new RequestPaymentCode(first, Kes("2210")), Lender.Agent.Caller);
        await Lender.ConfirmCashAsync(member, wrong, Lender.Agent.Caller);
        await house.PassDaysAsync(15);
        await Lender.ReverseAsync(wrong.Key);
        var payoff = (await Lender.AskAsync(new GetPayoff(second)))!.Amount;
        await Lender.DoAsync(new AddRepayment(second, payoff, PaymentRail.Bank, "PAIDOFF1"));
        var request = new RequestPaymentCode(second, Kes("2120"), wrong.Facts.On);
        Assert.Equal("valueDate", (await Lender.RefusalAsync(request with { LoanKey = strangers })).Field);
        Assert.Equal(
            "valueDate", (await Lender.RefusalAsync(request with { ValueDate = wrong.Facts.On.AddDays(1) })).Field);
        var rival = await Lender.DoAsync(request with { LoanKey = first });

        var right = await Lender.ConfirmCashAsync(member, await Lender.DoAsync(request));

        Assert.Equal(wrong.Facts.On, right.Facts.On);
        var cash = Assert.Single((await Lender.AskAsync(new ListCashFloats())).Edges).Node;
        Assert.Equal((Lender.Agent.Id, Kes("2120")), (cash.AgentId, cash.Held));
        var twice = await Assert.ThrowsAsync<RefusedError>(() => Lender.ConfirmCashAsync(member, rival));
        Assert.Equal(Codes.Duplicate, twice.Refusal.Code);
        Assert.Equal("valueDate", (await Lender.RefusalAsync(request)).Field);
    }
}
