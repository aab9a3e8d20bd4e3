using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Features.Core.Wording;
using Growr.Features.Impact;
using Growr.Web.Portals.Impact;

namespace Growr.Host.Tests.Web.Portals;

public sealed class ImpactSumsTests
{
    private static readonly Currency Kes = Currency.Parse("KES");
    private static readonly PublishedMonth July = new(new(2026, 7, 1), 7, 7, Of(155), Of(60), Of(100), Of(0), 100, 0);

    private static readonly PublishedMonth March = new(new(2027, 3, 1), 13, 13, null, null, null, null, 60, null)
    {
        Par30Band = new(75, 100),
    };

    [Fact]
    public void An_older_sum_has_its_own_count_and_month_and_lateness_is_that_of_the_newest()
    {
        var sums = ImpactSums.Of([Project(July, March)]);
        Assert.Equal(new DatedSum(Of(155), 7, new(July.Month, July.Month), IsWhole: false), sums.Disbursed);
        Assert.Equal((13, March.Month, new Band(75, 100)), (sums.Loans, sums.Months.Last, sums.Late.Mean));
    }

    [Fact]
    public void Bands_weigh_by_amounts_where_all_are_known_and_otherwise_by_loans()
    {
        var weighted = Project(March with { OutstandingPrincipal = Of(25) });
        Assert.Equal(new(15, 20), ImpactSums.Of([Project(July), weighted]).Late.Mean);
        Assert.Equal(new(new(48, 65), new(75, 100), true), ImpactSums.Of([Project(July), Project(March)]).Late);
    }

    [Fact]
    public void A_loss_weighs_by_the_last_amount_lent_and_ends_what_an_older_month_owed()
    {
        var lost = March with { WrittenOffBand = new(50, 75), OutstandingBand = new(0, 0), AtRiskBand = new(75, 100) };
        var tiny = July with { Loans = 54, Disbursed = Of(5), OutstandingPrincipal = Of(0), AtRiskPercent = 0 };
        var sums = ImpactSums.Of([Project(July, lost), Project(tiny)]);
        Assert.Equal((new Band(48, 73), new Band(75, 100), Of(0)),
            (sums.Lost.Mean, sums.AtRisk!.Mean, sums.Outstanding!.Amount));
    }

    [Fact]
    public void A_trend_has_every_month_and_marks_those_that_are_missing_or_withheld()
    {
        var first = July with { Repaid = Of(1) };
        var withheld = first with { Month = first.Month.AddMonths(2), Disbursed = null, Repaid = null };
        var trend = ImpactSums.Trend([Project(first, withheld, first with { Month = first.Month.AddMonths(3) })]);
        Assert.Equal([(7, true), (8, false), (9, false), (10, true)],
            trend.Select(one => (one.Month.Month, one.IsWhole)));
    }

    [Fact]
    public void The_largest_counts_of_strangers_can_be_added()
    {
        var large = Project(July with { Loans = int.MaxValue, Borrowers = int.MaxValue });
        var sums = ImpactSums.Of([large, large]);
        Assert.All([sums.Loans, sums.Borrowers, sums.Disbursed!.Loans], sum => Assert.Equal(2L * int.MaxValue, sum));
    }

    [Fact]
    public void Every_country_that_a_stranger_can_name_is_written_in_every_language() => Assert.All(
        Enumerable.Range(0, 26 * 26).Select(number => $"{(char)('A' + number / 26)}{(char)('A' + number % 26)}"),
        code => Assert.All(Words.All, words => Assert.NotEmpty(words.Country(code))));

    private static Money Of(long units) => new(units, Kes);

    private static PublishedProject Project(params PublishedMonth[] months) =>
        new(new("p"), null, null, new("t"), "", "KE", Kes, "", [.. months]);
}
