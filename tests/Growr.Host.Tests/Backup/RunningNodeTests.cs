using System.Globalization;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Backup;

/// <summary>A backup of a node that is being used, made by another process.</summary>
public sealed class RunningNodeTests(PostgresServer server) : IDisposable
{
    private const string Phone = "+254745000001";
    private readonly TestFolder _place = new();

    [Theory, Requires(Need.PostgreSql)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task People_balances_papers_and_books_under_load_come_back_in_the_other_store(bool isPostgreSql)
    {
        var from = isPostgreSql ? await server.NewDatabaseAsync() : null;
        var to = isPostgreSql ? null : await server.NewDatabaseAsync();
        await using var house = new LendingHouse { Database = from };
        var (borrower, loan) = await PaidOutAsync(house, Phone);
        var (_, busy) = await PaidOutAsync(house, "+254745000002");
        await RepayAsync(house, loan, "1234.50");
        var before = await ShownAsync(borrower, loan);
        var tenant = new TenantId(house.Organization);
        var books = house.Node.BooksOf(tenant).Handles;
        var signed = books.Select(book => book.Core.Head.LengthBlocks).ToList();

        var restored = await RestoredAsync(house, busy, from, to);
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        var settings = new NodeSettings
        {
            DataFolder = restored,
            Database = to,
            Http = at,
            Clock = house.Clock,
        };
        await using var node = await OwnNode.StartAsync(settings);
        await using var api = await ApiServer.StartAsync(node, at);
        var way = $"""phone: "{Phone}", pin: "{ApiClient.Pin}" """;
        var again = await new ApiClient(api.Endpoint).SignedInAsync("loginByPhone", way);
        await EventuallyAsync(async () => Assert.Equal(before, await ShownAsync(again, loan)));
        // Something new can be stored, too.
        var request = $"""commandId: "{Ids.NewRandom()}", projectKey: "{house.Project}" """;
        await again.DataAsync($$"""mutation { createPresentationRequest({{request}}) { id } }""");
        await EventuallyAsync(() =>
        {
            AssertBalanced(node.BooksOf(tenant), busy);
            return Task.CompletedTask;
        });
        foreach (var ((book, copy), length) in books.Zip(node.BooksOf(tenant).Handles).Zip(signed))
        {
            await Wait.UntilAsync(() => copy.Core.Head.LengthBlocks >= length);
            AssertSame(book, copy, length);
        }
    }

    public void Dispose() => _place.Dispose();

    /// <summary>The folder of a node restored from a backup that was made while repayments came in.</summary>
    private async Task<string> RestoredAsync(LendingHouse house, string busy, string? from, string? to)
    {
        var (backup, restored) = (Path.Combine(_place.Path, "backup"), Path.Combine(_place.Path, "restored"));
        string[] passphrase = ["--passphrase-file", _place.Write("passphrase", "four random words here")];
        using var enough = new CancellationTokenSource();
        var load = Enumerable.Range(0, 3).Select(_ => LoadAsync(house, busy, enough.Token)).ToList();
        try
        {
            var made = await GrowrProcess.RunAsync([
                "backup",
                "--data",
                house.DataFolder,
                "--to",
                backup,
                "--json",
                .. passphrase,
                .. Database(from),
            ]);
            Assert.True(made.Json.GetProperty("events").GetInt64() > 0);
        }
        finally
        {
            await enough.CancelAsync();
        }
        foreach (var done in await Task.WhenAll(load))
            Assert.InRange(done, 1, int.MaxValue);
        var result = await InProcess.RunAsync([
            "restore",
            backup,
            "--data",
            restored,
            .. passphrase,
            .. Database(to),
        ]);
        Assert.Equal(0, result.ExitCode);
        return restored;
    }

    private static async Task<int> LoadAsync(LendingHouse house, string loan, CancellationToken enough)
    {
        for (var done = 0; ; done++)
        {
            if (enough.IsCancellationRequested)
                return done;
            await RepayAsync(house, loan, "1");
        }
    }

    private static string[] Database(string? connection) => connection is null ? [] : ["--database", connection];

    /// <summary>What the loan says that came back is what the payments say, also where one was under way.</summary>
    private static void AssertBalanced(TenantBooks books, string loan)
    {
        var record = books.Read("loans").Rows("l/").Single(row => (string?)row.Value["key"] == loan).Value;
        var payments = books.Read("payments").Rows($"pay/{loan}/").Select(row => row.Value);
        var repaid = payments.Where(row => (string?)row["direction"] == "REPAYMENT").Sum(row => Amount(row["amount"]));
        Assert.Equal(Amount(record["repaidAmount"]), repaid);
    }

    private static void AssertSame(BookHandle book, BookHandle copy, ulong length)
    {
        for (var i = 0UL; i < length; i++)
        {
            Assert.True(book.Core.TryGetBlock(i, out var block));
            Assert.True(copy.Core.TryGetBlock(i, out var same));
            Assert.True(block.Span.SequenceEqual(same.Span), $"Block {i} of {book.Kind.Name} is another one.");
        }
    }

    private static decimal Amount(JsonNode? text) => decimal.Parse((string)text!, CultureInfo.InvariantCulture);

    private static async Task<(ApiClient Borrower, string Loan)> PaidOutAsync(LendingHouse house, string phone)
    {
        var (borrower, person) = await house.BorrowerAsync(phone);
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        return (borrower, loan);
    }

    private static Task<JsonElement> RepayAsync(LendingHouse house, string loan, string amount) =>
        house.Admin.DataAsync(
            $$"""
            mutation { addRepayment(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", rail: BANK,
              amount: { amount: "{{amount}}", currency: "KES" }, proof: "{{house.NewCommand()}}",
              isUnusual: true) { key } }
            """
        );

    /// <summary>What a borrower sees: the balance, the movements, and the agreement with both signatures.</summary>
    private static async Task<string> ShownAsync(ApiClient borrower, string loan) =>
        (
            await borrower.DataAsync(
                $$"""
                {
                  me { id name }
                  loans(first: 5) { edges { node { key status repaidAmount { amount } outstandingAmount { amount } } } }
                  getStatement(key: "{{loan}}") { edges { node { type at data } } }
                  loanAgreement(key: "{{loan}}") { hash content signatures }
                }
                """
            )
        ).GetRawText();

    /// <summary>The books are written again while the node answers.</summary>
    private static async Task EventuallyAsync(Func<Task> check) => Assert.Null(await Wait.ForAsync(
        async () => await Record.ExceptionAsync(check),
        fault => fault is not (Xunit.Sdk.XunitException or InvalidOperationException)));
}
