using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Payments;
using Growr.Features.Sheets;
using Growr.Features.Statements;
using Growr.Features.Timelines;
using Growr.Host.Tests.Support;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Sheets;

/// <summary>What stops or finds an agent who cheats.</summary>
[Slow]
public sealed class AgentCheckTests(CashPhoneHouse house) : SheetStory(house), IClassFixture<CashPhoneHouse>
{
    [Fact]
    public async Task A_payment_that_the_agent_keeps_is_reported_to_its_payer_and_a_correction_charges_it_to_her()
    {
        await GatherAsync();
        var sheet = await Meeting.SendAsync(await Meeting.OpenAsync(), 550, 300, 0);
        Assert.Contains("received KES 550.00", Assert.Single(await ToldAsync(Meeting.Members[0])));
        Assert.Contains("received KES 300.00", Assert.Single(await ToldAsync(Meeting.Members[1])));
        Assert.EndsWith($"No payment was recorded for you on {sheet.On:dd.MM.yy}. If you paid, call 0711 000 002.",
            Assert.Single(await ToldAsync(Meeting.Members[2])));
        Assert.Empty((await Lender.AskAsync(new ListMembersToVisit())).Edges);
        await PassAsync(2);
        Assert.Equal(Amounts(0, 50, 50), await EachAsync(loan => loan.Penalties));

        var waiting = await Meeting.DoAsync(new CorrectSheet(sheet.Id, Meeting.Loans[2], Kes("550"), "She called."));
        Assert.Equal(SheetStatus.Waiting, waiting.Status);
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(Lender.DoAsync(await Lender.ApprovalAsync(sheet.Id))));
        var unread = Lender.DoAsync(new ApproveSheet(sheet.Id), Lender.SecondAdmin);
        Assert.Equal(Codes.Validation, await CodeOfAsync(unread));
        await Meeting.DoAsync(await Lender.ApprovalAsync(sheet.Id), Lender.SecondAdmin);
        sheet = await Meeting.CorrectAsync(sheet, 1, 550);

        Assert.Equal(Amounts(0, 0, 0), await EachAsync(loan => loan.Penalties));
        Assert.Equal(("She called.", Kes("1650")), (sheet.Lines[2].Reason, (await Meeting.CashAsync()).Held));
        Assert.Equal(2, (await ToldAsync(Lender.Agent)).Count(text => text.Contains("corrected")));
        await BalancesAsync("1650");
    }

    [Fact]
    public async Task A_member_whose_line_is_short_is_listed_for_a_visit_until_the_message_gets_through()
    {
        await GatherAsync();
        House.Inbox.IsAway = true;
        try
        {
            await Meeting.SendAsync(await Meeting.OpenAsync(), 550, 300, 0);
            await House.IdleAsync();
            Assert.Equal(Meeting.Members.Skip(1).Select(one => one.Id).ToHashSet(), await ToVisitAsync());
        }
        finally
        {
            House.Inbox.IsAway = false;
        }
        House.Portal.Clock.Advance(TimeSpan.FromMinutes(30));
        await House.IdleAsync();
        Assert.Empty(await ToVisitAsync());

        async Task<HashSet<ActorId>> ToVisitAsync() =>
            [.. (await Lender.AskAsync(new ListMembersToVisit())).Edges.Select(edge => edge.Node.MemberId)];
    }

    [Fact]
    public async Task A_member_whose_line_lacks_only_the_deposit_is_listed_too()
    {
        await GatherAsync(members: 2, depositPercent: 2);
        House.Inbox.IsAway = true;
        try
        {
            await Meeting.SendAsync(await Meeting.OpenAsync(), 550, 560);
            await House.IdleAsync();
            Assert.NotNull((await Lender.LoanAsync(Meeting.Loans[0])).Schedule[0].SettledOn);
            var listed = Assert.Single((await Lender.AskAsync(new ListMembersToVisit())).Edges);
            Assert.Equal(Meeting.Members[0].Id, listed.Node.MemberId);
        }
        finally
        {
            House.Inbox.IsAway = false;
        }
    }

    [Fact]
    public async Task A_member_who_paid_her_instalment_early_is_listed_if_her_line_lacks_the_deposit()
    {
        await GatherAsync(members: 2, days: 6, depositPercent: 2);
        await PayByCodeAsync(0, "550");
        await PassAsync(1);
        House.Inbox.IsAway = true;
        try
        {
            var sheet = await Meeting.SendAsync(await Meeting.OpenAsync(), 0, 560);
            await House.IdleAsync();
            Assert.Equal(Kes("10"), sheet.Lines[0].Due);
            var listed = Assert.Single((await Lender.AskAsync(new ListMembersToVisit())).Edges);
            Assert.Equal(Meeting.Members[0].Id, listed.Node.MemberId);
        }
        finally
        {
            House.Inbox.IsAway = false;
        }
    }

    [Fact]
    public async Task A_sheet_that_never_comes_stops_new_ones_and_its_members_are_told_after_seven_quiet_days()
    {
        await GatherAsync(members: 2);
        var other = await Meeting.GroupAsync("Friday", Meeting.Members[1]);
        var (sheet, member) = (await Meeting.OpenAsync(), Meeting.Members[0]);
        await PassAsync(1);
        Assert.Contains("late since", Assert.Single(await ToldAsync(Meeting.Members[1])));
        await PassAsync(6);
        Assert.Empty(await ToldAsync(member));

        await PassAsync(1);
        var told = await ToldAsync(member);
        Assert.Equal((2, true, true), (told.Count, told.Exists(text => text.Contains("No payment was recorded")),
            told.Exists(text => text.Contains("late since"))));
        Assert.Equal(Codes.LimitExceeded, await CodeOfAsync(Meeting.OpenAsync(group: other)));

        await Meeting.DoAsync(new CancelSheet(sheet.Id, "It never came"));
        Assert.Empty(await ToldAsync(member));
        await Meeting.OpenAsync(group: other);
        await Meeting.CorrectAsync(sheet, 0, 550);
        Assert.Equal(Kes("550"), (await Meeting.CashAsync()).Held);
    }

    [Fact]
    public async Task A_cancelled_sheet_is_reported_in_the_morning_to_those_who_had_something_due_and_did_not_pay()
    {
        await GatherAsync(members: 2);
        var sheet = await Meeting.OpenAsync();
        await PayByCodeAsync(1, "550");
        await ToldAsync(Meeting.Members[1]);
        await House.PassAsync(TimeSpan.FromHours(10));
        await Meeting.DoAsync(new CancelSheet(sheet.Id, "It rained"));
        Assert.Empty(await ToldAsync(Meeting.Members[0]));
        await House.PassAsync(TimeSpan.FromHours(14));
        Assert.Contains(await ToldAsync(Meeting.Members[0]), text => text.Contains("No payment was recorded"));
        Assert.Empty(await ToldAsync(Meeting.Members[1]));
    }

    [Fact]
    public async Task Cancelling_a_late_sheet_tells_its_payers_again_and_lists_a_visited_member_again()
    {
        await GatherAsync(members: 1, days: 0);
        var (member, card) = (Meeting.Members[0], await LendToCardAsync());
        await PassAsync(35);
        var sheet = await Meeting.OpenAsync(group: await Meeting.GroupAsync("Friday", member, card));
        await PassAsync(8);
        Assert.Contains(await ToldAsync(member), text => text.Contains("No payment was recorded"));
        Assert.Single((await Lender.AskAsync(new ListMembersToVisit())).Edges);
        await PassAsync(1);
        await Lender.DoAsync(new AddNote(card.Id, "Her schedule is signed."));

        var lines = sheet.Lines.Select(line => new SheetAmount(line.LoanKey, line.Due));
        await Meeting.DoAsync(new SubmitSheet(sheet.Id, [.. lines], sheet.Due), Meeting.Agent);
        Assert.Contains(await ToldAsync(member), text => text.Contains("has recorded"));
        Assert.Empty((await Lender.AskAsync(new ListMembersToVisit())).Edges);

        await Meeting.DoAsync(new CancelSheet(sheet.Id, "It came too late"));
        Assert.Empty(await ToldAsync(member));
        Assert.Equal(sheet.Due, (await Meeting.CashAsync()).Total);
        await Meeting.DoAsync(new CancelSheet(sheet.Id, "It came too late"), Lender.SecondAdmin);
        Assert.Equal(Kes("0"), (await Meeting.CashAsync()).Total);
        Assert.Contains("No payment was recorded", Assert.Single(await ToldAsync(member)));
        Assert.Equal(card.Id, Assert.Single((await Lender.AskAsync(new ListMembersToVisit())).Edges).Node.MemberId);
        await Lender.DoAsync(new AddNote(card.Id, "I was there again."));
        Assert.Empty((await Lender.AskAsync(new ListMembersToVisit())).Edges);
    }

    [Fact]
    public async Task A_deposit_that_the_agent_enters_counts_against_her_until_an_admin_or_a_statement_confirms_it()
    {
        await GatherAsync(members: 2);
        await PayByCodeAsync(0, "100");
        await Lender.DoAsync(new DepositCash(Kes("100"), "BEFORE"), Meeting.Agent);
        await PassAsync(1);
        await Meeting.SendAsync(await Meeting.OpenAsync(), 3000, 3000);
        Assert.Equal(Codes.LimitExceeded, await CodeOfAsync(Meeting.OpenAsync(1)));
        await Lender.DoAsync(new DepositCash(Kes("5001"), "INVENTED"), Meeting.Agent);
        await Lender.DoAsync(new DepositCash(Kes("900"), "REAL-1"), Meeting.Agent);
        await Lender.DoAsync(new DepositCash(Kes("99"), "REAL-2", Meeting.Agent.User));
        Assert.Contains("KES 99.00", Assert.Single(await ToldAsync(Lender.Agent)));
        Assert.Equal((Kes("0"), Kes("5901")), ((await Meeting.CashAsync()).Held, (await Meeting.CashAsync()).Total));

        var statement = new Reconcile($"Date,Amount,Reference\n{await Meeting.TodayAsync():O},900.00,REAL-1");
        await Lender.AskAsync(statement, Lender.Admin with { Role = Actors.Tenancy.Role.Auditor });
        await Lender.AskAsync(statement, Lender.Admin.WithKey());
        Assert.Equal(2, (await Meeting.CashAsync()).Unconfirmed.Length);
        await Lender.AskAsync(statement);
        Assert.Equal("INVENTED", Assert.Single((await Meeting.CashAsync()).Unconfirmed).Reference);
        Assert.Equal(Codes.LimitExceeded, await CodeOfAsync(Meeting.OpenAsync(1)));
        var seen = new ConfirmDeposit(Meeting.Agent.User, "invented");
        Assert.Equal(Codes.Forbidden, await CodeOfAsync(Lender.DoAsync(seen, Meeting.Agent)));
        Assert.Equal(Codes.NotFound, await CodeOfAsync(Lender.DoAsync(seen with { Reference = "NONE" })));
        Assert.Equal(Lender.Admin.User, (await Lender.DoAsync(seen)).SeenBy);
        Assert.Equal(SheetStatus.Open, (await Meeting.OpenAsync(1)).Status);
    }

    [Fact]
    public async Task A_friends_loan_that_is_written_as_repaid_waits_and_is_the_agents_debt()
    {
        await GatherAsync(members: 2);
        var sheet = await Meeting.SendAsync(await Meeting.OpenAsync(), 11000, 550);
        Assert.Equal((SheetStatus.Waiting, SheetHold.AboveLimit), (sheet.Status, Assert.Single(sheet.Holds)));
        Assert.Equal(Amounts(0, 0), await EachAsync(loan => loan.RepaidAmount));
        Assert.Equal(Codes.LimitExceeded, await CodeOfAsync(Meeting.OpenAsync(7)));
        await PassAsync(1);
        Assert.Contains("has recorded KES 550.00", Assert.Single(await ToldAsync(Meeting.Members[1])));

        await Meeting.DoAsync(await Lender.ApprovalAsync(sheet.Id));
        Assert.Equal(Kes("11550"), (await Meeting.CashAsync()).Held);
        await BalancesAsync("11550");
    }

    [Fact]
    public async Task A_line_far_above_the_payoff_makes_its_sheet_wait()
    {
        await GatherAsync(members: 1);
        await Meeting.LimitAsync(Lender, Kes("50000"));
        var sheet = await Meeting.SendAsync(await Meeting.OpenAsync(), 12200);
        Assert.Equal(SheetHold.AbovePayoff, Assert.Single(sheet.Holds));
    }

    [Fact]
    public async Task The_menu_does_not_say_that_a_code_was_sent_to_a_member_with_a_card()
    {
        await GatherAsync(members: 0, days: 0);
        var card = await LendToCardAsync();
        await PassAsync(31);

        var phone = await House.DialAsync(Lender.Agent, "4", "1", "500");
        Assert.EndsWith("1 Yes\n0 No", phone.Screen);
        Assert.StartsWith("CON Ask Jane A to sign in with the card", await phone.TypeAsync("1"));
        Assert.Contains("KES 500.00", await phone.TypeAsync(await Lender.WaitingCodeAsync(card)));
    }

    [Theory]
    [InlineData("Call 0711 000 002 or come to the office", "0711 000 002")]
    [InlineData("Room 12, +254-711-000002.", "+254-711-000002")]
    [InlineData("P.O. Box 1234, Ahero", null)]
    public void The_offices_number_is_found_in_its_contact(string contact, string? phone) =>
        Assert.Equal(phone, SheetJob.PhoneIn(contact));

    private async Task<Member> LendToCardAsync()
    {
        var card = await Lender.JoinAsync(await Lender.DoAsync(Cards.Of("Jane Auma")));
        var payout = await Lender.OrderAsync(card);
        await Lender.DoAsync(
            new ConfirmDisbursement(payout.Key, await Lender.WaitingCodeAsync(card)), Lender.SecondAdmin);
        return card;
    }
}
