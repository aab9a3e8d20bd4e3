using System.Net;
using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Marketplace.Following;
using Growr.Actors.Swarm;
using Growr.Features.Core.Store;
using Growr.Features.Network;
using Growr.Features.Network.Following;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging.Abstractions;
using static Growr.Host.Tests.Features.Network.Guests.TestGuest;

namespace Growr.Host.Tests.Features.Network.Following;

/// <summary>A fund follows a project with one running loan and many that have ended.</summary>
[Slow]
public sealed class OldProjectTests : IAsyncLifetime
{
    private const string Did = "did:key:lender";
    private static readonly ProjectKey Project = new("goats");
    private static readonly Currency Shilling = Currency.Parse("KES");
    private readonly TestFolder _folder = new();
    private readonly NetworkMetrics _metrics = new(Gauges.Unread);
    private readonly WrittenBook _investors = new(), _public = new();
    private LonePeer _lender = null!, _fund = null!;
    private AccountsStore _store = null!;
    private FollowedBooks _books = null!;

    public async ValueTask InitializeAsync()
    {
        _lender = await LonePeer.StartAsync(new(IPAddress.Loopback, 0));
        _fund = await LonePeer.StartAsync();
        _store = await TestStore.OpenAsync(_folder.Path);
        _books = new(_store, TimeProvider.System);
        _investors.Put(("m/book", """{"book":"investors/goats"}"""), Running(owed: 900));
        _public.Put(Published("running"));
    }

    [Fact]
    public async Task A_repayment_reads_fewer_than_100_rows_and_a_hidden_loan_is_still_found()
    {
        var ended = Depth.Pick(300, 300, 60_000);
        AddEnded(ended);
        Assert.Empty(await VisitAsync());
        Assert.Equal(ended + 1, (await _books.TotalsAsync(await BookAsync())).Loans);

        var before = _books.LoansRead;
        _investors.Put(Running(owed: 800));
        Assert.Empty(await VisitAsync());
        await AssertShownAsync(owed: 800);
        Assert.InRange(_books.LoansRead - before, 1, 99);

        _public.Put(Published("hidden"));
        Assert.Equal(["DIFFERS"], await VisitAsync());
    }

    [Fact]
    public async Task A_difference_begins_and_ends_without_a_new_public_row()
    {
        _public.Put(Published("late"));
        Assert.Equal(["DIFFERS"], await VisitAsync());
        _investors.Put(Ended("late"));
        Assert.Empty(await VisitAsync());
        _investors.Put(Ended("late", amount: 9_000));
        Assert.Equal(["DIFFERS"], await VisitAsync());
    }

    [Fact]
    public async Task A_copy_warns_before_it_is_full_and_recovers_with_more_space()
    {
        AddEnded(20);
        var bytes = (long)Math.Max(_investors.Core.Head.SizeBytes, _investors.Core.Head.LengthBlocks * 256);
        Assert.Empty(await VisitAsync(new(bytes * 100 / 79)));
        Assert.Equal(["NEARLY_FULL"], await VisitAsync(new(bytes * 100 / 81)));
        _investors.Put(Running(owed: 800));
        Assert.Equal(["UNREADABLE", "NEARLY_FULL"], await VisitAsync(new(bytes)));
        await AssertShownAsync(owed: 900);
        Assert.Empty(await VisitAsync());
        await AssertShownAsync(owed: 800);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_copy_that_an_earlier_release_wrote_and_gave_up_recovers(bool hasOutdatedTotals)
    {
        await VisitAsync();
        var totals = hasOutdatedTotals ? (await BookAsync()).Totals : null;
        AddEnded(3);
        _investors.Put(Running(owed: 800));
        await VisitAsync();
        await _books.ChangeAsync(await BookAsync(), row => row.Totals = totals);
        await _books.ChangeAsync(await BookAsync(), row => row.IsUnreadable = true);
        await _store.ChangeAsync(db =>
            db.Set<FollowedLoanRow>().ExecuteUpdateAsync(set => set.SetProperty(row => row.Position, "")));

        _investors.Put(Running(owed: 700));
        Assert.Empty(await VisitAsync());
        await AssertShownAsync(owed: 700);
        await _books.ShelveAsync(Did, Project, "investment");
        Assert.Equal(["running", "n0", "n1", "n2"],
            (await _books.NewestLoansAsync("investment", Project, after: null, 9)).Select(loan => loan.LoanRef));
    }

    public async ValueTask DisposeAsync()
    {
        await _fund.DisposeAsync();
        await _lender.DisposeAsync();
        _investors.Dispose();
        _public.Dispose();
        _store.Dispose();
        _folder.Dispose();
    }

    /// <returns>The warnings afterwards.</returns>
    private async Task<IReadOnlyList<string>> VisitAsync(FollowedSpace? space = null)
    {
        space ??= new();
        _lender.Share(_investors.Core);
        _lender.Share(_public.Core);
        using var line = await _fund.Peers.DialAsync(_lender.Endpoint!, Stop);
        var intake = new LoanIntake(_books, space, _metrics, TimeProvider.System, NullLogger<LoanIntake>.Instance);
        if (await FollowAsync() is { } book)
        {
            using var published = await line.OpenAsync(_public.Core.Key, Stop);
            await new LoanComparison(_books, space).RunAsync(book, published!, FollowAsync, Stop);
        }
        return await _books.WarningsAsync(Did, Project);

        Task<FollowedBookRow?> FollowAsync() =>
            intake.TakeAsync(line, new(Did, Project, Shilling, _investors.Core.Key), TimeSpan.Zero, Stop);
    }

    /// <summary>Reads what the investor's page does.</summary>
    private async Task AssertShownAsync(int owed)
    {
        var sums = await _books.SumsAsync(await BookAsync(), Shilling, new(2026, 3, 1));
        Assert.Equal(Lender.Kes($"{owed}"), sums.Owed!.OutstandingPrincipal);
        var page = await _books.NewestLoansAsync(Did, Project, after: null, count: 51);
        Assert.Equal(["running", "n0"], page.Take(2).Select(loan => loan.LoanRef));
    }

    private async Task<FollowedBookRow> BookAsync() => (await _books.ShownAsync(Did, Project))!;

    private void AddEnded(int count)
    {
        foreach (var some in Enumerable.Range(0, count).Select(number => $"n{number}").Chunk(1_000))
        {
            _investors.Put(some.Select(loanRef => Ended(loanRef)));
            _public.Put(some.Select(Published));
        }
    }

    private static (string, string) Running(int owed) => Row("running", "DISBURSED", "2026-02", 1_000, owed);

    private static (string, string) Ended(string loanRef, int amount = 1_000) =>
        Row(loanRef, "REPAID", "2020-01", amount, owed: 0);

    private static (string, string) Row(string loanRef, string status, string month, int amount, int owed) =>
        ($"l/{loanRef}", $$"""
            {"loanRef":"{{loanRef}}","status":"{{status}}","contractAmount":"{{amount}}.00","duration":6,"v":1,
             "currency":"KES","paidOutIn":"{{month}}","repaid":"{{amount - owed}}.00","bucket":"CURRENT",
             "outstandingPrincipal":"{{owed}}.00"}
            """);

    private static (string, string) Published(string loanRef) =>
        ($"l/goats/{loanRef}", """{"contractAmount":"1000.00","currency":"KES"}""");

    private sealed class WrittenBook : IDisposable
    {
        private readonly FeedWriter _writer = new(KeyPair.FromSeed(RandomNumberGenerator.GetBytes(32)));
        private readonly MemoryCoreStorage _cores = new();

        public ICoreStore Core => field ??= _cores.Open(_writer.CoreKey);

        public void Put(params IEnumerable<(string Key, string Value)> rows)
        {
            var bee = new BeeWriter(new CoreBeeBlocks(Core));
            var batch = bee.BeginBatch();
            foreach (var (key, value) in rows)
                batch.Put(Encoding.UTF8.GetBytes(key), Encoding.UTF8.GetBytes(value));
            batch.Flush();
            Core.Commit(Feed.PlanAppend(Core, _writer.Manifest, _writer.KeyPair, bee.PendingBlocks));
        }

        public void Dispose() => _cores.Dispose();
    }
}
