using System.Globalization;
using System.Net;
using System.Text.Json;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Node.Running;

/// <summary>A data folder outlives the process that wrote it, however that ended.</summary>
[Slow]
public sealed class RestartTests : IDisposable
{
    private static readonly IPEndPoint AnyPort = new(IPAddress.Loopback, 0);

    private readonly TestFolder _folder = new();

    [Fact]
    public async Task A_stopped_demo_goes_on_as_a_node_with_the_same_books()
    {
        JsonElement told;
        await using (var demo = GrowrProcess.Start("demo", "--data", _folder.Path, "--serve", "--json"))
        {
            told = await demo.JsonAsync();
            var pages = new PageClient(new(told.GetProperty("pages").GetString()!));
            (await pages.GetAsync("sign-in")).Says("Kofi Mensah (Operator)");
            await demo.SignalAsync("TERM");
            var ended = await demo.EndAsync();
            Assert.Equal(0, ended.ExitCode);
            Assert.Empty(ended.Output);
            Assert.Empty(ended.Errors);
        }
        var first = await SettleAsync();
        Assert.Equal(PublicBooks(told).Select(book => book.Key), first.Take(4).Select(book => book.Key));
        Assert.All(PublicBooks(told).Zip(first, (then, now) => now.Length >= then.Length), Assert.True);
        await PaymentsAgreeAsync(told);

        // The demo's operator does not take the place of the first one.
        await using var node = await OwnNode.StartAsync(new() { DataFolder = _folder.Path, Http = AnyPort });
        await using var api = await ApiServer.StartAsync(node, AnyPort);
        await new ApiClient(api.Endpoint).SignedInAsync("registerOperator",
            $"""setupCode: "{api.SetupCode}", name: "A", email: "a@b.example", password: "{ApiClient.Password}" """);
    }

    [Fact, Requires(Need.Deep)]
    public async Task A_killed_demo_leaves_books_that_verify_and_a_folder_that_goes_on()
    {
        await using (var demo = GrowrProcess.Start("demo", "--data", _folder.Path, "--serve"))
        {
            await demo.SaysAsync("Instalment 3");
            await demo.SignalAsync("KILL");
            Assert.NotEqual(0, (await demo.EndAsync()).ExitCode);
        }
        var killed = await SettleAsync();
        Assert.Equal(4, killed.Count);
        Assert.NotEmpty((await GrowrProcess.RunAsync("demo", "--data", _folder.Path, "--json")).Json.GetProperty("loans").EnumerateArray());
        var gone = await RunAsync();
        Assert.Equal(8, gone.Count);
        Assert.Equal(killed.Select(book => book.Key), gone.Take(4).Select(book => book.Key));
        Assert.All(killed.Zip(gone, (then, now) => now.Length >= then.Length), Assert.True);
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>
    /// Runs nodes on the folder until one leaves the books as it found them. The first ones may write what was cut short and be stopped
    /// again before all of it is in the books; but none writes anything twice, so that has an end.
    /// </summary>
    private async Task<List<(string Key, ulong Length)>> SettleAsync()
    {
        var last = await RunAsync();
        for (var more = 0; more < 5; more++)
        {
            var now = await RunAsync();
            if (now.SequenceEqual(last)) return now;
            last = now;
        }
        throw new InvalidOperationException($"The books grow with every start: {string.Join(", ", last)}");
    }

    /// <summary>Runs a node on the folder, verifies every book that it offers from outside, and stops it.</summary>
    private async Task<List<(string Key, ulong Length)>> RunAsync()
    {
        await using var node = GrowrProcess.Start("run", "--data", _folder.Path, "--listen", "127.0.0.1:0", "--json");
        var ready = await node.JsonAsync();
        var tcp = ready.GetProperty("tcp").GetString()!;
        var books = ready.GetProperty("books").EnumerateArray().Select(Book).ToList();
        var verified = new List<(string, ulong)>();
        foreach (var (key, _) in books) verified.Add(Book((await InProcess.RunAsync("book", "verify", key, "--peer", tcp, "--patience", "60", "--json")).Json));
        await node.SignalAsync("TERM");
        Assert.Equal(0, (await node.EndAsync()).ExitCode);
        return verified;
    }

    /// <summary>Every payment a loan names is in the book of payments with the same amount, and there are no others but the payouts.</summary>
    private async Task PaymentsAgreeAsync(JsonElement told)
    {
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = _folder.Path });
        var payments = node.BooksOf(node.Organizations[0].Id).Read("payments");
        foreach (var loan in told.GetProperty("loans").EnumerateArray())
        {
            var rows = payments.Rows($"pay/{loan.GetProperty("key").GetString()}/").ToDictionary(row => (string)row.Value["key"]!, row => row.Value);
            foreach (var payment in loan.GetProperty("payments").EnumerateArray())
                Assert.Equal(payment.GetProperty("amount").GetString(), (string?)rows[payment.GetProperty("paymentKey").GetString()!]["amount"]);
            var payout = Assert.Single(rows.Values, row => (string)row["key"]! == loan.GetProperty("disbursement").GetProperty("paymentKey").GetString());
            Assert.Equal("DISBURSEMENT", (string?)payout["direction"]);
            Assert.Equal(Amount(loan.GetProperty("repaidAmount").GetString()!), Sum("REPAYMENT"));
            Assert.Equal(Amount(loan.GetProperty("cashBack").GetString()!), Sum("CASHBACK"));

            decimal Sum(string direction) => rows.Values.Where(row => (string?)row["direction"] == direction).Sum(row => Amount((string)row["amount"]!));
        }
    }

    private static decimal Amount(string text) => decimal.Parse(text, CultureInfo.InvariantCulture);

    private static IEnumerable<(string Key, ulong Length)> PublicBooks(JsonElement told) =>
        told.GetProperty("books").EnumerateArray().Where(book => book.GetProperty("public").GetBoolean()).Select(Book);

    private static (string Key, ulong Length) Book(JsonElement book) => (book.GetProperty("key").GetString()!, book.GetProperty("length").GetUInt64());
}
