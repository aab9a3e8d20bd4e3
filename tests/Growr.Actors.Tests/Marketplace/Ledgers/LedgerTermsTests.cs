using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Following;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Ledgers;
using static Growr.Actors.Tests.Marketplace.Ledgers.LedgerSamples;

namespace Growr.Actors.Tests.Marketplace.Ledgers;

/// <summary>100,000 come on day 0 at 9 %. A quarter is due on day 180, and the rest on day 360.</summary>
public sealed class LedgerTermsTests
{
    private static readonly IntentId Round = new("i.1");

    private static readonly SeniorTerms Terms = new(
        [new(On(180), RateE4.FromPercent(25)), new(On(360), RateE4.FromPercent(75))], CureDays: 10,
        AtRiskMax: RateE4.FromPercent(10), CoverMin: RateE4.FromPercent(110));

    private static readonly StatedEntry In = Payment("in", 100_000) with { IntentId = Round };

    private static readonly StatedHealth Good = new(HealthState.Good, [], Day, 0, Kes(50_000), Kes(100_000));

    [Fact]
    public void The_dues_are_those_of_the_worked_example_also_when_the_first_is_paid_ten_days_late()
    {
        Assert.Equal(
            [
                new(On(180), Kes(25_000), Kes(4_500), Kes(29_500), 0),
                new(On(360), Kes(75_000), Kes(3_375), Kes(78_375), 0),
            ],
            Ledger.Of(At(0)).Dues.AsEnumerable());
        Assert.Equal(343_750, Ledger.Of(At(190).States(In, Capital(190), Yield(190))).Dues[1].Yield.MinorUnits);
    }

    [Theory]
    [InlineData(170, 180, null)]
    [InlineData(180, 191, 11)]
    [InlineData(195, 181, 15)]
    public void A_due_date_stays_late_by_the_day_of_its_last_part(int capitalOn, int yieldOn, int? daysLate)
    {
        LatePayment[] late = daysLate is { } days ? [new(On(180), On(180 + days), days)] : [];

        var ledger = Ledger.Of(At(300).States(In, Capital(capitalOn), Yield(yieldOn)));

        Assert.Equal(late, ledger.LatePayments.AsEnumerable());
        Assert.Equal(Kes(0), ledger.Overdue);
    }

    [Fact]
    public void A_repayment_that_only_the_investor_has_noted_is_not_overdue()
    {
        var facts = At(200).Writes(Noted(29_500, 180));

        Assert.Equal([Kes(0), Kes(78_375)], Ledger.Of(facts).Dues.Select(due => due.Unpaid));
        Assert.Equal(HealthState.Good, StateOf(facts));
        Assert.StartsWith(LedgerWarnings.NotStated, facts.Warns(), StringComparison.Ordinal);
        Assert.Equal(Kes(9_500), Ledger.Of(At(181).Writes(Noted(20_000, 180))).Overdue);
    }

    [Fact]
    public void A_noted_repayment_that_the_lender_has_entered_in_parts_counts_once()
    {
        var ledger = Ledger.Of(At(200).Writes(Noted(29_500, 180)).States(In, Capital(180), Yield(180)));

        Assert.Contains(ledger.Items, item => item.State == ItemState.NotStated);
        Assert.Equal([Kes(0), Kes(78_375)], ledger.Dues.Select(due => due.Unpaid));
    }

    [Fact]
    public void Neither_a_part_payment_nor_backdating_hides_a_late_payment()
    {
        var backdated = At(200).States(In, Capital(180), Yield(180)).Writes(Came("capital", 25_000, 192));

        Assert.Equal(new(On(180), On(192), 12), Assert.Single(Ledger.Of(backdated).LatePayments));
        Assert.Equal(new(On(180), null, 20), Assert.Single(Ledger.Of(At(200).States(In, Capital(180))).LatePayments));
    }

    [Fact]
    public void A_cured_stop_stays_in_the_history_however_many_warnings_follow()
    {
        var stop = new LedgerWarning(LedgerWarnings.Breach, "STOPPED");
        var curing = stop with { About = "CURING" };
        List<IWarningEvent> events = [new WarningRaised(Meta(0), stop), new WarningEnded(Meta(3), stop)];
        for (var day = 10; day < 200; day += 2)
            events.AddRange(new WarningRaised(Meta(day), curing), new WarningEnded(Meta(day + 1), curing));
        events.Add(new WarningRaised(Meta(200), stop));

        var periods = WarningPeriod.Of(events);

        Assert.Equal(new(stop, Meta(0).At, Meta(3).At), periods[0]);
        Assert.Equal(new(stop, Meta(200).At, null), periods[^1]);
        Assert.Equal(WarningPeriod.OfOneKindMax + 2, periods.Length);

        static EventMeta Meta(int day) => EventMeta.OfStep(
            EntityId.Of(new("node"), ToldWarnings.Kind, "deal"), day, DateTimeOffset.UnixEpoch.AddDays(day));
    }

    [Theory]
    [InlineData(180, "")]
    [InlineData(181, "OVERDUE:2026-08-29 BREACH:CURING")]
    [InlineData(190, "OVERDUE:2026-08-29 BREACH:CURING")]
    [InlineData(191, "OVERDUE:2026-08-29 BREACH:STOPPED")]
    [InlineData(361, "OVERDUE:2026-08-29 OVERDUE:2027-02-25 BREACH:STOPPED")]
    public void The_readers_clock_finds_a_missed_day_although_the_lender_says_that_all_is_well(int day, string told) =>
        Assert.Equal(told, At(day).Warns());

    [Fact]
    public void A_stated_refund_counts_as_paid_unless_it_is_disputed_and_then_only_what_has_arrived()
    {
        var paid = At(181).States(In, Capital(180), Yield(180));

        Assert.Equal("UNCONFIRMED:capital UNCONFIRMED:yield", paid.Warns());
        Assert.Equal(Kes(4_500), Ledger.Of(paid.Writes(Dispute("yield"))).Overdue);
        Assert.Equal(Kes(500), Ledger.Of(paid.Writes(Came("yield", 4_000, 181))).Overdue);
        Assert.Equal("", paid.Writes(Came("capital", 25_000, 181))
            .Writes(Came("yield", 4_000, 181) with { Tax = Kes(500) }).Warns());
    }

    [Theory]
    [InlineData(185, 337_500, "")]
    [InlineData(190, 343_750, "DISPUTED:capital")]
    public void A_backdated_refund_counts_from_the_day_on_which_it_arrived(int day, long yield, string told)
    {
        var facts = At(190).States(In, Capital(180), Yield(180))
            .Writes(Came("yield", 4_500, 180)).Writes(Came("capital", 25_000, day));

        Assert.Equal((yield, told), (Ledger.Of(facts).Dues[1].Yield.MinorUnits, facts.Warns()));
    }

    [Fact]
    public void A_payment_that_the_lender_dates_late_earns_from_its_own_day_until_the_investor_accepts_that()
    {
        var facts = (At(30) with { Entries = [In with { ValueDate = On(20) }] }).Writes(Paid(100_000, "REF in"));
        var accepted = facts.Writes(Received("in", 0));

        Assert.Equal((Kes(4_500), "DISPUTED:in"), (Ledger.Of(facts).Dues[0].Yield, facts.Warns()));
        Assert.Equal((Kes(4_000), ""), (Ledger.Of(accepted).Dues[0].Yield, accepted.Warns()));
    }

    [Fact]
    public void A_debt_stays_when_the_lender_drops_or_moves_the_payment_or_calls_it_settled()
    {
        Assert.Equal(Kes(29_500), Ledger.Of(At(181).States()).Overdue);
        Assert.Equal(Kes(29_500), Ledger.Of(At(181).States(In with { IntentId = new("i.2") })).Overdue);
        Assert.Equal("OVERDUE:2026-08-29 BREACH:CURING",
            (At(181) with { IsFunded = false, Health = null, Terms = null }).Warns());
        Assert.Empty(Ledger.Of(At(181).States(Reverted(In)).Writes(Received("in", 100_000))).Dues);
    }

    [Fact]
    public void A_refund_that_bounces_is_overdue_but_no_breach_while_the_cash_is_there()
    {
        var sent = At(181).States(In, Capital(180), Yield(180));
        var bounced = sent.States(In, Capital(180), Reverted(Yield(180)));

        Assert.Equal((Kes(4_500), HealthState.Good), (Ledger.Of(bounced).Overdue, StateOf(bounced)));
        Assert.Equal(HealthState.Curing, StateOf(bounced with { Health = Good with { Cash = Kes(4_499) } }));
        Assert.Equal(HealthState.Curing, StateOf(sent.Writes(Dispute("yield")).States([.. bounced.Entries])));
    }

    [Theory]
    [InlineData(true, 1, 0, HealthState.Good)]
    [InlineData(true, 1, 1, HealthState.Curing)]
    [InlineData(true, 2, 0, HealthState.Curing)]
    [InlineData(true, 2, 1, HealthState.Stopped)]
    [InlineData(false, 2, 1, HealthState.Good)]
    public void Under_revised_terms_a_bounce_excuses_one_cure_period(
        bool isRevised, int periods, int days, HealthState state)
    {
        var facts = At(180 + periods * Terms.CureDays + days).States(In, Capital(180), Reverted(Yield(180)));

        Assert.Equal(state, StateOf(facts with { LimitsBounces = isRevised }));
    }

    [Fact]
    public void Missing_cash_that_was_lent_all_the_same_covers_nothing() => Assert.Equal(85, Ledger.Of(At(30) with
    {
        Health = Good with { Cash = Kes(0), Overdraft = Kes(40_000), SeniorPrincipal = Kes(100_000) },
        Loans = new(new(Kes(125_000), Kes(0), Kes(0)), null),
    }).Health!.CoverPercent);

    [Theory]
    [InlineData(100_000, 10_000, false, "")]
    [InlineData(100_000, 10_001, false, "AtRisk")]
    [InlineData(60_000, 0, false, "")]
    [InlineData(59_999, 0, false, "Cover")]
    [InlineData(59_999, 0, true, "")]
    public void The_rows_show_a_broken_limit_of_the_signed_terms(long owed, long atRisk, bool isAwaited, string reasons)
    {
        var facts = At(30) with
        {
            Terms = Terms with { AtRiskMax = null, CoverMin = null },
            Loans = new(new(Kes(owed), Kes(0), Kes(atRisk)), null, isAwaited),
        };

        Assert.Equal(reasons, string.Join(' ', Ledger.Of(facts).Health!.Reasons));
        Assert.Equal(reasons == "" ? "" : "BREACH:CURING", facts.Warns());
    }

    [Fact]
    public void A_breach_that_the_lender_admits_is_told_to_all_whose_money_is_there()
    {
        var junior = At(30) with
        {
            Promises = [],
            Health = Good with { State = HealthState.Stopped, Reasons = [BreachReason.Cover] },
        };

        Assert.Equal("BREACH:STOPPED", junior.Warns());
        Assert.Equal("", (junior with { IsFunded = false, Entries = [] }).Warns());
    }

    // The stop begins on 9 September, and October begins 22 days later.
    [Theory]
    [InlineData("2026-10", null, false)]
    [InlineData("2026-11", null, true)]
    [InlineData("2026-11", 215, false)]
    public void A_payout_in_a_month_that_began_over_30_days_into_a_stop_is_told(string month, int? waived, bool isTold)
    {
        var loan = new FollowedLoan("a", "DISBURSED", Kes(1), 1, month, Kes(0), Kes(1), "CURRENT");
        var paidOut = FollowedTotals.Of(
            [loan with { PaidOutIn = null }, loan with { PaidOutIn = "2026-03" }, loan]).LastPayoutIn();
        var facts = At(260) with
        {
            Loans = new(new(Kes(100_000), Kes(0), Kes(0)), paidOut),
            WaivedUntil = waived is { } day ? On(day) : null,
        };

        // A lender cannot hide it by naming a later day for the stop.
        Assert.All([Good, Good with { State = HealthState.Stopped, Since = On(259) }], stated =>
            Assert.Equal(isTold, (facts with { Health = stated }).Warns().Contains("LENDS_IN_BREACH")));
    }

    [Theory]
    [InlineData(200_000, null, HealthState.Stopped)]
    [InlineData(200_001, null, HealthState.Waived)]
    [InlineData(100_000, 200, HealthState.Waived)]
    [InlineData(100_000, 199, HealthState.Stopped)]
    public void A_stated_waiver_counts_only_with_the_vote_of_whoever_holds_half(
        long senior, int? waived, HealthState state) => Assert.Equal(state, StateOf(At(200) with
        {
            Health = Good with { State = HealthState.Waived, SeniorPrincipal = Kes(senior) },
            WaivedUntil = waived is { } day ? On(day) : null,
        }));

    [Theory]
    [InlineData(null, "")]
    [InlineData(5, "")]
    [InlineData(6, "AT_RISK:")]
    public void Without_terms_over_five_percent_at_risk_is_told(int? percent, string told) => Assert.Equal(
        told, (Nothing with { Entries = [In], IsFunded = true, AtRiskPercent = percent }).Warns());

    private static LedgerFacts At(int day) => Nothing with
    {
        Today = On(day),
        Entries = [In],
        IsFunded = true,
        Promises = [(Round, new(Terms, RateE4.FromPercent(9)))],
        Terms = Terms,
        Health = Good,
        AtRiskPercent = 0,
    };

    private static LedgerLine Came(string key, long amount, int day) => Received(key, amount) with { On = On(day) };

    private static LedgerLine Noted(long amount, int day) =>
        new("", LineKind.Received, Kes(amount), On(day)) { Reference = "BANK 77" };

    private static HealthState StateOf(LedgerFacts facts) => Ledger.Of(facts).Health!.State;

    private static StatedEntry Capital(int day) =>
        Refund("capital", 25_000) with { IntentId = Round, ValueDate = On(day) };

    private static StatedEntry Yield(int day) =>
        Refund("yield", 4_500) with { IntentId = Round, ValueDate = On(day), Kind = FundingKind.Yield };

    private static DateOnly On(int day) => Day.AddDays(day);
}
