using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using static Growr.Actors.Tests.Funding.TermsProject;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Funding;

public sealed class CostDebtTests
{
    [Fact]
    public void What_a_junior_investor_has_covered_is_owed_and_is_no_cash()
    {
        var project = Shared();
        Spend(project, 20_000);

        var line = Plan(project).Lines[1];
        Assert.Equal((Kes(19_000), Kes(0), Kes(50_000), Kes(31_000)),
            (line.CostDebt, line.Lost, line.Expected, line.PrincipalNow));
        Assert.Equal((Kes(1_000), null), (Plan(project).Lines[0].Lost, Plan(project).Lines[0].CostDebt));
    }

    [Fact]
    public void What_senior_capital_has_covered_is_owed_and_covers_nothing()
    {
        var project = new TermsProject(Terms((360, 100)) with { CoverMin = RateE4.FromPercent(100) }, junior: 25_000);
        project.PayIn("fund", 100_000);
        Spend(project, 30_000);
        Assert.Equal(Kes(5_000), Plan(project).CostDebt);

        project.GoTo(1);

        Assert.Equal([BreachReason.Cover], project.Standing.Breach.Reasons);
    }

    [Fact]
    public void A_debt_to_a_junior_investor_carries_no_senior_capital()
    {
        var project = Shared();
        Spend(project, 50_000);
        project.Do(FundingExamples.Fund("late", 5_000, "senior") with { Loans = project.Sums });

        Assert.Equal(FundingRowStatus.Unmatched, project.View.Rows[^1].Status);
    }

    [Fact]
    public void A_junior_investors_profit_is_owed_too()
    {
        var project = Shared();
        project.Collect(Kes(0), Kes(5_100));
        Spend(project, 4_100);

        Assert.Equal((Kes(3_000), Kes(55_000)), (Plan(project).CostDebt, Plan(project).Lines[1].Expected));
    }

    [Fact]
    public void A_lost_loan_stays_a_loss_beside_the_debt()
    {
        var project = Shared();
        project.PayOut(project.Loan(Kes(10_200), backOn: 90));
        Spend(project, 20_000);

        var line = CostDebt.PlanOf(project.View, On(0), project.Sums with { Lost = Kes(10_200) }).Lines[1];

        Assert.Equal((Kes(10_000), Kes(19_200)), (line.Lost, line.CostDebt));
    }

    [Fact]
    public void Cash_that_other_projects_have_used_is_a_debt_in_the_accounts_and_can_be_written_off()
    {
        var project = Shared();
        var missing = new MissingCash([], Kes(6_000)) { OwedFrom = On(0), Uses = [new(On(0), Kes(6_000))] };
        project.Do(new MissingCashCommands.NoteMissingCash(Funds, Next(), ActorId.System, missing));
        Assert.Equal((Kes(5_000), Kes(0)), (Plan(project).CostDebt, Plan(project).Lines[1].Lost));
        Assert.Equal((Kes(5_000), Kes(0)), (Value().Debt, Value().Lost));

        project.Do(WriteOff(project, 6_000));

        Assert.Equal((Kes(0), Kes(5_000)), (Plan(project).CostDebt, Plan(project).Lines[1].Lost));
        Assert.Equal((Kes(0), Kes(5_000)), (Value().Debt, Value().Lost));

        CapitalValuation Value() => CapitalValuation.Of(project.View, default, Kes(0), 0, On(0), null);
    }

    [Fact]
    public void Cash_is_used_from_the_day_of_an_overdraft_until_it_comes_back()
    {
        DatedAmount[] payments = [new(On(2), Kes(-100_000)), new(On(5), Kes(12_000))];

        var shares = Shares(20_000, new(new TermsProject(Terms((360, 100))).View, payments), Of(Shared()));

        Assert.Null(shares[0].Uses);
        Assert.Equal([new(On(2), Kes(19_000)), new(On(5), Kes(-12_000))], shares[1].Uses!.Value);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Own_capital_that_comes_later_repays_it(bool sharesByTime)
    {
        var project = Shared();
        Spend(project, 20_000);
        project.GoTo(1);
        project.PayIn(null, 15_000, "junior");

        var plan = sharesByTime ? PlanByTime(project) : Plan(project);

        Assert.Equal((Kes(4_000), Kes(46_000)), (plan.CostDebt, plan.Lines[1].PrincipalNow));
    }

    [Fact]
    public void An_investor_who_was_repaid_from_other_money_is_not_owed_it_again()
    {
        var project = Shared();
        Spend(project, 20_000);
        project.GoTo(1);
        project.Do(project.Refund(null, Kes(50_000)) with { IntentId = "partner" });
        project.PayIn(null, 25_000, "junior");

        var plan = PlanByTime(project);

        Assert.Equal((Kes(0), Kes(0), Kes(6_000)), (plan.CostDebt, plan.Lines[1].Expected, plan.Lines[0].PrincipalNow));
    }

    [Fact]
    public void A_write_off_makes_it_a_loss_and_later_costs_are_owed_again()
    {
        var project = Shared();
        Spend(project, 20_000);
        var proposed = WriteOff(project, 20_000);
        Spend(project, 23_000);

        project.Do(proposed);

        Assert.Equal((Kes(3_000), Kes(19_000)), (Plan(project).CostDebt, Plan(project).Lines[1].Lost));
        Assert.Equal(Codes.IllegalState, project.CodeOf(WriteOff(project, 20_000)));
    }

    [Fact]
    public void What_comes_back_after_a_write_off_restores_the_investor_and_excuses_no_new_cost()
    {
        var project = Shared();
        Spend(project, 20_000);
        project.Do(WriteOff(project, 20_000));
        project.GoTo(2);
        Note(project, new(On(0), Kes(20_000)), new(On(1), Kes(-15_000)), new(On(2), Kes(7_000)));

        Assert.Equal((Kes(7_000), Kes(4_000)), (Plan(project).CostDebt, Plan(project).Lines[1].Lost));
    }

    [Theory]
    [InlineData(0, 0, 19_000)]
    [InlineData(1, 19_000, 0)]
    [InlineData(null, 19_000, 0)]
    public void The_accounts_have_a_debt_except_on_days_that_were_closed_with_a_loss(int? from, long lost, long debt)
    {
        DateOnly? owedFrom = from is { } day ? On(day) : null;
        var missing = new MissingCash([new(On(0), Kes(20_000))], Kes(0)) { OwedFrom = owedFrom };

        var value = CapitalValuation.Of(Shared().View with { Missing = missing }, default, Kes(0), 0, On(0), null);

        Assert.Equal((Kes(lost), Kes(debt), Kes(0)), (value.Lost, value.Debt, value.Yield));
    }

    [Theory]
    [InlineData(0, 31_000)]
    [InlineData(5_000, 36_000)]
    public void Cash_that_is_gone_is_not_free_to_lend(long income, long free)
    {
        var project = Shared();
        project.Collect(Kes(0), Kes(income));
        Spend(project, 20_000);

        Assert.Equal(Codes.InsufficientFunds, project.CodeOf(project.Loan(Kes(free + 1), backOn: 90)));
        project.Lend(free, backOn: 90);
        Assert.Equal(Kes(0), project.View.FreeToLend());
    }

    [Fact]
    public void Own_capital_that_has_borne_costs_cannot_be_taken_out_in_any_order()
    {
        var project = new TermsProject(Terms((360, 100)));
        Spend(project, 19_000);
        var refund = project.Refund(null, Kes(81_001));
        var row = new FundingRow
        {
            Key = refund.FundingKey,
            PaymentType = FundingDirection.Outgoing,
            Amount = refund.Amount,
            Kind = refund.Kind,
            FundingId = refund.FundingId,
            ValueDate = On(0),
        };

        Assert.Equal(Codes.InsufficientFunds, project.CodeOf(refund));
        Assert.Equal(Codes.InsufficientFunds,
            project.CodeOf(new FundingCommands.ProposeRefund(Funds, Next(), Admin, row, "Rent")));
    }

    [Fact]
    public void The_debt_moves_to_own_cash_on_the_days_on_which_that_comes_back()
    {
        DatedAmount[] payments = [new(On(0), Kes(-100_000)), new(On(5), Kes(12_000)), new(On(9), Kes(90_000))];

        var shares = Shares(20_000, new(new TermsProject(Terms((360, 100))).View, payments), Of(Shared()));

        Assert.Equal([new(On(5), Kes(12_000)), new(On(9), Kes(7_000))], shares[0].Changes);
        Assert.Equal(Kes(1_000), shares[1].Lost());
        Assert.All(shares, share => Assert.Equal(DateOnly.MinValue, share.OwedFrom));
    }

    [Fact]
    public void Own_capital_beside_another_junior_investor_takes_it_too()
    {
        var rich = new TermsProject(Terms((360, 100)), junior: 41_000);
        rich.PayIn("other", 10_000, "junior");

        Assert.Equal([Kes(19_000), Kes(1_000)], Shares(20_000, Of(rich), Of(Shared())).Select(share => share.Lost()));
    }

    [Fact]
    public void A_project_with_senior_capital_bears_no_more_than_its_share_by_cash()
    {
        var senior = new TermsProject(Terms((360, 100)), junior: 41_000);
        senior.PayIn("fund", 10_000);

        Assert.Equal([Kes(10_000), Kes(10_000)], Shares(20_000, Of(senior), Of(Shared())).Select(one => one.Lost()));
    }

    [Fact]
    public void Own_capital_that_loans_have_lost_bears_nothing()
    {
        var project = Shared();
        project.PayOut(project.Loan(Kes(25_500), backOn: 90));
        var stakes = InvestorStakes.Of(project.View, project.Sums with { Lost = Kes(25_500) });
        var shared = new MissingCashShares.Project(project.View, [new(On(0), Kes(-25_500))]) { Stakes = stakes };

        Assert.Equal(Kes(500), Shares(20_000, new(new TermsProject(Terms((360, 100))).View, []), shared)[1].Lost());
    }

    [Fact]
    public void Older_programs_read_the_debt_as_a_payment_to_others()
    {
        var returns = new StatedReturns(On(0), Kes(50_000), Kes(0), On(9), Kes(50_000))
        {
            PaidToOthers = [new(On(0), Kes(7), "Rent"), StatedPaymentToOthers.OfCostDebt(On(0), Kes(19_000))],
        };

        var json = System.Text.Json.JsonSerializer.SerializeToElement(returns, PeerJson.Options);

        Assert.Equal(2, json.GetProperty("paidToOthers").GetArrayLength());
        Assert.True(PeerJson.TryRead<StatedReturns>(json, out var read));
        Assert.Equal((Kes(19_000), Kes(7)), (read.CostDebt(), Assert.Single(read.PaidOutOfOrder()).Amount));
    }

    /// <summary>1,000 of own capital, and 50,000 of a junior investor.</summary>
    private static TermsProject Shared()
    {
        var project = new TermsProject(Terms((360, 100)), junior: 1_000);
        project.PayIn("partner", 50_000, "junior");
        return project;
    }

    /// <summary>States all cash that is missing, as lost on day 0.</summary>
    private static void Spend(TermsProject project, long shillings) =>
        Note(project, new DatedAmount(On(0), Kes(shillings)));

    private static void Note(TermsProject project, params DatedAmount[] changes) =>
        project.Do(new MissingCashCommands.NoteMissingCash(
            Funds, Next(), ActorId.System, new([.. changes], Kes(0)) { OwedFrom = On(0) }));

    private static MissingCashCommands.WriteOffLostCash WriteOff(TermsProject project, long lostCash) =>
        new(Funds, Next(), Admin, Kes(lostCash), "We cannot pay.", project.Sums);

    private static RepaymentPlan Plan(TermsProject project) =>
        CostDebt.PlanOf(project.View, On(project.Day), project.Sums);

    private static RepaymentPlan PlanByTime(TermsProject project)
    {
        var rows = project.View.Rows.Select(entry => entry with { Row = entry.Row with { SharesByTime = true } });
        var past = Enumerable.Range(0, project.Day + 1)
            .Select(day => new PastSums(On(day), Kes(0), Kes(0), Kes(0), Kes(0), Kes(0), Kes(0)));
        return CostDebt.PlanOf(
            project.View with { Rows = [.. rows] }, On(project.Day), project.Sums with { Past = [.. past] });
    }

    private static MissingCashShares.Project Of(TermsProject project) =>
        new(project.View, []) { Stakes = InvestorStakes.Of(project.View, project.Sums) };

    private static List<MissingCash> Shares(long spent, params List<MissingCashShares.Project> projects) =>
        MissingCashShares.Of(projects, [new(On(0), Kes(spent))], DateOnly.MinValue);
}
