using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Tests.Books.Coop;

namespace Growr.Actors.Tests.Books;

/// <summary>Privacy does not hide bad news.</summary>
public sealed class BandTests
{
    [Theory]
    [InlineData(0, 0, 0, 0)]
    [InlineData(1, 1000, 0, 10)]
    [InlineData(100, 1000, 10, 25)]
    [InlineData(749, 1000, 50, 75)]
    [InlineData(810, 1000, 75, 100)]
    [InlineData(long.MaxValue, long.MaxValue, 75, 100)]
    public void A_share_lies_in_its_band(long part, long whole, int from, int to) =>
        Assert.Equal(new Band(from, to), Band.Around(part, whole));

    [Fact]
    public void A_project_in_which_nearly_all_are_late_says_so_although_its_sums_are_kept_back()
    {
        var march = Read(Newest(Lend(late: 6, punctual: 2, withBands: true).Coop));
        Assert.Equal((null, null), (march.Par30Percent, march.OutstandingPrincipal));
        Assert.Equal((new Band(75, 100), new Band(0, 0), true), (march.Late(), march.Lost(), march.MayOwe()));
    }

    [Fact]
    public void A_day_that_an_earlier_release_closed_gives_the_row_without_bands()
    {
        var (old, present) = (Newest(Lend(6, 2, withBands: false).Coop), Newest(Lend(6, 2, withBands: true).Coop));
        Assert.All(
            ["outstandingBand", "writtenOffBand", "par30Band", "par60Band", "par90Band"],
            name => Assert.True(present.Remove(name)));
        Assert.Equal(old.ToJsonString(), present.ToJsonString());
    }

    [Fact]
    public void An_exact_figure_gets_no_band() =>
        Assert.DoesNotContain("Band", Newest(Lend(6, 6, withBands: true).Coop).ToJsonString());

    [Fact]
    public void A_single_loss_is_published_as_a_band()
    {
        var (coop, loans) = Lend(late: 6, punctual: 0, withBands: true);
        var (ledger, loan) = (coop.Ledger, Id(loans[0]));
        ledger.GoTo(2026, 9, 1);
        ledger.Do(new LoanCommands.ProposeWriteOff(loan, ledger.Next(), Ledger.Admin, ledger.Today, "gone"));
        ledger.Do(new LoanCommands.ConfirmProposal(loan, ledger.Next(), Ledger.Second, ledger.Today));
        ledger.GoTo(2026, 10, 2);
        var month = Read(Newest(coop));
        Assert.Equal((null, new Band(10, 25)), (month.WrittenOff, month.Lost()));
    }

    private static (Coop Coop, List<LoanKey> Loans) Lend(int late, int punctual, bool withBands)
    {
        var coop = new Coop { Ledger = { WithBands = withBands } };
        var loans = Enumerable.Range(0, late + punctual).Select(one => coop.Lend(one, Shillings(10_000_00))).ToList();
        coop.Ledger.GoTo(2026, 2, 4);
        foreach (var loan in loans[late..]) coop.RepayCash(loan, Shillings(5_500_00));
        coop.Ledger.GoTo(2026, 4, 3);
        return (coop, loans);
    }

    private static PublishedMonth Read(JsonObject row) => PublishedMonth.Of(row, Shillings(0).Currency);

    private static JsonObject Newest(Coop coop) => coop.Ledger.Book("loans", isPublic: true)
        .Last(row => row.Key.StartsWith(BookKeys.AllAggregates, StringComparison.Ordinal)).Value;
}
