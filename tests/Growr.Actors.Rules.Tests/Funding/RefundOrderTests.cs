using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Funding.FundingExamples;
using static Growr.Actors.Tests.Funding.Pool;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Funding;

/// <summary>Who is paid first and how much, as the investor's contract says it.</summary>
public sealed class RefundOrderTests
{
    [Fact]
    public void What_a_loss_has_left_goes_to_senior_capital_first()
    {
        var (account, loans) = (Of(("j", 50_000), ("s", 50_000)).Lend(60_000), Loans(213, lost: 60_000));
        account.Refuses(Back("j", 37_000, loans));
        account.Refuses(Back("j", 1, loans));
        var line = account.LineOf("s", loans);
        Assert.Equal(Kes(40_000), line.PrincipalNow + line.YieldNow);
        var paid = account.After(Back("s", 0, loans) with { Amount = line.PrincipalNow })
            .After(Yield("s", 0, loans) with { Amount = line.YieldNow });
        Assert.Equal(Kes(0), paid.Plan(loans.On).Cash);
    }

    [Fact]
    public void An_earlier_day_does_not_give_junior_capital_the_senior_yield_of_the_days_since()
    {
        var account = Of(("j", 20_000), ("s", 36_000)).Lend(15_000);
        var early = Back("j", 5_000, Loans(100, lent: 15_000)) with { ValueDate = Today };
        Assert.Contains("Give at most 4000.00 KES", account.Refuses(early).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void Each_of_a_tranche_gets_a_part_whoever_is_paid_first(string first, string second)
    {
        var account = Of(("j", 20_000), ("s1", 30_000), ("s2", 30_000)).Lend(50_000);
        account.Refuses(Back(first, 30_000));
        account.Refuses(Back(first, 15_001));
        account = account.After(Back(first, 15_000));
        account.Refuses(Back(first, 1));
        Assert.Equal(Kes(0), account.After(Back(second, 15_000)).Plan(Today).Cash);
    }

    [Fact]
    public void Senior_yield_that_the_cash_does_not_cover_is_shared_too()
    {
        var (account, loans) = (Of(("j", 20_000), ("s1", 36_000), ("s2", 18_000)).Lend(73_700),
            Loans(100, lent: 73_700));
        account.Refuses(Yield("s1", 201, loans));
        account = account.After(Yield("s1", 200, loans));
        Assert.Equal((Kes(0), Kes(100)), (account.LineOf("s1", loans).YieldNow, account.LineOf("s2", loans).YieldNow));
    }

    [Fact]
    public void Senior_capital_gets_no_more_yield_than_it_has_earned()
    {
        var account = Of(("j", 20_000), ("s", 36_000)).Earn(8_000);
        account.Refuses(Yield("s", 8_000, Loans(122)));
        account.Refuses(Yield("s", 1_221, Loans(122)));
        account.After(Yield("s", 1_220, Loans(122))).Refuses(Yield("s", 1, Loans(122)));
    }

    [Fact]
    public void A_refund_without_an_intent_takes_nothing_of_those_who_have_one()
    {
        var account = Of(("j", 10_000)).After(Fund("own", 10_000)).Run().Lend(10_000);
        account.Refuses(Refund("r", 5_001));
        Assert.Equal(Kes(5_000), account.After(Refund("r", 5_000)).LineOf("j").PrincipalNow);
    }

    [Fact]
    public void What_all_got_back_before_somebody_came_puts_nobody_behind()
    {
        var account = Of(("a", 50_000)).After(Back("a", 45_000)).After(PayIn("b", 50_000)).Run().Lend(44_000);
        Assert.Equal((Kes(1_000), Kes(10_000)), (account.LineOf("a").PrincipalNow, account.LineOf("b").PrincipalNow));
    }

    [Theory]
    [InlineData("j1", "j2")]
    [InlineData("s1", "s2")]
    public void Capital_that_is_entered_again_after_a_refund_of_its_day_gives_no_second_share(string other, string paid)
    {
        var mistyped = PayIn(paid, 10_000);
        var account = Of(("j", 20_000), (other, 30_000)).After(mistyped).Run().Lend(30_000).After(Back(paid, 5_000));

        var corrected = account.After(Revert("undo", mistyped.FundingKey.Value)).Run().After(PayIn(paid, 10_000)).Run();

        Assert.Equal(account.Plan(Today).Lines, corrected.Plan(Today).Lines);
    }

    [Fact]
    public void Junior_profit_is_shared_by_what_each_gave_in_any_order()
    {
        var account = Of(("a", 60_000), ("b", 20_000)).Earn(8_000);
        var returned = account.After(Back("a", 60_000));
        foreach (var one in (FundingAccount[])[account, returned, returned.After(Back("b", 20_000))])
            Assert.Equal((Kes(6_000), Kes(2_000)), (one.LineOf("a").YieldNow, one.LineOf("b").YieldNow));
        var paid = account.After(Yield("a", 6_000));
        Assert.Equal((Kes(0), Kes(2_000)), (paid.LineOf("a").YieldNow, paid.LineOf("b").YieldNow));
        paid.Refuses(Yield("a", 1));
        Assert.False(IsSettled(returned));
        Assert.True(IsSettled(returned.After(Yield("a", 6_000))));

        static bool IsSettled(FundingAccount one) =>
            InvestedCapital.Of(one.View(), new IntentId("a"), Today)!.IsSettled;
    }

    [Fact]
    public void Junior_profit_waits_until_everybody_could_have_their_money_back() =>
        Of(("a", 10_000)).Lend(4_000).After(Collect("c1", "l1", 1_000, 300)).Refuses(Yield("a", 1));

    [Fact]
    public void Income_of_the_organization_alone_is_no_profit_while_more_is_lost()
    {
        // 5,000 of 12,000 that were written off have come back, 240 of them as interest.
        var account = Funded(20_000).Lend(12_000).After(Collect("c1", "l1", 4_760, 240));
        var take = Refund("y", 240, kind: FundingKind.Yield);
        account.Refuses(take with { Amount = Kes(1), Loans = Loans(lost: 7_240) });
        Assert.Equal(Kes(0), account.After(take with { Loans = Loans(lent: 7_240) }).Balance.Income);
    }

    [Fact]
    public void A_donation_covers_losses_and_is_nobodys_yield()
    {
        var account = Of(("j", 10_000)).After(Fund("gift", 50_000, kind: FundingKind.Donation)).Run();
        account.Refuses(Yield("j", 1));
        Assert.Equal((Kes(300), Kes(50_000)), (account.Earn(300).LineOf("j").YieldNow, account.Plan(Today).Donations));
        Assert.Equal(Kes(10_000), account.Lend(30_000).LineOf("j", Loans(lost: 30_000)).Expected);
    }

    [Fact]
    public void Promised_cash_back_is_set_aside()
    {
        var (account, loans) = (Of(("j", 10_000)).Earn(400), Loans(cashBack: 200));
        Assert.Equal(Kes(200), account.LineOf("j", loans).YieldNow);
        account.Refuses(Yield("j", 400, loans));
        var paid = account.After(Yield("j", 200, loans)).After(Back("j", 10_000, loans));
        Assert.Equal(Kes(200), paid.Balance.Available + paid.Balance.Income);
    }

    [Fact]
    public void Losses_that_have_happened_are_not_expected_back()
    {
        var account = Of(("j", 20_000), ("s", 80_000)).Lend(100_000);
        Assert.Equal((Kes(20_000), Money.Parse("84733.33", Shilling)), Expected(Loans(213, lent: 100_000)));
        Assert.Equal((Kes(10_000), Kes(80_000)), Expected(Loans(lent: 90_000, lost: 10_000)));
        Assert.Equal((Kes(0), Kes(50_000)), Expected(Loans(lent: 50_000, lost: 50_000)));
        Assert.Equal((Kes(0), Kes(0)), Expected(Loans(213, lost: 100_000)));

        (Money, Money) Expected(LoanSums loans) =>
            (account.LineOf("j", loans).Expected, account.LineOf("s", loans).Expected);
    }

    [Fact]
    public void A_closed_project_owes_the_cash_that_it_has()
    {
        var closed = Of(("j", 50_000)).Earn(2_000).After(CloseAccount());
        Assert.Equal(Kes(52_000), closed.LineOf("j", Loans()).Expected);
        Assert.Equal(Kes(0), closed.After(Back("j", 50_000)).After(Yield("j", 2_000)).Plan(Today).Cash);
    }

    [Fact]
    public void Money_that_left_in_another_order_needs_two_admins_and_names_who_loses()
    {
        var account = Of(("j", 20_000), ("s1", 30_000), ("s2", 30_000)).Lend(50_000);
        var proposed = account.After(Propose("s1", 30_000));
        Assert.Equal(account.Balance, proposed.Balance);
        proposed.Refuses(Confirm() with { By = Admin }, Codes.Forbidden);
        proposed.Refuses(Confirm() with { By = ActorId.System }, Codes.Forbidden);
        var confirmed = proposed.After(Confirm()).Run();
        Assert.Equal(new InvestorLoss("senior", "s2", Kes(15_000)),
            Assert.Single(Assert.Single(confirmed.View().OutOfOrder!.Value).Losses));
        Assert.True(confirmed.Rows.Find(Early) is { Status: FundingRowStatus.Confirmed, Row.IsOutOfOrder: true });
        confirmed.Refuses(Confirm(), Codes.NotFound);
        Assert.Null(confirmed.After(Revert("back", Early.Value)).View().OutOfOrder);
        var rejected = proposed.After(new FundingCommands.RejectRefund(Account, Next(), Admin, Early));
        Assert.Null(rejected.View().OutOfOrder);
        rejected.Refuses(Confirm(), Codes.NotFound);
    }

    [Fact]
    public void Two_admins_cannot_enter_more_than_the_investor_gave_or_the_project_has()
    {
        var account = Of(("j", 20_000), ("s1", 30_000), ("s2", 10_000)).Lend(35_000);
        account.Refuses(Propose("s2", 10_001), Codes.LimitExceeded);
        account.Refuses(Propose("s1", 25_001));
        account.After(Propose("s1", 25_000)).After(Back("s2", 1_000)).Refuses(Confirm());
    }

    private static readonly FundingKey Early = new("early");

    private static FundingCommands.ProposeRefund Propose(string investor, long shillings) => new(Account, Next(), Admin,
        new FundingRow
        {
            Key = Early,
            PaymentType = FundingDirection.Outgoing,
            Amount = Kes(shillings),
            Kind = FundingKind.Principal,
            FundingId = "senior",
            IntentId = investor,
            Proof = "OUT-1",
            ValueDate = Today,
        }, "A court ordered it.");

    private static FundingCommands.ConfirmRefund Confirm() =>
        new(Account, Next(), new ActorId("other"), Early) { Loans = Loans(lost: 50_000) };
}
