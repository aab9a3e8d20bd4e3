using System.Net;
using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Swarm;
using Growr.Features.Core.Store;
using Growr.Features.Network;
using Growr.Features.Network.Following;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Microsoft.Extensions.Logging.Abstractions;
using static Growr.Host.Tests.Features.Network.Guests.TestGuest;

namespace Growr.Host.Tests.Features.Network.Following;

/// <summary>A lender that signs whatever it likes.</summary>
[Slow]
public sealed class LoanIntakeTests(PostgresServer server) : IAsyncLifetime
{
    private const string Lender = "did:key:lender";
    private static readonly ProjectKey Project = new("goats");
    private readonly TestFolder _folder = new();
    private readonly NetworkMetrics _metrics = new(Gauges.Unread);
    private readonly Growr.Host.Demo.DemoClock _clock = new(TimeProvider.System.GetUtcNow());
    private FeedWriter _writer = NewWriter();
    private LonePeer _lender = null!, _fund = null!;
    private AccountsStore _store = null!;

    private FollowedBooks Books => new(_store, _clock);

    public async ValueTask InitializeAsync() => (_lender, _fund, _store) = (
        await LonePeer.StartAsync(new(IPAddress.Loopback, 0)), await LonePeer.StartAsync(),
        await TestStore.OpenAsync(_folder.Path));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_second_version_of_the_book_is_shown_as_a_fork_and_the_first_stays(bool isCopyLost)
    {
        await TakeAsync(("a", "1.00"));
        if (isCopyLost) await _fund.Copies.DeleteAsync(_writer.CoreKey);
        await TakeAsync(("a", "9.00"), ("b", "2.00"));
        Assert.Equal("a 1.00 KES, FORKED", await ShownAsync());
        Assert.Equal(isCopyLost, (await Books.ShownAsync(Lender, Project))!.Conflict is null);
    }

    [Fact]
    public async Task A_malformed_row_is_counted_and_the_last_good_loans_stay()
    {
        await TakeAsync(("a", "1.00"));
        await TakeAsync(("a", "1.00"), ("a", "2.00"), ("b", "much"));
        Assert.Equal(("a 1.00 KES, UNREADABLE", 1), (await ShownAsync(), _metrics.Refusals["loans"]));
    }

    [Fact]
    public async Task A_new_book_is_shown_as_a_restart_and_there_is_an_end_to_them_for_a_year()
    {
        for (var number = 1; number <= FollowedBooks.BooksOfProjectMax + 1; number++)
        {
            _writer = NewWriter();
            await TakeAsync(($"n{number}", "1.00"));
            if (number == 2) Assert.Equal("n2 1.00 KES, RESTARTED", await ShownAsync());
        }
        Assert.Equal("n16 1.00 KES, RESTARTED, UNREADABLE", await ShownAsync());
        Assert.Null(await _fund.Copies.OpenAsync(_writer.CoreKey));
        Assert.Equal("BOOKS 16 of 16, LOANS 1 of 50000", await LimitsAsync());

        _clock.Advance(TimeSpan.FromDays(370));
        await TakeAsync(("n17", "1.00"));
        Assert.Equal("n17 1.00 KES, RESTARTED", await ShownAsync());
        Assert.False((await Books.LimitsAsync(Lender, Project))[0].Fullness.IsNearLimit);

        async Task<string> LimitsAsync() => string.Join(", ", (await Books.LimitsAsync(Lender, Project))
            .Select(limit => $"{limit.Name} {limit.Fullness.Used} of {limit.Fullness.Max}"));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task Two_visits_at_once_store_a_long_book_once_in_PostgreSQL()
    {
        _store.Dispose();
        _store = await TestStore.OpenAsync(_folder.Path, await server.NewDatabaseAsync());
        var rows = Enumerable.Range(0, 2_100).Select(change => ($"n{change % 3}", $"{change}.00")).ToArray();
        await Task.WhenAll(TakeAsync(rows), TakeAsync(rows));
        Assert.Equal("n0 2097.00 KES, n1 2098.00 KES, n2 2099.00 KES", await ShownAsync());
        Assert.Equal("n1", Assert.Single(await Books.LoansAsync(Lender, Project, after: "n0", count: 1)).LoanRef);
        var second = await Books.NewestLoansAsync(Lender, Project, FollowedBooks.PositionOf(null, "n0"), count: 1);
        Assert.Equal("n1", Assert.Single(second).LoanRef);
        Assert.Equal(2_700, (await Books.TotalsAsync((await Books.ShownAsync(Lender, Project))!)).Principal);
    }

    public async ValueTask DisposeAsync()
    {
        await _fund.DisposeAsync();
        await _lender.DisposeAsync();
        _store.Dispose();
        _folder.Dispose();
    }

    private async Task TakeAsync(params (string LoanRef, string Repaid)[] rows)
    {
        using var cores = new MemoryCoreStorage();
        var core = cores.Open(_writer.CoreKey);
        var bee = new BeeWriter(new CoreBeeBlocks(core));
        Put("m/book", """{"book":"investors/goats"}""");
        foreach (var (loanRef, repaid) in rows)
            Put($"l/{loanRef}", $$"""
                {"loanRef":"{{loanRef}}","status":"DISBURSED","contractAmount":"9.00","duration":6,"currency":"KES",
                 "repaid":"{{repaid}}","outstandingPrincipal":"9.00","bucket":"CURRENT","v":1}
                """);
        core.Commit(Feed.PlanAppend(core, _writer.Manifest, _writer.KeyPair, bee.PendingBlocks));
        _lender.Share(core);
        using var line = await _fund.Peers.DialAsync(_lender.Endpoint!, Stop);
        await new LoanIntake(Books, new(), _metrics, TimeProvider.System, NullLogger<LoanIntake>.Instance)
            .TakeAsync(line, new(Lender, Project, Currency.Parse("KES"), core.Key), TimeSpan.Zero, Stop);

        void Put(string key, string value)
        {
            var batch = bee.BeginBatch();
            batch.Put(Encoding.UTF8.GetBytes(key), Encoding.UTF8.GetBytes(value));
            batch.Flush();
        }
    }

    private async Task<string> ShownAsync() => string.Join(", ", (await Books.LoansAsync(Lender, Project))
        .Select(loan => $"{loan.LoanRef} {loan.Repaid}").Concat(await Books.WarningsAsync(Lender, Project)));

    private static FeedWriter NewWriter() => new(KeyPair.FromSeed(RandomNumberGenerator.GetBytes(32)));
}
