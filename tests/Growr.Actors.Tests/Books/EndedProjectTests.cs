using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Projects;
using static Growr.Actors.Tests.Books.Coop;

namespace Growr.Actors.Tests.Books;

/// <summary>The public months grow with the projects that are alive, and not with all that there ever were.</summary>
public sealed class EndedProjectTests
{
    [Theory]
    [InlineData(true, true, 7)]
    [InlineData(false, true, 10)]
    [InlineData(true, false, 10)]
    public void A_project_that_has_ended_and_is_repaid_publishes_no_further_month(
        bool hasEnded, bool omitsEnded, int lastMonth)
    {
        var coop = Repaid(omitsEnded);
        if (hasEnded)
            End(coop);
        coop.Ledger.GoTo(2026, 11, 3);

        Assert.Equal(Enumerable.Range(1, lastMonth), MonthsOf(coop).Select(figures => figures.Month.Month));
        Assert.False(MonthsOf(coop)[^1].MayOwe());
    }

    [Fact]
    public void One_that_is_still_owed_money_publishes_every_month()
    {
        var coop = Lent(omitsEnded: true);
        End(coop);
        coop.Ledger.GoTo(2027, 1, 3);

        Assert.Equal(Enumerable.Range(1, 12), MonthsOf(coop).Select(figures => figures.Month.Month));
    }

    [Fact]
    public void A_later_change_is_published_such_as_the_end_of_the_year_in_which_a_loss_counts()
    {
        var coop = Lent(omitsEnded: true);
        var ledger = coop.Ledger;
        ledger.GoTo(2026, 9, 20);
        foreach (var loan in coop.Loans)
            PublicRiskTests.Confirm(
                coop, new LoanCommands.ProposeWriteOff(Id(loan), ledger.Next(), Ledger.Admin, ledger.Today, "ill"));
        End(coop);
        ledger.GoTo(2028, 1, 3);

        var months = MonthsOf(coop);
        Assert.Equal((2026, 2027), (months[^2].Month.Year, months[^1].Month.Year));
        Assert.Equal(100, months[^2].AtRiskPercent);
        Assert.NotEqual(100, months[^1].AtRiskPercent);
    }

    [Fact]
    public void A_new_public_project_each_week_for_thirty_years_stays_below_the_warning()
    {
        // Each lends for a year, is repaid in the second, and has its losses at risk in the third.
        const int projects = 30 * 52, monthsOfEach = 3 * 12 + 1;
        var ledger = Repaid(omitsEnded: true).Ledger;
        var month = ledger.Book("loans", isPublic: true)[BookKeys.Aggregate(Public, "2026-06")].ToJsonString();
        var offer = ledger.Book("projects", isPublic: true)[BookKeys.Project(Public)].ToJsonString();
        // A real key has 36 characters, and a row has it twice. A busy lender's sums have more digits, too.
        var more = new string('0', 2 * 36 + 50);

        var rows = Enumerable.Range(0, projects * (monthsOfEach + 1))
            .ToDictionary(number => $"{more}{number}", number => number < projects ? offer : month);

        Assert.InRange(ForeignRows.FullnessOf(rows).Percent, 59, Fullness.WarningPercent - 1);
    }

    private static Coop Lent(bool omitsEnded)
    {
        var coop = new Coop { Ledger = { WithBands = true, WithRisk = true, OmitsEnded = omitsEnded } };
        for (var person = 0; person < 6; person++)
            coop.Lend(person, Shillings(12_000_00));
        return coop;
    }

    /// <summary>Six loans have paid their last instalment in July.</summary>
    private static Coop Repaid(bool omitsEnded)
    {
        var coop = Lent(omitsEnded);
        for (var month = 2; month <= 7; month++)
        {
            coop.Ledger.GoTo(2026, month, 5);
            coop.Loans.ForEach(loan => coop.RepayMobile(loan, Shillings(2_180_00)));
        }
        return coop;
    }

    private static void End(Coop coop) =>
        coop.Ledger.Do(new ProjectCommands.DeactivateProject(Id(Public), coop.Ledger.Next(), Ledger.Admin, "Done"));

    private static List<PublishedMonth> MonthsOf(Coop coop) =>
    [
        .. coop.Ledger.Book("loans", isPublic: true)
            .Where(row => row.Key.StartsWith(BookKeys.AllAggregates, StringComparison.Ordinal))
            .Select(row => PublishedMonth.Of(row.Value, Kes)),
    ];
}
