using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Swarm;
using Growr.Features.Core;
using Growr.Features.Network;
using Growr.Features.Network.Watching;
using Growr.Features.Network.Witnessing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Recovery;

/// <summary>A lender with a real mirror loses its disk, and comes back from an older backup.</summary>
[Slow]
public sealed class RecoverTests : IAsyncDisposable
{
    private readonly TestFolder _place = new();
    private TestNode _mirror = null!, _restored = null!;
    private TenantId _tenant;
    private string? _database;

    private static NetworkSettings Quick => TestNetwork.Usual with { VisitEvery = TimeSpan.FromMilliseconds(200) };

    private NetworkSettings Lending => Quick with { Join = [_mirror.Address], Witnesses = [_mirror.Did] };

    [Fact]
    public async Task A_node_restored_from_yesterday_lists_the_repayments_of_today_and_publishes_without_a_conflict()
    {
        var before = await LoseAsync(hasPublished: false);

        // The public books are the same, so only the full ones show the loss.
        await _restored.StartAsync(Lending);
        await Wait.UntilAsync(() => $"{_restored.Log}".Contains("growr book recover", StringComparison.Ordinal));
        Assert.True(_restored.Node.IsRestored);
        Assert.NotEqual(0, (await RecoverAsync()).ExitCode);
        await _restored.StopAsync();
        (await RunAsync("book", "recover", "--peer", $"127.0.0.1:{_restored.Address.Port}")).Fails("are not changed");

        var printed = (await RecoverAsync()).Output;
        Assert.DoesNotContain(printed, line => line.Contains("blocks of the public", StringComparison.Ordinal));
        Assert.Collection(printed.Where(IsEntry),
            line => Assert.Matches(@"Loan \S+ of 15000.00 KES in project \S+: DRAFT$", line),
            line => Assert.Matches("REPAYMENT of 3500.00 KES by MOBILE_MONEY .*reference TODAY1: CONFIRMED$", line));
        (await RecoverAsync()).Fails("nothing was changed");
        Assert.Equal(printed.Where(IsEntry),
            File.ReadLines(Path.Combine(_restored.DataFolder, "recovered.txt")).Where(IsEntry));

        await PublishesAgainAsync(before);
        await _restored.StopAsync();
        Assert.Equal(0, (await RunAsync("book", "audit")).ExitCode);

        // No backup has the closed books: they come from the witness again.
        await BackUpAsync(_restored.DataFolder, null, "later");
        Directory.Delete(_restored.DataFolder, recursive: true);
        await RestoreAsync("later");
        Assert.Empty((await RecoverAsync("--json")).Json.GetProperty("closed").EnumerateArray());
        await PublishesAgainAsync(before);

        static bool IsEntry(string line) => line.StartsWith("    ", StringComparison.Ordinal);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task On_PostgreSQL_longer_public_books_are_recovered_before_the_first_start()
    {
        var server = (await TestContext.Current.GetFixture<PostgresServer>())!;
        _database = await server.NewDatabaseAsync();
        var before = await LoseAsync(hasPublished: true, await server.NewDatabaseAsync());

        var report = (await RecoverAsync("--json")).Json;
        Assert.Equal(["CAPITAL 7000.00", "PAYMENT 3500.00"], report.GetProperty("lost").EnumerateArray().Skip(1)
            .Select(one => $"{one.GetProperty("kind")} {one.GetProperty("row").GetProperty("amount")}"));
        await PublishesAgainAsync(before);
    }

    public async ValueTask DisposeAsync()
    {
        await _restored.DisposeAsync();
        await _mirror.DisposeAsync();
        _place.Dispose();
    }

    /// <returns>The manifest that the organization had, with the last length of each book.</returns>
    private async Task<OrganizationManifest> LoseAsync(bool hasPublished, string? database = null)
    {
        await using var house = new LendingHouse
        {
            Database = database,
            Changed = usual => usual.In(Lending) with { SharesFullBooks = true },
        };
        _mirror = new TestNode(house.Clock);
        _restored = new(house.Clock) { Changed = usual => usual with { SharesFullBooks = true, Database = _database } };
        await _mirror.StartAsync(Quick with { IsMirror = true, Watch = WatchedNodes.All });
        _tenant = new TenantId(house.Organization);
        var (borrower, person) = await house.BorrowerAsync("+254700000001");
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        await RepayAsync("1000", "YESTERDAY1");
        await BackUpAsync(house.DataFolder, database, "night");

        await RepayAsync("3500", "TODAY1");
        (borrower, person) = await house.BorrowerAsync("+254700000002");
        await house.AppliedAsync(borrower, person, "15000");
        if (hasPublished) await house.FundAsync(house.Project, "7000");
        await MirroredAsync(house.Node);
        await RestoreAsync("night");
        var manifest = (await house.Gate.Get<OwnOrganizations>().ListedAsync()).Single().Manifest;
        var lengths = house.Node.BooksOf(_tenant).Handles.ToDictionary(of => of.Key, of => of.Core.Head.LengthBlocks);
        return manifest with { Books = [.. manifest.Books.Select(of => of with { ClosedAt = (long)lengths[of.Key] })] };

        Task RepayAsync(string amount, string proof) => house.Admin.DataAsync($$"""
            mutation { addRepayment(commandId: "{{proof}}", loanKey: "{{loan}}", rail: MOBILE_MONEY,
              amount: { amount: "{{amount}}", currency: "KES" }, proof: "{{proof}}") { key } }
            """);
    }

    private async Task PublishesAgainAsync(OrganizationManifest before)
    {
        var node = (await _restored.StartAsync(Lending)).Node;
        await Wait.UntilAsync(() => !node.IsRestored);
        await MirroredAsync(node);
        await Wait.UntilAsync(async () => (await _mirror.Gate.Get<Mirror>().LengthsAsync(before.Did)).Count == 8);
        var known = (await _mirror.Gate.Get<KnownOrganizations>().FindAsync(before.Did))!;
        Assert.False(known.IsInConflict);
        await Wait.UntilAsync(async () => await _mirror.Gate.AskAsync(Caller.Public, new GetReputation(before.Did))
            is { Warnings: [LenderWarning.Restarted] });
        Assert.Equal(before.Books, known.Manifest.Books.Where(book => book.ClosedAt is not null));
        Assert.Equal(
            node.Keys.Writer($"books/{_tenant}/loans/public/{node.FindOrganization(_tenant)!.BookEdition}").CoreKey,
            known.Manifest.Book("loans")!.Key);
        Assert.Empty(node.BooksOf(_tenant).OutOfService);

        await using var reader = await LonePeer.StartAsync();
        using var line = await reader.Peers.DialAsync(node.Endpoint, CancellationToken.None);
        foreach (var closed in before.Books)
            await Wait.UntilAsync(async () =>
            {
                using var book = await line.OpenAsync(closed.Key, CancellationToken.None);
                if (book is not null) await book.CopyAllAsync((ulong)closed.ClosedAt!, CancellationToken.None);
                return book is not null && CoreAudit.Run(book.Core).Fault is null;
            });
    }

    private async Task MirroredAsync(GrowrNode lender)
    {
        await lender.BooksOf(_tenant).ListedAsync();
        foreach (var book in lender.BooksOf(_tenant).Handles)
            await Wait.UntilAsync(async () =>
            {
                using var copy = await _mirror.Node.Copies.OpenAsync(book.Key);
                return copy?.Core.ContiguousLengthBlocks == book.Core.Head.LengthBlocks;
            });
    }

    private Task<GrowrResult> RecoverAsync(params string[] more) =>
        RunAsync(["book", "recover", "--peer", $"{IPAddress.Loopback}:{_mirror.Address.Port}", .. more]);

    private async Task BackUpAsync(string folder, string? database, string name) => Assert.Empty((await InProcess
        .RunAsync(["backup", "--to", Path.Combine(_place.Path, name), .. Passphrase, .. At(folder, database)])).Errors);

    private async Task RestoreAsync(string name) =>
        Assert.Empty((await RunAsync(["restore", Path.Combine(_place.Path, name), .. Passphrase])).Errors);

    private Task<GrowrResult> RunAsync(params string[] arguments) =>
        InProcess.RunAsync([.. arguments, .. At(_restored.DataFolder, _database)]);

    private string[] Passphrase => ["--passphrase-file", _place.Write("passphrase", "four random words here")];

    private static string[] At(string folder, string? database) =>
        database is null ? ["--data", folder] : ["--data", folder, "--database", database];
}
