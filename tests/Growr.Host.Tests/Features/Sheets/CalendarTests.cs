using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Sheets;

/// <summary>Members pay no late fee for the office's calendar.</summary>
[Slow]
public sealed class CalendarTests(CashPhoneHouse house) : SheetStory(house), IClassFixture<CashPhoneHouse>
{
    [Fact]
    public async Task A_past_meeting_takes_fees_back_once_it_is_approved()
    {
        await GatherAsync(members: 1, days: 9);
        var paidOn = await Meeting.TodayAsync();
        await PayByCodeAsync(0, "550");
        await PassAsync(1);

        await Meeting.DoAsync(new OpenSheet(Meeting.Group.Id, paidOn));

        var confirm = await Lender.ConfirmationAsync();
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(Lender.DoAsync(confirm)));
        Assert.Equal(Amounts(50), await EachAsync(loan => loan.Schedule[0].Penalty));
        await Lender.DoAsync(confirm, Lender.SecondAdmin);
        Assert.Equal(Amounts(0), await EachAsync(loan => loan.Schedule[0].Penalty));
    }

    [Fact]
    public async Task An_agents_sheet_excuses_weeks_of_arrears_only_with_two_admins()
    {
        await GatherAsync(members: 1, days: 1);
        await Lender.ChooseAsync(ApprovalPolicy.Strict);
        var monthly = await Lender.LendAsync(Meeting.Members[0]);
        await PassAsync(50);

        await Meeting.OpenAsync();
        await Lender.DoAsync(await Lender.ConfirmationAsync());

        Assert.InRange((await Lender.LoanAsync(monthly)).DaysPastDue, 19, 22);
        await Lender.DoAsync(await Lender.ConfirmationAsync(), Lender.SecondAdmin);
        Assert.Equal(0, (await Lender.LoanAsync(monthly)).DaysPastDue);
    }

    [Fact]
    public async Task A_payout_that_is_entered_again_keeps_its_holiday_and_its_moved_meeting()
    {
        await GatherAsync(members: 1, days: 7);
        var holiday = await Meeting.TodayAsync();
        await DeclareAsync(holiday);
        await PassAsync(3);
        await Meeting.OpenAsync();
        var payout = (await Lender.LoanAsync(Meeting.Loans[0])).Disbursement!;
        await Lender.ReverseAsync(payout.PaymentKey);

        var again = await Lender.DoAsync(new AddDisbursement(Meeting.Loans[0], payout.On));
        await Lender.DoAsync(new ConfirmDisbursement(again.Key, Proof: "AGAIN1"), Lender.SecondAdmin);

        Assert.Equal(holiday.AddDays(1), (await Lender.LoanAsync(Meeting.Loans[0])).Schedule[0].Due);
        Assert.Equal(Amounts(0), await EachAsync(loan => loan.Penalties));
    }

    [Fact]
    public async Task A_moved_meeting_asks_for_no_fee_and_excuses_only_those_who_pay()
    {
        await GatherAsync(members: 2, days: 9);
        var sheet = await Meeting.OpenAsync();
        Assert.Equal(Amounts(550, 550), sheet.Lines.Select(line => line.Due));
        await Meeting.SendAsync(sheet, 550, 0);
        await PassAsync(1);
        await Meeting.OpenAsync();
        Assert.Equal(Amounts(0, 50), await EachAsync(loan => loan.Penalties));
    }

    [Fact]
    public async Task A_holiday_moves_an_instalment_that_is_already_paid()
    {
        await GatherAsync(members: 1, days: 7);
        var today = await Meeting.TodayAsync();
        await PayByCodeAsync(0, "550");
        await DeclareAsync(today);
        await PassAsync(1);
        Assert.Equal(today.AddDays(1), (await Lender.LoanAsync(Meeting.Loans[0])).Schedule[0].Due);
    }

    [Theory]
    [InlineData(ApprovalPolicy.Strict)]
    [InlineData(ApprovalPolicy.Sole)]
    public async Task The_fees_of_a_past_holiday_go_with_the_approval_that_the_policy_demands(ApprovalPolicy policy)
    {
        await GatherAsync(members: 1, days: 8);
        await Lender.ChooseAsync(policy);
        var yesterday = (await Meeting.TodayAsync()).AddDays(-1);
        await DeclareAsync(yesterday);
        var invited = await Lender.AdminAsync(by: Lender.Admin);
        await DeclareAsync(yesterday, invited);
        Assert.Equal(Amounts(50), await EachAsync(loan => loan.Penalties));

        await DeclareAsync(yesterday, Lender.SecondAdmin);
        if (policy == ApprovalPolicy.Sole)
        {
            var waiting = Assert.Single((await Lender.AskAsync(new ListProposals())).Edges).Node;
            var confirm = new ConfirmProposal(waiting.Id) { Approval = new(WalletOffice.Password, "A vote.") };
            await Lender.DoAsync(confirm, invited);
        }
        Assert.Equal(Amounts(0), await EachAsync(loan => loan.Penalties));
        Assert.Empty((await Lender.AskAsync(new ListProposals())).Edges);
    }

    [Fact]
    public async Task An_admin_who_waits_after_a_reset_saves_a_past_holiday_and_leaves_its_fees_to_another()
    {
        await GatherAsync(members: 1, days: 8);
        var reset = await ResetAdminAsync();
        await DeclareAsync((await Meeting.TodayAsync()).AddDays(-1), reset);
        Assert.Equal(Amounts(50), await EachAsync(loan => loan.Penalties));

        await Lender.DoAsync(await Lender.ConfirmationAsync());
        Assert.Equal(Amounts(0), await EachAsync(loan => loan.Penalties));
    }

    [Fact]
    public async Task An_admin_who_waits_after_a_reset_opens_a_past_sheet_and_leaves_its_fees_to_another()
    {
        await GatherAsync(members: 1, days: 9);
        var paidOn = await Meeting.TodayAsync();
        await PayByCodeAsync(0, "550");
        await PassAsync(1);
        await Lender.DoAsync(new OpenSheet(Meeting.Group.Id, paidOn), await ResetAdminAsync());
        Assert.Equal(Amounts(50), await EachAsync(loan => loan.Schedule[0].Penalty));

        await Lender.DoAsync(await Lender.ConfirmationAsync());
        Assert.Equal(Amounts(0), await EachAsync(loan => loan.Schedule[0].Penalty));
    }

    [Fact]
    public async Task A_holiday_of_more_than_seven_days_ago_changes_no_loan()
    {
        await GatherAsync(members: 1, days: 15);
        var dueOn = (await Meeting.TodayAsync()).AddDays(-8);
        await DeclareAsync(dueOn);
        await DeclareAsync(dueOn, Lender.SecondAdmin);
        Assert.Equal(dueOn, (await Lender.LoanAsync(Meeting.Loans[0])).Schedule[0].Due);
    }

    [Fact]
    public async Task A_cancelled_sheet_excuses_nothing_until_it_is_opened_again_or_corrected()
    {
        await GatherAsync(members: 1, days: 9);
        var sheet = await Meeting.OpenAsync();
        await Meeting.DoAsync(new CancelSheet(sheet.Id, "No meeting"));
        await PenaltyBecomesAsync(50);
        Assert.Equal(Amounts(550), (await Meeting.OpenAsync()).Lines.Select(line => line.Due));
        await Meeting.DoAsync(new CancelSheet(sheet.Id, "No meeting"));
        await PenaltyBecomesAsync(50);

        await Meeting.DoAsync(new CorrectSheet(sheet.Id, Meeting.Loans[0], sheet.Lines[0].Due, "She has paid"));
        await Lender.DoAsync(await Lender.ApprovalAsync(sheet.Id), Lender.SecondAdmin);

        await PenaltyBecomesAsync(0);

        async Task PenaltyBecomesAsync(int amount)
        {
            await House.IdleAsync();
            Assert.Equal(Amounts(amount), await EachAsync(loan => loan.Penalties));
        }
    }

    [Fact]
    public async Task A_top_up_is_at_risk_once_the_payment_of_the_earlier_arrears_bounces()
    {
        await GatherAsync(members: 1, days: 9);
        var paid = await Lender.DoAsync(new AddRepayment(Meeting.Loans[0], Lender.Kes("6000"), PaymentRail.Bank, "C1"));
        var payout = await Lender.WaitingPayoutAsync(Meeting.Members[0], isTopUp: true);
        var topUp = payout.Facts.LoanKey;
        await Lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: "TOPUP1"), Lender.SecondAdmin);
        Assert.False((await Lender.LoanAsync(topUp)).IsRescheduledNotCured);

        await Lender.ReverseAsync(paid.Key, enteredWrongly: false);

        await Wait.UntilAsync(async () => (await Lender.LoanAsync(topUp)).IsRescheduledNotCured);
    }

    [Fact]
    public async Task A_rejected_holiday_or_meeting_comes_back_neither_by_saving_nor_by_a_late_payout()
    {
        await GatherAsync(members: 1, days: 10);
        await Lender.ChooseAsync(ApprovalPolicy.Strict);
        var dueOn = (await Meeting.TodayAsync()).AddDays(-3);
        await DeclareAsync(dueOn);
        await Meeting.DoAsync(new OpenSheet(Meeting.Group.Id, dueOn.AddDays(2)));
        foreach (var id in await ProposalsAsync())
            await Lender.DoAsync(new RejectProposal(id), Lender.SecondAdmin);
        await DeclareAsync(dueOn);
        Assert.Empty(await ProposalsAsync());

        var payout = (await Lender.LoanAsync(Meeting.Loans[0])).Disbursement!;
        await Lender.ReverseAsync(payout.PaymentKey);
        var again = await Lender.DoAsync(new AddDisbursement(Meeting.Loans[0], payout.On));
        await Lender.DoAsync(new ConfirmDisbursement(again.Key, Proof: "AGAIN1"), Lender.SecondAdmin);
        await Lender.DoAsync(
            new AddRepayment(Meeting.Loans[0], Lender.Kes("550"), PaymentRail.Bank, "PAID1", dueOn.AddDays(2)));

        Assert.Equal((dueOn, Lender.Kes("50")), await FirstInstalmentAsync());
        foreach (var id in await ProposalsAsync())
            await Lender.DoAsync(new ConfirmProposal(id));
        Assert.Equal((dueOn.AddDays(1), Lender.Kes("0")), await FirstInstalmentAsync());

        async Task<(DateOnly, Money)> FirstInstalmentAsync() =>
            (await Lender.LoanAsync(Meeting.Loans[0])).Schedule.Select(line => (line.Due, line.Penalty)).First();
    }

    [Fact]
    public async Task A_loan_that_only_a_meeting_has_repaid_runs_again_when_its_sheet_is_cancelled()
    {
        await GatherAsync(members: 1, days: 9);
        var loan = Meeting.Loans[0];
        var withoutFee = (await Lender.AskAsync(new GetPayoff(loan)))!.Amount - Lender.Kes("50");
        await Lender.DoAsync(new AddRepayment(loan, withoutFee, PaymentRail.Bank, "ALL1"));
        var sheet = await Meeting.OpenAsync();
        Assert.Equal(LoanStatus.Repaid, (await Lender.LoanAsync(loan)).Status);

        await Meeting.DoAsync(new CancelSheet(sheet.Id, "No meeting"));

        await House.IdleAsync();
        Assert.Equal(LoanStatus.Disbursed, (await Lender.LoanAsync(loan)).Status);
    }

    [Fact]
    public async Task The_next_sheet_takes_over_the_excuse_of_a_cancelled_one_until_that_is_restored()
    {
        await GatherAsync(members: 1, days: 9);
        var first = await Meeting.OpenAsync();
        await Meeting.SendAsync(first, 55_000);
        await Meeting.LimitAsync(Lender, Lender.Kes("90000"));
        await PassAsync(1);
        await Meeting.OpenAsync();

        await Lender.DoAsync(new CancelSheet(first.Id, "Another group's paper"));
        await Lender.DoAsync(new CancelSheet(first.Id, "Another group's paper"), Lender.SecondAdmin);

        await House.IdleAsync();
        Assert.Equal(Amounts(0), await EachAsync(loan => loan.Penalties));

        await Meeting.CorrectAsync(first, member: 0, paid: 100);

        Assert.Equal(Amounts(50), await EachAsync(loan => loan.Schedule[0].Penalty));
    }

    [Fact]
    public async Task A_restored_sheet_takes_over_the_excuse_of_one_that_was_cancelled_meanwhile()
    {
        await GatherAsync(members: 1, days: 9);
        var first = await Meeting.OpenAsync();
        await Meeting.SendAsync(first, 55_000);
        await Meeting.LimitAsync(Lender, Lender.Kes("200000"));
        await PassAsync(1);
        var second = await Meeting.OpenAsync();
        await Meeting.SendAsync(second, 55_000);
        foreach (var sheet in new[] { second, first })
        {
            await Lender.DoAsync(new CancelSheet(sheet.Id, "Another group's paper"));
            await Lender.DoAsync(new CancelSheet(sheet.Id, "Another group's paper"), Lender.SecondAdmin);
        }

        await Meeting.CorrectAsync(second, member: 0, paid: 550);

        Assert.Equal(Amounts(0), await EachAsync(loan => loan.Schedule[0].Penalty));
    }

    [Fact]
    public async Task A_sheet_that_is_entered_after_the_next_one_ends_its_excuse()
    {
        await GatherAsync(members: 2, days: 9);
        await Meeting.SendAsync(await Meeting.OpenAsync(), 550, 0);
        await PassAsync(1);

        await Meeting.SendAsync(await Meeting.OpenAsync(inDays: -3, by: Lender.Admin), 0, 550);

        Assert.Equal(Amounts(50, 0), await EachAsync(loan => loan.Schedule[0].Penalty));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_moved_meeting_that_falls_on_a_holiday_costs_no_fee(bool isEnteredLate)
    {
        await GatherAsync(members: 1, days: 9);
        await Lender.ChooseAsync(ApprovalPolicy.Strict);
        var holiday = await Meeting.TodayAsync();
        if (!isEnteredLate)
            await DeclareAsync(holiday);

        await Meeting.DoAsync(new OpenSheet(Meeting.Group.Id, holiday.AddDays(6)));

        if (isEnteredLate)
        {
            await PassAsync(1);
            await DeclareAsync(holiday);
            Assert.Equal(Amounts(50), await EachAsync(loan => loan.Penalties));
            await Lender.DoAsync(await Lender.ConfirmationAsync(), Lender.SecondAdmin);
        }
        Assert.Equal(Amounts(0), await EachAsync(loan => loan.Penalties));
    }

    private async Task<IEnumerable<string>> ProposalsAsync() =>
        (await Lender.AskAsync(new ListProposals())).Edges.Select(edge => edge.Node.Id);

    private async Task<Caller> ResetAdminAsync()
    {
        var admin = await Lender.AdminAsync(by: Lender.Operator);
        await Lender.DoAsync(new ResetSecondFactor(admin.User), Lender.Operator);
        return admin;
    }

    private async Task DeclareAsync(DateOnly holiday, Caller? by = null) => await Lender.DoAsync(new UpdateOrganization(
        new() { WorkingDays = new() { DueOnDayOff = DueOnDayOff.Next, Holidays = [new("Election", holiday)] } },
        (int)Lender.Gate.Node.FindOrganization(Lender.Tenant)!.Version), by);
}
