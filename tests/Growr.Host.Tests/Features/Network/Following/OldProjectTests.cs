using Growr.Features.Network.Following;
using Growr.Host.Tests.Support;
using Microsoft.EntityFrameworkCore;
using static Growr.Host.Tests.Features.Network.Following.FollowedProject;

namespace Growr.Host.Tests.Features.Network.Following;

/// <summary>A fund follows a project with one running loan and many that have ended.</summary>
[Slow]
public sealed class OldProjectTests : IAsyncLifetime
{
    private readonly TestFolder _folder = new();
    private FollowedProject _project = null!;

    private FollowedBooks Books => _project.Books;

    public async ValueTask InitializeAsync()
    {
        _project = await StartAsync(_folder.Path, TestContext.Current.CancellationToken);
        _project.Investors.Put(Running(owed: 900));
        _project.Public.Put(Published("running"));
    }

    [Fact]
    public async Task A_repayment_reads_fewer_than_100_rows_and_a_hidden_loan_is_still_found()
    {
        var ended = Depth.Pick(300, 300, 60_000);
        _project.AddEnded(ended);
        Assert.Empty(await _project.VisitAsync());
        Assert.Equal(ended + 1, (await Books.TotalsAsync(await _project.BookAsync())).Loans);

        var before = Books.LoansRead;
        _project.Investors.Put(Running(owed: 800));
        Assert.Empty(await _project.VisitAsync());
        await AssertShownAsync(owed: 800);
        Assert.InRange(Books.LoansRead - before, 1, 99);

        _project.Public.Put(Published("hidden"));
        Assert.Equal(["DIFFERS"], await _project.VisitAsync());
    }

    [Fact]
    public async Task A_difference_begins_and_ends_without_a_new_public_row()
    {
        _project.Public.Put(Published("late"));
        Assert.Equal(["DIFFERS"], await _project.VisitAsync());
        _project.Investors.Put(Ended("late"));
        Assert.Empty(await _project.VisitAsync());
        _project.Investors.Put(Ended("late", amount: 9_000));
        Assert.Equal(["DIFFERS"], await _project.VisitAsync());
    }

    [Fact]
    public async Task A_copy_warns_before_it_is_full_and_recovers_with_more_space()
    {
        _project.AddEnded(20);
        var head = _project.Investors.Core.Head;
        var bytes = (long)Math.Max(head.SizeBytes, head.LengthBlocks * 256);
        Assert.Empty(await _project.VisitAsync(new(bytes * 100 / 79)));
        Assert.Equal(["NEARLY_FULL"], await _project.VisitAsync(new(bytes * 100 / 81)));
        _project.Investors.Put(Running(owed: 800));
        Assert.Equal(["UNREADABLE", "NEARLY_FULL"], await _project.VisitAsync(new(bytes)));
        await AssertShownAsync(owed: 900);
        Assert.Empty(await _project.VisitAsync());
        await AssertShownAsync(owed: 800);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_copy_that_an_earlier_release_wrote_and_gave_up_recovers(bool hasOutdatedTotals)
    {
        await _project.VisitAsync();
        var totals = hasOutdatedTotals ? (await _project.BookAsync()).Totals : null;
        _project.AddEnded(3);
        _project.Investors.Put(Running(owed: 800));
        await _project.VisitAsync();
        await Books.ChangeAsync(await _project.BookAsync(), row => row.Totals = totals);
        await Books.ChangeAsync(await _project.BookAsync(), row => row.IsUnreadable = true);
        await _project.Store.ChangeAsync(db =>
            db.Set<FollowedLoanRow>().ExecuteUpdateAsync(set => set.SetProperty(row => row.Position, "")));

        _project.Investors.Put(Running(owed: 700));
        Assert.Empty(await _project.VisitAsync());
        await AssertShownAsync(owed: 700);
        await Books.ShelveAsync(LenderDid, Key, "investment");
        Assert.Equal(["running", "n0", "n1", "n2"],
            (await Books.NewestLoansAsync("investment", Key, after: null, 9)).Select(loan => loan.LoanRef));
    }

    public async ValueTask DisposeAsync()
    {
        await _project.DisposeAsync();
        _folder.Dispose();
    }

    /// <summary>Reads what the investor's page does.</summary>
    private async Task AssertShownAsync(int owed)
    {
        var sums = await Books.SumsAsync(await _project.BookAsync(), Shilling, new(2026, 3, 1));
        Assert.Equal(Lender.Kes($"{owed}"), sums.Owed!.OutstandingPrincipal);
        var page = await Books.NewestLoansAsync(LenderDid, Key, after: null, count: 51);
        Assert.Equal(["running", "n0"], page.Take(2).Select(loan => loan.LoanRef));
    }
}
