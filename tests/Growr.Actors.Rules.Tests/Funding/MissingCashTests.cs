using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using static Growr.Actors.Funding.HealthState;
using static Growr.Actors.Tests.Funding.TermsProject;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Funding;

public sealed class MissingCashTests
{
    [Fact]
    public void Stolen_cash_lowers_the_cover_and_is_lost_by_junior_capital_first()
    {
        var project = Lent(RateE4.FromPercent(115));
        var room = project.Standing.LeastRoom();
        project.Miss(30_000);

        Assert.Equal(Kes(15_000), SeniorRules.CashOf(project.View, project.Sums));
        Assert.Equal(room - Kes(30_000), project.Standing.LeastRoom());
        Assert.Equal([Kes(5_000), Kes(25_000)], Losses(project));
        project.GoTo(11);
        Assert.Equal(Stopped, project.Standing.State);

        project.Miss(0);
        project.GoTo(12);
        Assert.Equal(Good, project.Standing.State);
        Assert.Equal([Kes(0), Kes(0)], Losses(project));
    }

    [Fact]
    public void Missing_cash_that_was_paid_out_all_the_same_restores_no_cover()
    {
        var project = Lent(RateE4.FromPercent(115));
        project.Lend(45_000, backOn: 90);
        project.Miss(40_000);
        project.GoTo(1);

        Assert.Equal(Kes(40_000), SeniorRules.OverdraftOf(project.View, project.Sums));
        Assert.Equal([BreachReason.Cover], project.Standing.Breach.Reasons);
    }

    [Fact]
    public void A_small_charge_does_not_turn_accrued_yield_into_a_loss()
    {
        var project = Lent();
        project.GoTo(20);
        project.Miss(35, usedByOthers: 1_000);

        Assert.Equal([Kes(0), Kes(35)], Losses(project));
        Assert.Equal(Kes(43_965), SeniorRules.CashOf(project.View, project.Sums));
    }

    [Theory]
    [InlineData(4_000, 4_000, 0)]
    [InlineData(13_000, 10_000, 3_000)]
    public void Own_capital_bears_it_before_a_junior_contract(long gone, long own, long partner)
    {
        var project = new TermsProject(Terms((360, 100)), junior: 10_000);
        project.PayIn("partner", 30_000, "junior");
        project.Miss(gone);

        Assert.Equal([Kes(own), Kes(partner)], Losses(project));
    }

    [Theory]
    [InlineData(0, 10_000, 3_000)]
    [InlineData(5_000, 8_000, 0)]
    public void A_junior_investor_who_comes_later_shares_neither_the_loss_nor_its_recovery(
        long found, long own, long early)
    {
        var project = new TermsProject(Terms((360, 100)), junior: 10_000);
        project.PayIn("early", 30_000, "junior");
        project.GoTo(1);
        project.PayIn("late", 20_000, "junior");
        var account = project.View with
        {
            Rows = [.. project.View.Rows.Select(entry => entry with { Row = entry.Row with { SharesByTime = true } })],
            Missing = new([new(On(1), Kes(13_000)), new(On(2), Kes(-found))], Kes(0)),
        };

        var plan = RepaymentPlan.Of(account, On(2), project.Sums with { Past = [NoLoans(0), NoLoans(1)] });

        Assert.Equal([Kes(own), Kes(early), Kes(0)], plan.Lines.Select(line => line.Lost));

        static PastSums NoLoans(int day) => new(On(day), Kes(0), Kes(0), Kes(0), Kes(0), Kes(0), Kes(0));
    }

    [Fact]
    public void It_limits_a_refund_only_where_another_investor_would_lose()
    {
        var shared = Example();
        shared.Miss(130_000);
        Assert.Equal(Codes.InsufficientFunds, shared.CodeOf(shared.Refund("large", Kes(180_001))));

        var own = new TermsProject(Terms((360, 100)));
        own.Miss(35);
        own.Do(own.Refund(null, Kes(100_000)));
        Assert.Equal(Kes(0), own.View.JuniorInPlace);

        var sole = Lent();
        sole.Miss(35);
        sole.Do(sole.Refund("fund", Kes(45_000)));
        Assert.Equal(Kes(55_000), sole.View.SeniorInPlace);
    }

    [Fact]
    public void Junior_capital_that_was_stolen_covers_no_new_senior_capital()
    {
        var project = new TermsProject(Terms((360, 100)));
        project.Miss(99_000);
        project.Do(FundingExamples.Fund("late", 50_000, "senior") with { Loans = project.Sums });

        Assert.Equal(FundingRowStatus.Unmatched, project.View.Rows[^1].Status);
    }

    [Theory]
    [InlineData(0, 10_000, 5_000, 5_000)]
    [InlineData(5, 10_000, 2_000, 8_000)]
    [InlineData(5, 135_000, 30_000, 105_000)]
    public void Projects_share_it_by_their_cash_on_its_day_and_then_by_capital(
        int day, long gone, long first, long second) =>
        Assert.Equal([Kes(first), Kes(second)], Shares(TwoProjects(), (day, gone)).Select(share => share.Lost()));

    [Fact]
    public void What_comes_back_goes_to_those_who_bore_it() => Assert.Equal(
        [Kes(3_000), Kes(3_000)], Shares(TwoProjects(), (0, 10_000), (5, -4_000)).Select(share => share.Lost()));

    [Fact]
    public void A_charge_from_before_any_capital_falls_on_the_first() =>
        Assert.Equal([new(On(0), Kes(35))], Shares(TwoProjects()[..1], (-9, 35))[0].Changes);

    [Fact]
    public void Missing_cash_that_one_project_lends_is_taken_from_the_cash_of_the_others()
    {
        var shares = Shares(TwoProjects(), (0, 80_000));

        Assert.Equal([Kes(40_000), Kes(40_000)], shares.Select(share => share.Lost()));
        Assert.Equal([Kes(0), Kes(15_000)], shares.Select(share => share.UsedByOthers));
    }

    [Fact]
    public void Shares_of_closed_days_stay_when_their_entry_is_reversed()
    {
        var project = Lent();
        project.Miss(500);

        Assert.Equal([new(On(0), Kes(500)), new(On(20), Kes(-500))],
            MissingCashShares.Of([new(project.View, [])], [], firstOpenOn: On(20))[0].Changes);
    }

    [Theory]
    [InlineData(CashEntryKind.OpeningBalance, 300, 700)]
    [InlineData(CashEntryKind.OpeningBalance, 3_000, 0)]
    [InlineData(CashEntryKind.OpeningOverdraft, 300, 1_000)]
    [InlineData(CashEntryKind.Income, 300, 700)]
    [InlineData(CashEntryKind.Surplus, 300, 700)]
    [InlineData(CashEntryKind.Charge, 300, 1_300)]
    [InlineData(CashEntryKind.Expense, 300, 1_300)]
    public void Only_what_is_gone_beyond_the_offices_own_money_is_missing(CashEntryKind kind, long amount, long missing)
    {
        var changes = CashShortfall.ChangesOf(
            [.. Posted(kind, amount), .. Posted(CashEntryKind.Shortage, 1_000)], Kes(0).Currency);

        Assert.Equal(Kes(missing), changes.Aggregate(Kes(0), (sum, change) => sum + change.Amount));

        static IEnumerable<Posting> Posted(CashEntryKind kind, long amount) => OfficePostings.Of(new CashEntry("m",
            new(kind, PaymentRail.Bank, null, Kes(amount), "R", On(0)), CashEntryStatus.Posted, null, Admin, default));
    }

    /// <summary>Of 25,000 of junior and 100,000 of senior capital, 80,000 are lent.</summary>
    private static TermsProject Lent(RateE4? coverMin = null)
    {
        var project = new TermsProject(Terms((360, 100)) with { CoverMin = coverMin }, junior: 25_000);
        project.PayIn("fund", 100_000);
        project.Lend(80_000, backOn: 90);
        return project;
    }

    /// <summary>Each gets 100,000 on day 0. The first lends 75,000 on day 3.</summary>
    private static List<MissingCashShares.Project> TwoProjects()
    {
        var project = new TermsProject(Terms((360, 100)));
        var idle = project.View;
        project.Lend(75_000, backOn: 90);
        return [new(project.View, [new(On(3), Kes(-75_000))]), new(idle, [])];
    }

    private static List<MissingCash> Shares(
        List<MissingCashShares.Project> projects, params (int Day, long Amount)[] gone) => MissingCashShares.Of(
        projects, gone.Select(change => new DatedAmount(On(change.Day), Kes(change.Amount))), DateOnly.MinValue);

    private static IEnumerable<Money> Losses(TermsProject project) =>
        RepaymentPlan.Of(project.View, On(project.Day), project.Sums).Lines.Select(line => line.Lost);
}
