using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Ledgers;
using static Growr.Actors.Tests.Marketplace.Ledgers.LedgerSamples;

namespace Growr.Actors.Tests.Marketplace.Ledgers;

/// <summary>The cure period is 10 days.</summary>
public sealed class LowCoverTests
{
    private static readonly SeniorTerms Terms =
        new([new(On(360), RateE4.OneHundredPercent)], CureDays: 10, CoverMin: RateE4.FromPercent(110));

    /// <param name="changes">The days on which the cover falls and recovers, in turn.</param>
    /// <param name="stopsOn">The day of the stop.</param>
    [Theory]
    [InlineData(new[] { 0 }, 11)]
    [InlineData(new[] { 0, 6 }, null)]
    [InlineData(new[] { 0, 0, 5 }, 16)]
    [InlineData(new[] { 0, 6, 35 }, 40)]
    [InlineData(new[] { 0, 6, 36 }, 47)]
    [InlineData(new[] { 0, 6, 30, 30, 36 }, 47)]
    [InlineData(new[] { 0, 100, 120 }, 121)]
    public void Days_are_counted_from_zero_only_after_30_days_with_enough_cover(int[] changes, int? stopsOn)
    {
        var low = changes.Index()
            .Aggregate(LowCover.Never, (before, change) => before.After(change.Index % 2 == 0, On(change.Item)));

        Assert.Equal(stopsOn is { } day ? On(day) : null, low.StopsOn(Terms.CureDays));
        Assert.Equal(low, low.After(isLow: changes.Length % 2 == 1, On(200)));
    }

    [Theory]
    [InlineData(10, 50_000, HealthState.Curing, 0)]
    [InlineData(11, 50_000, HealthState.Stopped, 11)]
    [InlineData(11, 60_000, HealthState.Good, -5)]
    public void A_lack_of_cover_that_the_lender_hides_stops_the_project(
        int today, long lent, HealthState state, int since)
    {
        var health = Ledger.Of(Hiding(today, lent)).Health!;

        Assert.Equal((state, On(since)), (health.State, health.Since!.Value));
        Assert.Equal(state != HealthState.Good, health.IsCoverLow);
    }

    [Fact]
    public void The_own_waiver_moves_the_stop_and_rows_that_are_awaited_decide_nothing()
    {
        var facts = Hiding(today: 15, lent: 50_000);

        Assert.Equal(HealthState.Curing, Ledger.Of(facts with { WaivedUntil = On(15) }).Health!.State);
        Assert.Null(Ledger.Of(facts with { Loans = facts.Loans! with { IsAwaited = true } }).Health!.IsCoverLow);
    }

    private static LedgerFacts Hiding(int today, long lent) => Nothing with
    {
        Today = On(today),
        Entries = [Payment("in", 100_000) with { IntentId = new("i.1") }],
        IsFunded = true,
        Promises = [(new("i.1"), new(Terms, RateE4.FromPercent(9)))],
        Terms = Terms,
        Health = new(HealthState.Good, [], On(-5), 0, Kes(50_000), Kes(100_000)),
        Loans = new(new(Kes(lent), Kes(0), Kes(0)), null),
        LowCover = LowCover.Never.After(isLow: true, Day),
    };

    private static DateOnly On(int day) => Day.AddDays(day);
}
