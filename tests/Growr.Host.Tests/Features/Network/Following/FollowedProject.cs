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
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Host.Tests.Features.Network.Following;

/// <summary>A project's two books, written row by row, and a fund that follows them over TCP without a node.</summary>
internal sealed class FollowedProject(LonePeer lender, LonePeer fund, AccountsStore store, CancellationToken stop)
    : IAsyncDisposable
{
    public const string LenderDid = "did:key:lender";
    public static readonly ProjectKey Key = new("goats");
    public static readonly Currency Shilling = Currency.Parse("KES");
    private readonly NetworkMetrics _metrics = new(Gauges.Unread);

    public WrittenBook Investors { get; } = new();

    public WrittenBook Public { get; } = new();

    public AccountsStore Store => store;

    public FollowedBooks Books => field ??= new(store, TimeProvider.System);

    public static async Task<FollowedProject> StartAsync(string folder, CancellationToken stop)
    {
        var lender = await LonePeer.StartAsync(new(IPAddress.Loopback, 0));
        var project = new FollowedProject(lender, await LonePeer.StartAsync(), await TestStore.OpenAsync(folder), stop);
        project.Investors.Put(("m/book", """{"book":"investors/goats"}"""));
        return project;
    }

    /// <returns>The warnings afterwards.</returns>
    public async Task<IReadOnlyList<string>> VisitAsync(FollowedSpace? space = null)
    {
        space ??= new();
        lender.Share(Investors.Core);
        lender.Share(Public.Core);
        using var line = await fund.Peers.DialAsync(lender.Endpoint!, stop);
        var intake = new LoanIntake(Books, space, _metrics, TimeProvider.System, NullLogger<LoanIntake>.Instance);
        if (await FollowAsync() is { } book)
        {
            using var published = await line.OpenAsync(Public.Core.Key, stop);
            await new LoanComparison(Books, space).RunAsync(book, published!, FollowAsync, stop);
        }
        return await Books.WarningsAsync(LenderDid, Key);

        Task<FollowedBookRow?> FollowAsync() =>
            intake.TakeAsync(line, new(LenderDid, Key, Shilling, Investors.Core.Key), TimeSpan.Zero, stop);
    }

    public async ValueTask DisposeAsync()
    {
        await fund.DisposeAsync();
        await lender.DisposeAsync();
        Investors.Dispose();
        Public.Dispose();
        store.Dispose();
    }

    public async Task<FollowedBookRow> BookAsync() => (await Books.ShownAsync(LenderDid, Key))!;

    public void AddEnded(int count)
    {
        foreach (var some in Enumerable.Range(0, count).Select(number => $"n{number}").Chunk(1_000))
        {
            Investors.Put(some.Select(loanRef => Ended(loanRef)));
            Public.Put(some.Select(Published));
        }
    }

    public static (string, string) Running(int owed, string loanRef = "running") =>
        Row(loanRef, "DISBURSED", "2026-02", 1_000, owed);

    public static (string, string) Ended(string loanRef, int amount = 1_000) =>
        Row(loanRef, "REPAID", "2020-01", amount, owed: 0);

    private static (string, string) Row(string loanRef, string status, string month, int amount, int owed) =>
        ($"l/{loanRef}", $$"""
            {"loanRef":"{{loanRef}}","status":"{{status}}","contractAmount":"{{amount}}.00","duration":6,"v":1,
             "currency":"KES","paidOutIn":"{{month}}","repaid":"{{amount - owed}}.00","bucket":"CURRENT",
             "outstandingPrincipal":"{{owed}}.00"}
            """);

    public static (string, string) Published(string loanRef) =>
        ($"l/goats/{loanRef}", """{"contractAmount":"1000.00","currency":"KES"}""");

    public sealed class WrittenBook : IDisposable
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
