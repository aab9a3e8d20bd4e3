using System.Formats.Tar;
using System.Globalization;
using System.IO.Compression;
using System.Net;
using System.Text.Json;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Features.Reports;
using Growr.Features.Tenancy;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using Growr.Node.Upgrades;
using Growr.Web.Http;
using Microsoft.Data.Sqlite;

namespace Growr.Host.Tests.Node.Running;

/// <summary>What a release stored opens whole in every later one.</summary>
public sealed class ReleasedDataTests
{
    private static readonly string Golden = Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Golden");

    [Fact]
    public async Task People_of_the_first_release_come_in_and_find_their_loans()
    {
        using var folder = Unpacked("format-1/story");
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        await using var node = await OwnNode.StartAsync(
            Settings(folder, new DateTimeOffset(2026, 12, 23, 6, 0, 0, TimeSpan.Zero)) with
            {
                Http = at,
            }
        );
        await using var api = await ApiServer.StartAsync(node, at);
        Assert.Null(api.SetupCode);
        await AccountsAgreeAsync(new(api.Gate, node.Organizations[0].Id));
        var borrower = await new ApiClient(api.Endpoint).SignedInAsync(
            "loginByPhone",
            $"""phone: "+254711000002", pin: "{ApiClient.Pin}" """
        );
        var loans = await borrower.DataAsync(
            "{ loans(first: 5) { edges { node { status repaidAmount { amount } outstandingAmount { amount } } } } }"
        );
        Assert.Equal(
            """[{"node":{"status":"REPAID","repaidAmount":{"amount":"20300.00"},"outstandingAmount":{"amount":"0.00"}}}]""",
            loans.GetProperty("loans").GetProperty("edges").GetRawText()
        );
    }

    [Fact]
    public async Task Debts_that_the_second_release_raised_are_lowered_when_the_next_day_ends_and_no_others()
    {
        using var folder = Unpacked("format-2/bad-ends");
        var told = JsonElement.Parse(File.ReadAllText(Path.Combine(Golden, "format-2/bad-ends.json")));
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        await using var node = await OwnNode.StartAsync(
            Settings(folder, told.GetProperty("at").GetDateTimeOffset().AddMinutes(1)) with { Http = at });
        await using var api = await ApiServer.StartAsync(node, at);
        var lender = new Lender(api.Gate, node.Organizations.Single().Id);
        var loans = told.GetProperty("loans").EnumerateObject().ToList();
        Assert.Equal(loans.Select(one => one.Value.GetProperty("owed").GetString()), await OwedAsync());

        await AccountsAgreeAsync(lender);
        var today = DateOnly.Parse(told.GetProperty("today").GetString()!, CultureInfo.InvariantCulture);
        await lender.DoAsync(new MoveBusinessDate(today.AddDays(1)));

        // The third had paid 1,000 of interest ahead, and its new plan costs only 120.
        Assert.Equal(["113330.00", "12000.00", "3120.00", "12660.00", "0.00", "6440.00"], await OwedAsync());
        await AccountsAgreeAsync(lender);

        Task<string[]> OwedAsync() => Task.WhenAll(loans.Select(async one =>
            (await lender.LoanAsync(new(one.Value.GetProperty("key").GetString()!))).OutstandingAmount
            .ToDecimalString()));
    }

    [Theory]
    [InlineData("format-1/demo", "2026-08-21T09:00:00Z")]
    [InlineData("format-2/demo", "2026-08-21T09:00:00Z")]
    [InlineData("format-2/bad-ends", "2026-12-27T14:03:00Z")]
    [InlineData("format-3/months", "2026-12-31T06:00:00Z")]
    public async Task Books_that_are_written_again_from_a_journal_are_those_that_were_signed(string name, string now)
    {
        using var folder = Unpacked(name);
        await using var node = await OwnNode.StartAsync(
            Settings(folder, DateTimeOffset.Parse(now, CultureInfo.InvariantCulture))
        );
        var books = node.BooksOf(node.Organizations.Single().Id);
        await books.WholeAsync();
        foreach (
            var book in JsonDocument
                .Parse(File.ReadAllText(Path.Combine(Golden, $"{name}-books.json")))
                .RootElement.EnumerateArray()
        )
        {
            var written = books
                .Handles.Single(handle => handle.Key.ToHex() == book.GetProperty("keyHex").GetString())
                .Core.Head;
            Assert.Equal(
                (
                    book.GetProperty("name").GetString(),
                    book.GetProperty("length").GetUInt64(),
                    book.GetProperty("treeHash").GetString()
                ),
                (book.GetProperty("name").GetString(), written.LengthBlocks, written.TreeHash.ToHex())
            );
        }
    }

    [Theory, Slow]
    [InlineData("format-1/demo")]
    [InlineData("format-2/demo")]
    public async Task The_second_start_goes_on_from_the_checkpoints_of_the_first_to_the_same_books(string name)
    {
        using var folder = Unpacked(name);
        Change("""
            CREATE TABLE later AS SELECT * FROM journal WHERE ordering > (SELECT max(ordering) FROM journal
                WHERE persistence_id LIKE '%/days/%' AND sequence_number = 100);
            DELETE FROM journal WHERE ordering IN (SELECT ordering FROM later)
            """);
        // Claims of old proofs would be stored behind the events that are held back.
        folder.Write(ProofForms.MarkName, "");
        var first = await StartAsync();
        // Whoever began with the first event again would fail.
        Change("""
            INSERT INTO journal SELECT * FROM later;
            UPDATE journal SET message = x'00' WHERE persistence_id LIKE '%/projects/%' AND sequence_number = 1
            """);
        var second = await StartAsync();

        var signed = JsonElement.Parse(File.ReadAllText(Path.Combine(Golden, $"{name}-books.json"))).EnumerateArray();
        Assert.NotEqual(first, second);
        Assert.Equal(signed.Select(book => book.GetProperty("treeHash").GetString()).Order(), second);

        async Task<string?[]> StartAsync()
        {
            await using var node = await OwnNode.StartAsync(Settings(folder, new(2026, 8, 21, 9, 0, 0, TimeSpan.Zero)));
            var books = node.BooksOf(node.Organizations.Single().Id);
            await books.WholeAsync();
            return [.. books.Handles.Select(book => book.Core.Head.TreeHash.ToHex()).Order()];
        }

        void Change(string statements)
        {
            using var journal = new SqliteConnection($"Data Source={folder.Path}/journal.db;Pooling=False");
            journal.Open();
            journal.Run(statements);
        }
    }

    private static NodeSettings Settings(TestFolder folder, DateTimeOffset now) =>
        new() { DataFolder = folder.Path, Clock = new DemoClock(now) };

    private static async Task AccountsAgreeAsync(Lender lender) => Assert.Equal(
        (await lender.AskAsync(new GetLendingFigures()))[0].OutstandingPrincipal,
        await lender.BalanceAsync(LedgerAccount.Loans));

    internal static TestFolder Unpacked(string name)
    {
        var folder = new TestFolder();
        using var packed = new GZipStream(
            File.OpenRead(Path.Combine(Golden, $"{name}.tar.gz")),
            CompressionMode.Decompress
        );
        TarFile.ExtractToDirectory(packed, folder.Path, overwriteFiles: false);
        return folder;
    }
}
