using Growr.Actors.Marketplace.Following;
using static Growr.Actors.Tests.Books.Coop;

namespace Growr.Actors.Tests.Marketplace.Following;

public sealed class FollowedTotalsTests
{
    private static readonly FollowedLoan Late =
        new("a", "DISBURSED", Shillings(900), 6, "2026-01", Shillings(0), Shillings(700), "31-60")
        {
            Risk = new(Shillings(700), true, Shillings(0), null),
        };

    [Theory]
    [InlineData("REPAID", false)]
    [InlineData("WRITTEN_OFF", false)]
    [InlineData("CANCELLED", false)]
    [InlineData("APPROVED", true)]
    [InlineData("DEFAULTED", true)]
    public void Only_running_loans_count_towards_the_limit(string status, bool isTooLarge)
    {
        var full = new FollowedTotals { RunningLoans = FollowedRows.RunningLoansMax };
        Assert.Equal(isTooLarge, full.Replace(null, Late with { Status = status }).IsTooLarge());
    }

    [Fact]
    public void A_loss_replaces_the_principal_and_counts_for_twelve_months()
    {
        var totals = FollowedTotals.Of([Late, Late]).Replace(Late, Lost(700));
        Assert.Equal((2, 1, 700), (totals.Loans, totals.RunningLoans, totals.Late));
        Assert.Equal(new(Shillings(700), Shillings(700), Shillings(1400)), totals.RiskOn(new(2027, 4, 30), Kes));
        Assert.Equal(new(Shillings(700), Shillings(0), Shillings(700)), totals.RiskOn(new(2027, 5, 1), Kes));
    }

    [Fact]
    public void A_payout_that_is_reversed_is_no_longer_the_last()
    {
        var newer = Late with { PaidOutIn = "2026-03" };
        var totals = FollowedTotals.Of([Late, newer]).Replace(newer, newer with { PaidOutIn = null });
        Assert.Equal(new DateOnly(2026, 1, 1), totals.LastPayoutIn());
    }

    [Fact]
    public void Losses_are_refused_before_they_overflow() =>
        Assert.True(FollowedTotals.Of([Lost(long.MaxValue / 2), Lost(1)]).IsTooLarge());

    private static FollowedLoan Lost(long minorUnits) =>
        Late with { Status = "WRITTEN_OFF", Risk = new(Shillings(0), false, Shillings(minorUnits), "2026-05") };
}
