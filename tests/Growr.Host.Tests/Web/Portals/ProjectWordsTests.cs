using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Watching;
using Growr.Features.Network.Watching;
using Growr.Web.Portals;
using Growr.Web.Portals.Impact;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>What the marketplace says of a project and its lender in a few words.</summary>
public sealed class ProjectWordsTests
{
    [Theory]
    [InlineData("12:100", "Yield and capital are due on 3 Jan 2027.")]
    [InlineData("10:0 11:0 12:100", "Yield is due monthly, and the capital on 3 Jan 2027.")]
    [InlineData("10:0 11:50 12:50", "Yield is due monthly, and the capital in 2 parts until 3 Jan 2027.")]
    [InlineData("1:0 2:0 12:100", "Yield is due on 3 dates, and the capital on 3 Jan 2027.")]
    [InlineData("3:0 6:25 12:75", "Yield is due on 3 dates, and the capital in 2 parts until 3 Jan 2027.")]
    public void The_terms_are_one_sentence(string monthsAndPercents, string sentence)
    {
        var days = monthsAndPercents.Split(' ').Select(day => Array.ConvertAll(day.Split(':'), int.Parse))
            .Select(day => new SeniorDay(new DateOnly(2026, 1, 3).AddMonths(day[0]), RateE4.FromPercent(day[1])));
        Assert.Equal(sentence, WordsTests.In("en").Sentence(new([.. days], CureDays: 10)).Replace('\u00a0', ' '));
    }

    [Theory]
    [InlineData(0, 0, "No witnessed record")]
    [InlineData(25, 4, "New, 4 months of record")]
    [InlineData(47, 11, "New, 11 months of record")]
    [InlineData(50, 12, "Score 50 of 100")]
    [InlineData(null, 12, "No score yet")]
    public void A_score_is_shown_only_after_a_witnessed_year(int? score, int months, string shown) =>
        Assert.Equal(shown, WordsTests.In("en").Standing(Record(score, months)));

    [Fact]
    public void A_young_lender_with_two_histories_is_not_called_new() =>
        Assert.Equal("Score 0 of 100", WordsTests.In("en").Standing(Record(0, 4, LenderWarning.Conflict)));

    [Fact]
    public void A_warning_outweighs_any_score_and_a_conflict_comes_last()
    {
        Reputation[] bestFirst =
        [
            Record(75, 36), Record(25, 4), Record(null, 0),
            Record(90, 99, Enum.GetValues<LenderWarning>().First(one => one != LenderWarning.Conflict)),
            Record(0, 99, LenderWarning.Conflict),
        ];
        Assert.Equal(bestFirst, Enumerable.Reverse(bestFirst).OrderBy(LenderOrder.RankOf));
    }

    [Theory]
    [InlineData("Fishing", "fishing")]
    [InlineData("Pêche artisanale", "fishing")]
    [InlineData("small-scale DAIRY", "herds")]
    [InlineData("Crafts", "crafts")]
    [InlineData("Kilimo", "crops")]
    [InlineData("Education", "village")]
    [InlineData(null, "village")]
    public void A_sector_has_its_own_drawing(string? sector, string look) => Assert.Equal(look, Motif.Of(sector).Look);

    private static Reputation Record(int? score, int months, params LenderWarning[] warnings) =>
        new(score, Quality: null, months, [.. warnings], Book: null, Length: 0, [], null, null);
}
