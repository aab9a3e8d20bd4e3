using Growr.Actors.Common;
using Growr.Actors.Funding;
using static Growr.Actors.Tests.Funding.TermsProject;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Funding;

public sealed class BorneCostTests
{
    [Theory]
    [InlineData(20_000, 0, 20_000)]
    [InlineData(20_000, 3_000, 20_000)]
    [InlineData(30_000, 0, 25_000)]
    [InlineData(20_000, 8_000, 20_000)]
    [InlineData(30_000, 2_000, 25_000)]
    [InlineData(0, 30_000, 0)]
    public void The_lender_bears_costs_up_to_its_own_capital(long wages, long stolen, long borne)
    {
        var project = Spent(wages, stolen);

        Assert.Equal(Kes(borne), CostDebt.BorneByLender(project.View, project.Sums));
    }

    [Fact]
    public void Its_income_bears_them_too()
    {
        var project = Spent(30_000, stolen: 0);
        project.Collect(Kes(0), Kes(4_000));

        Assert.Equal(Kes(29_000), CostDebt.BorneByLender(project.View, project.Sums));
    }

    [Fact]
    public void What_is_written_off_stays_missing()
    {
        var project = Spent(30_000, stolen: 0);
        project.Do(new MissingCashCommands.WriteOffLostCash(Funds, Next(), Admin, Kes(30_000), "No.", project.Sums));

        Assert.Equal(Kes(25_000), CostDebt.BorneByLender(project.View, project.Sums));
    }

    [Fact]
    public void An_old_shortage_does_not_move_to_a_project_that_had_no_cash_then()
    {
        MissingCashShares.Project later = new(Own(100_000), [new(On(0), Kes(-100_000)), new(On(5), Kes(90_000))]);
        DatedAmount theft = new(On(1), Kes(10_000)), wages = new(On(6), Kes(20_000));

        var shares = Shares([new(Own(100_000), []), later], [theft, wages], [theft]);

        Assert.Equal([(Kes(20_000), Kes(10_000)), (Kes(10_000), Kes(10_000))],
            shares.Select(share => (share.Lost(), share.Costs!.Value)));
    }

    [Fact]
    public void A_shortage_that_the_offices_own_money_has_covered_is_missing_once_that_is_spent()
    {
        MissingCashShares.Project first = new(Own(100_000), [new(On(5), Kes(-100_000))]);
        MissingCashShares.Project later = new(Own(100_000), [new(On(0), Kes(-100_000)), new(On(5), Kes(100_000))]);

        var shares = Shares([first, later], [new(On(6), Kes(20_000))], [new(On(1), Kes(3_000))]);

        Assert.Equal([null, Kes(17_000)], shares.Select(share => share.Costs));
    }

    /// <summary>25,000 of own capital, and 100,000 of senior capital.</summary>
    private static TermsProject Spent(long wages, long stolen)
    {
        var project = new TermsProject(Terms((360, 100)), junior: 25_000);
        project.PayIn("fund", 100_000);
        var alone = new MissingCashShares.Project(project.View, [])
        {
            Stakes = InvestorStakes.Of(project.View, project.Sums),
        };
        var shares = Shares([alone], [new(On(0), Kes(wages + stolen))], [new(On(0), Kes(stolen))]);
        project.Do(new MissingCashCommands.NoteMissingCash(Funds, Next(), ActorId.System, shares[0]));
        return project;
    }

    private static FundingView Own(long capital) => new TermsProject(Terms((360, 100)), junior: capital).View;

    private static List<MissingCash> Shares(
        List<MissingCashShares.Project> projects, DatedAmount[] shortfall, DatedAmount[] shortages) =>
        MissingCashShares.WithCosts(projects, MissingCashShares.Of(projects, shortfall, DateOnly.MinValue), shortages);
}
