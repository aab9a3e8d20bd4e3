using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Accounts;
using Growr.Features.Erasures;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Features.Sheets;
using Growr.Host.Tests.Support;
using Growr.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Sheets;

/// <summary>How sheets are opened and booked, and how that ends badly.</summary>
public sealed class SheetBookingTests(CashPhoneHouse house) : SheetStory(house), IClassFixture<CashPhoneHouse>
{
    [Fact]
    public async Task A_sheet_that_comes_three_days_late_takes_a_fee_back_and_a_shortage_stays_with_the_agent()
    {
        await GatherAsync();
        var sheet = await Meeting.OpenAsync();
        Assert.Equal(Amounts(550, 550, 550), sheet.Lines.Select(line => line.Due));
        await PassAsync(3);
        Assert.Equal(Amounts(50, 50, 50), await EachAsync(loan => loan.Penalties));

        sheet = await Meeting.SendAsync(sheet, 550, 300, 0);
        Assert.Equal((SheetStatus.Booked, Kes("850")), (sheet.Status, (await Meeting.CashAsync()).Held));
        Assert.Equal(Amounts(0, 50, 50), await EachAsync(loan => loan.Penalties));

        var owed = await EachAsync(loan => loan.OutstandingAmount);
        Assert.Equal(Kes("50"), (await Lender.DoAsync(new ReceiveCash(Meeting.Agent.User, Kes("800")))).Held);
        Assert.Equal(owed, await EachAsync(loan => loan.OutstandingAmount));
        await BalancesAsync("850");
    }

    [Fact]
    public async Task Cash_that_was_handed_over_is_the_offices_once_and_can_be_taken_back()
    {
        await GatherAsync(members: 1);
        await Meeting.SendAsync(await Meeting.OpenAsync(), 550);
        var (agent, handover) = (Meeting.Agent, new ReceiveCash(Meeting.Agent.User, Kes("500")));
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(Lender.DoAsync(handover, agent)));
        Assert.Equal(Codes.Validation, await CodeOfAsync(Lender.DoAsync(handover with { Amount = Kes("0") })));
        await Lender.Gate.DoAsync(Lender.Admin, "twice", handover);
        await Lender.Gate.DoAsync(Lender.Admin, "twice", handover);
        Assert.Contains("KES 500.00", Assert.Single(await ToldAsync(Lender.Agent)));
        Assert.Equal(Codes.Validation, await CodeOfAsync(Lender.DoAsync(handover with { Amount = Kes("51") })));
        Assert.Equal(Codes.Validation, await CodeOfAsync(Lender.DoAsync(new DepositCash(Kes("51"), "D1"), agent)));
        Assert.Equal(Codes.Validation, await CodeOfAsync(Lender.DoAsync(new DepositOfficeCash(Kes("501"), "D2"))));

        var entry = Assert.Single((await Lender.AskAsync(new ListCashEntries())).Items());
        var reversal = await Lender.DoAsync(new ReverseCashEntry(entry.Key, "Miscounted"));
        await Lender.DoAsync(new ConfirmCashEntry(reversal.Proposal!.Id), Lender.SecondAdmin);
        Assert.Contains("taken back", Assert.Single(await ToldAsync(Lender.Agent)));
        await Lender.DoAsync(handover with { Amount = Kes("550") });
        Assert.Equal(Kes("550"), (await Lender.AskAsync(new ListCashBoxLines())).Items().Single().Balance);
        await Lender.DoAsync(new DepositOfficeCash(Kes("550"), "D3"));
        var statement = $"Date,Amount,Reference\n{await Meeting.TodayAsync():O},550.00,D3";
        Assert.DoesNotContain((await Lender.AskAsync(new Growr.Features.Statements.Reconcile(statement))).Missing,
            one => one.Kind is Actors.Statements.MovementKind.Cash or Actors.Statements.MovementKind.Manual);
        await BalancesAsync("0");
    }

    [Fact]
    public async Task Two_senders_at_once_book_every_line_once()
    {
        await GatherAsync();
        var filled = Meeting.Filled(await Meeting.OpenAsync(), 550, 300, 100);
        var sheets = await Task.WhenAll(Meeting.DoAsync(filled, Meeting.Agent), Meeting.DoAsync(filled));
        Assert.All(sheets, sheet => Assert.False(sheet.NeedsAdmin));
        Assert.Equal(Amounts(550, 300, 100), await EachAsync(loan => loan.RepaidAmount));
        await BalancesAsync("950");
    }

    [Fact]
    public async Task Other_amounts_are_refused_and_wait_for_an_admin_beside_the_first()
    {
        await GatherAsync(members: 1);
        var sheet = await Meeting.SendAsync(await Meeting.OpenAsync(), 300);
        Assert.Equal(Codes.Conflict, await CodeOfAsync(Meeting.SendAsync(sheet, 550)));
        var waiting = Assert.Single((await Lender.AskAsync(new ListSheets(ToCheck: true))).Items());
        Assert.Equal((Kes("300"), Kes("550")), (waiting.Total, waiting.Conflicts[0].Lines[0].Amount));
        Assert.False((await Meeting.CorrectAsync(sheet, 0, 550)).NeedsAdmin);
        await BalancesAsync("550");
    }

    [Fact]
    public async Task A_group_has_one_open_sheet_within_the_days_that_the_caller_may_open()
    {
        await GatherAsync(members: 1, days: 31);
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(Meeting.OpenAsync(-1)));
        Assert.Equal(Codes.Validation, await CodeOfAsync(Meeting.OpenAsync(8)));
        Assert.Equal(Codes.Validation, await CodeOfAsync(Meeting.OpenAsync(-367, Lender.Admin)));
        var sheet = await Meeting.OpenAsync(7);
        Assert.Equal(sheet.Id, (await Meeting.OpenAsync(7, Lender.Admin)).Id);
        Assert.Equal(Codes.IllegalState, await CodeOfAsync(Meeting.OpenAsync()));
        Assert.Equal(Codes.IllegalState, await CodeOfAsync(Meeting.SendAsync(sheet, 550)));
        await Meeting.DoAsync(new CancelSheet(sheet.Id, "A holiday"));

        var old = await Meeting.OpenAsync(-30, Lender.Admin);
        await Meeting.LimitAsync(Lender, Kes("0"));
        Assert.Equal(SheetStatus.Waiting, (await Meeting.SendAsync(old, 550)).Status);
        Assert.Equal(Codes.IllegalState, await CodeOfAsync(Meeting.OpenAsync()));
        Assert.Equal(Codes.Validation, await CodeOfAsync(Meeting.LimitAsync(Lender, Kes("-1"))));
        Assert.Equal([sheet.Id],
            (await Lender.AskAsync(new ListSheets(SheetStatus.Cancelled))).Items().Select(one => one.Id));
    }

    [Fact]
    public async Task Cash_that_an_agent_kept_for_weeks_is_posted_for_its_day_by_two_admins()
    {
        await GatherAsync(members: 1, days: 40);
        var key = Meeting.Loans[0];
        var dueOn = (await Lender.LoanAsync(key)).Schedule[0].Due;
        var sheet = await Meeting.DoAsync(new OpenSheet(Meeting.Group.Id, dueOn));

        Assert.Equal(SheetStatus.Waiting, (await Meeting.DoAsync(Meeting.Filled(sheet, 550))).Status);
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(Meeting.DoAsync(await Lender.ApprovalAsync(sheet.Id))));
        await Meeting.DoAsync(await Lender.ApprovalAsync(sheet.Id), Lender.SecondAdmin);

        Assert.Equal(Kes("0"), (await Lender.LoanAsync(key)).Schedule[0].Penalty);
        Assert.Equal(Kes("550"), (await Meeting.CashAsync()).Held);
    }

    [Fact]
    public async Task Opening_a_sheet_for_a_day_long_past_excuses_no_late_fee()
    {
        await GatherAsync(members: 1, days: 45);
        var key = Meeting.Loans[0];
        var paidOn = (await Lender.LoanAsync(key)).Schedule[0].Due.AddDays(4);
        await Lender.DoAsync(new AddRepayment(key, Kes("600"), PaymentRail.Bank, "LATE1", paidOn));

        await Meeting.DoAsync(new OpenSheet(Meeting.Group.Id, paidOn));

        Assert.Equal(Kes("50"), (await Lender.LoanAsync(key)).Schedule[0].Penalty);
    }

    [Fact]
    public async Task An_agent_reaches_only_her_own_groups_and_sheets_and_a_borrower_none()
    {
        await GatherAsync(members: 1);
        var other = (await Lender.RegisterAsync(await Lender.InviteAsync("Otieno", UserType.OriginatorAgent))).Caller;
        var sheet = await Meeting.OpenAsync();
        Assert.Empty((await Lender.AskAsync(new ListGroups(), other)).Edges);
        Assert.Empty((await Lender.AskAsync(new ListSheets(), other)).Edges);
        Assert.Null(await Lender.AskAsync(new GetSheet(sheet.Id), other));
        Assert.Null(await House.Lender.AskAsync(new GetSheet(sheet.Id)));
        Assert.Equal(Codes.NotFound, await CodeOfAsync(Meeting.OpenAsync(by: other)));
        Assert.Equal(Codes.NotFound, await CodeOfAsync(Lender.DoAsync(Meeting.Filled(sheet, 550), other)));
        var borrower = Meeting.Members[0].Caller;
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(Lender.DoAsync(Meeting.Filled(sheet, 550), borrower)));
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(Lender.AskAsync(new GetSheet(sheet.Id), borrower)));
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(Lender.AskAsync(new ListMembersToVisit(), other)));
    }

    [Fact]
    public async Task Another_organization_reaches_no_group_sheet_or_cash_by_their_IDs()
    {
        await GatherAsync(members: 1);
        var (sheet, group, other) = (await Meeting.OpenAsync(), Meeting.Group.Id, House.Lender);
        await Meeting.SendAsync(sheet, 550);
        await Meeting.LimitAsync(other, Kes("9000"));
        Assert.Empty((await other.AskAsync(new ListGroups(group))).Edges);
        Assert.Empty((await other.AskAsync(new ListSheets(GroupId: group))).Edges);
        Task[] tried =
        [
            other.DoAsync(new OpenSheet(group, await Meeting.TodayAsync())), other.DoAsync(Meeting.Filled(sheet, 1)),
            other.DoAsync(new CorrectSheet(sheet.Id, Meeting.Loans[0], Kes("1"), "Less.")),
            other.DoAsync(new ApproveSheet(sheet.Id, 1)), other.DoAsync(new CancelSheet(sheet.Id, "Rain.")),
            other.DoAsync(new MoveMeeting(sheet.Id, sheet.On.AddDays(1))),
            other.DoAsync(new ConfirmDeposit(Meeting.Agent.User, "SLIP")),
        ];
        Assert.All(await Task.WhenAll(tried.Select(CodeOfAsync)), code => Assert.Equal(Codes.NotFound, code));
        Assert.Equal(Codes.Validation, await CodeOfAsync(other.DoAsync(new ReceiveCash(Meeting.Agent.User, Kes("1")))));

        await other.DoAsync(new SaveGroup(new("Ours", other.Agent.Id, [], group)));
        Assert.Equal(Meeting.Group.Name, Assert.Single((await Lender.AskAsync(new ListGroups())).Edges).Node.Name);
        await BalancesAsync("550");
    }

    [Fact]
    public async Task A_group_has_a_name_of_its_own_an_agent_and_at_most_100_members_who_leave_it_when_erased()
    {
        await GatherAsync(members: 1, days: 1);
        var (agent, member) = (Meeting.Agent.User, await Lender.BorrowerAsync());
        GroupFields[] wrong =
        [
            new(" ", agent, []), new("Big", agent, [.. Enumerable.Range(0, 101).Select(one => new ActorId($"{one}"))]),
            new("tuesday", agent, []), new("Other", member.Id, []), new("Other", agent, [House.Lender.Agent.Id]),
        ];
        Assert.Equal([Codes.Validation, Codes.Validation, Codes.Duplicate, Codes.NotFound, Codes.NotFound],
            await Task.WhenAll(wrong.Select(one => CodeOfAsync(Lender.DoAsync(new SaveGroup(one))))));
        var group = await Meeting.GroupAsync("Friday", member);
        Assert.Equal(Codes.IllegalState, await CodeOfAsync(Meeting.OpenAsync(group: group)));
        await Lender.DoAsync(new EraseUser(member.Id));
        Assert.Empty((await Lender.AskAsync(new ListGroups(group.Id))).Items()[0].MemberIds);
    }

    [Fact]
    public async Task A_line_counts_as_credit_if_the_loan_was_settled_by_phone_before_the_sheet_came()
    {
        await GatherAsync(members: 1);
        var (sheet, key) = (await Meeting.OpenAsync(), Meeting.Loans[0]);
        await Lender.DoAsync(new AddRepayment(key, Kes("11000"), PaymentRail.MobileMoney, "QK77"));
        var before = await Lender.LoanAsync(key);
        Assert.Equal(LoanStatus.Repaid, before.Status);
        await PassAsync(2);
        Assert.Equal(SheetStatus.Booked, (await Meeting.SendAsync(sheet, 550)).Status);
        Assert.Equal(before.CreditBalance + Kes("550"), (await Lender.LoanAsync(key)).CreditBalance);
        await BalancesAsync("550");
    }

    [Fact]
    public async Task A_line_that_its_loan_refuses_counts_against_the_agent_until_an_admin_settles_it()
    {
        await GatherAsync(members: 2);
        var sheet = await Meeting.OpenAsync();
        var payout = (await Lender.LoanAsync(Meeting.Loans[0])).Disbursement!.PaymentKey;
        await Lender.DoAsync(new ReversePayment(payout, "It bounced", EnteredWrongly: false));
        await Lender.DoAsync(new ReversePayment(payout, "It bounced", EnteredWrongly: false), Lender.SecondAdmin);

        sheet = await Meeting.SendAsync(sheet, 550, 300);
        Assert.Equal([true, false], sheet.Lines.Select(line => line.Problem is not null));
        var cash = await Meeting.CashAsync();
        Assert.Equal((Kes("300"), Kes("550")), (cash.Held, cash.Unbooked));
        Assert.Single((await Lender.AskAsync(new ListSheets(ToCheck: true))).Edges);
        Assert.Contains(await ToldAsync(Meeting.Members[0]), text => text.Contains("has recorded KES 550.00"));

        Assert.False((await Meeting.CorrectAsync(sheet, 0, 0)).NeedsAdmin);
        Assert.Equal(Kes("300"), (await Meeting.CashAsync()).Total);
    }

    [Fact]
    public async Task An_amount_that_was_also_entered_with_a_code_is_a_problem_until_it_is_approved()
    {
        await GatherAsync();
        var sheet = await Meeting.OpenAsync();
        await PayByCodeAsync(0, "550");
        await PayByCodeAsync(1, "250");
        await Lender.DoAsync(new AddRepayment(Meeting.Loans[2], Kes("550"), PaymentRail.Bank, "B1"));
        sheet = await Meeting.SendAsync(sheet, 550, 300, 550);
        Assert.Equal([true, false, false], sheet.Lines.Select(line => line.Problem is not null));
        Assert.Equal(Amounts(550, 550, 1100), await EachAsync(loan => loan.RepaidAmount));
        await Meeting.DoAsync(await Lender.ApprovalAsync(sheet.Id));
        Assert.Equal(Amounts(1100, 550, 1100), await EachAsync(loan => loan.RepaidAmount));
    }

    [Fact]
    public async Task An_admin_types_the_paper_of_an_agent_who_was_blocked_and_of_a_member_who_moved()
    {
        await GatherAsync(members: 2);
        var sheet = await Meeting.OpenAsync();
        var other = await Lender.RegisterAsync(await Lender.InviteAsync("Otieno", UserType.OriginatorAgent));
        var moved = await Lender.DoAsync(new SaveGroup(new("Friday", other.Id, [Meeting.Members[1].Id])));
        await Lender.DoAsync(new BlockUser(Meeting.Agent.User, "Fraud"));

        sheet = await Meeting.DoAsync(Meeting.Filled(sheet, 550, 300));
        Assert.Equal((Meeting.Agent.User, 2), (sheet.AgentId, sheet.Lines.Count(line => line.PaymentKey is not null)));
        Assert.Equal(Kes("850"), (await Meeting.CashAsync()).Held);
        Assert.Equal(Codes.IllegalState, await CodeOfAsync(Meeting.OpenAsync(7, Lender.Admin)));
        Assert.Equal(Meeting.Loans[1], Assert.Single((await Meeting.OpenAsync(7, other.Caller, moved)).Lines).LoanKey);
    }

    [Fact]
    public async Task A_member_who_was_assigned_to_another_agent_is_left_off_new_sheets()
    {
        await GatherAsync(members: 2, days: 1);
        await Lender.DoAsync(new AssignBorrower(Meeting.Members[0].Id));
        Assert.Equal(Meeting.Loans[1], Assert.Single((await Meeting.OpenAsync()).Lines).LoanKey);
    }

    [Fact]
    public async Task The_paper_of_a_lost_phone_is_typed_and_the_agent_is_told()
    {
        await GatherAsync(members: 1);
        var sheet = await Meeting.OpenAsync();
        await PassAsync(1);
        Assert.Empty((await Lender.AskAsync(new ListSheets(ToCheck: true))).Edges);
        await PassAsync(1);
        Assert.Equal(SheetStatus.Open, (await Lender.AskAsync(new ListSheets(ToCheck: true))).Items().Single().Status);
        Assert.Equal(SheetStatus.Booked, (await Meeting.DoAsync(Meeting.Filled(sheet, 550))).Status);
        Assert.Contains("KES 550.00", Assert.Single(await ToldAsync(Lender.Agent)));
    }

    [Fact]
    public async Task A_sheet_of_a_closed_month_is_booked_on_an_open_day_and_counts_from_its_own()
    {
        await GatherAsync(members: 1);
        var sheet = await Meeting.OpenAsync();
        var next = sheet.On.AddDays(1 - sheet.On.Day).AddMonths(1);
        await PassAsync(next.DayNumber + 8 - sheet.On.DayNumber);
        for (var month = sheet.On.AddDays(-7); month < next; month = month.AddDays(1 - month.Day).AddMonths(1))
            await Lender.DoAsync(
                new ConfirmMonthClosing((await Lender.DoAsync(new ProposeMonthClosing(month))).Id), Lender.SecondAdmin);

        await Meeting.SendAsync(sheet, 550);
        await Meeting.DoAsync(await Lender.ApprovalAsync(sheet.Id));
        Assert.Equal(sheet.On, Assert.Single((await Lender.LoanAsync(Meeting.Loans[0])).Payments).On);
        Assert.InRange((await Lender.JournalAsync())
            .Single(one => one.Lines.Any(line => line.Account == LedgerAccount.Cash)).On, next, next.AddDays(8));
    }

    [Fact]
    public async Task Only_a_correction_of_its_sheet_takes_a_payment_back()
    {
        await GatherAsync(members: 1);
        var sheet = await Meeting.SendAsync(await Meeting.OpenAsync(), 550);
        Assert.Equal(Codes.IllegalState,
            await CodeOfAsync(
                Lender.DoAsync(new ReversePayment(sheet.Lines[0].PaymentKey!.Value, "Wrong", EnteredWrongly: false))));
        Assert.Equal(Codes.IllegalState, await CodeOfAsync(Lender.DoAsync(new CancelSheet(sheet.Id, "Wrong"))));
        await Meeting.CorrectAsync(sheet, 0, 0);
        await BalancesAsync("0");
    }
}
