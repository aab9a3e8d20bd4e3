using System.Globalization;
using System.Text.RegularExpressions;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Impact;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Node.Running;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Web.Http;

namespace Growr.Host.Tests.Upgrades;

/// <summary>A node can lose whatever the manual calls rebuildable.</summary>
public sealed partial class RebuildableTests
{
    [Theory, Slow]
    [InlineData("format-1/story", "2026-12-23T06:00:00Z")]
    [InlineData("format-2/bad-ends", "2026-12-27T14:03:00Z")]
    [InlineData("format-3/office", "2026-03-05T08:15:00Z")]
    [InlineData("format-6/office", "2026-03-05T08:15:00Z")]
    public async Task Every_answer_stays_when_an_entry_of_the_data_folder_is_lost(string data, string now)
    {
        using var folder = ReleasedDataTests.Unpacked(data);
        if (data.Split('/') is [var format, "office"])
            new RecordedOffice(format).Redirect(folder);
        EveryQuery? queries = null;
        var expected = await AnswersAsync();
        var entries = RebuildableEntries();
        Assert.Superset(new HashSet<string> { "cores", "checkpoints.db", "copies", "proofs.canonical" }, entries);

        var differences = new List<string>();
        foreach (var entry in entries.Where(entry => Remove(folder, entry)))
            differences.AddRange(
                from answer in await AnswersAsync()
                where answer.Value != expected[answer.Key]
                select $"Without {entry}, {answer.Key} changes\n  from {expected[answer.Key]}\n  to   {answer.Value}");
        Assert.True(differences is [], string.Join('\n', differences));

        async Task<Dictionary<string, string>> AnswersAsync()
        {
            var clock = new TestClock(DateTimeOffset.Parse(now, CultureInfo.InvariantCulture));
            var settings = KilledTests.SettingsIn(folder) with { Clock = clock, PublicUrl = "https://ahero.example" };
            await using var node = await OwnNode.StartAsync(settings);
            await using var api = await ApiServer.StartAsync(node, settings.Http!);
            // Only the first start finishes its work. The others are asked while they rebuild.
            if (queries is null)
                await node.IdleAsync();
            queries ??= await EveryQuery.OfAsync(api.Gate);
            return await queries.AnswersAsync(api.Gate);
        }
    }

    [Theory, Requires(Need.Deep), InlineData("format-4/office"), InlineData("format-5/office")]
    public Task The_data_of_the_other_releases_can_lose_the_same(string data) =>
        Every_answer_stays_when_an_entry_of_the_data_folder_is_lost(data, "2026-03-05T08:15:00Z");

    // The recorded offices have no copies, and these come back only from a lender that runs.
    [Fact, Slow]
    public async Task A_fund_that_loses_its_copies_reads_its_lender_again()
    {
        await using var nodes = new TwoNodes();
        var deal = await nodes.UpToAsync(Move.Fund);
        await nodes.RestartAsync(nodes.Fund, () =>
        {
            Directory.Delete(Path.Combine(nodes.Fund.DataFolder, "copies"), recursive: true);
            return Task.CompletedTask;
        });
        // The fund finds a new project only in a new copy of the public book.
        await nodes.OfferAsync();
        await deal.GoAsync(Move.RepayPart, Move.RepayRest);
        await deal.IsSettledOnceAsync();
    }

    [Theory, Slow]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_query_waits_until_the_books_are_written_again(bool isPublic)
    {
        using var folder = ReleasedDataTests.Unpacked("format-2/demo");
        var clock = new TestClock(new(2026, 8, 21, 9, 0, 0, TimeSpan.Zero));
        await using var node = await OwnNode.StartAsync(KilledTests.SettingsIn(folder) with { Clock = clock });
        var lender = new Lender(node.Get<Gate>(), node.Organizations.Single().Id);

        var stop = TestContext.Current.CancellationToken;
        if (isPublic) await node.Get<Gate>().AskAsync(Caller.Public, new ListPublicFigures(), stop);
        else await lender.AskAsync(new GetTrustedIssuers());

        var written = node.BooksOf(lender.Tenant).Handles.Sum(book => (long)book.Core.Head.LengthBlocks);
        var signed = new RecordedOffice("format-2").Json("demo-books.json").EnumerateArray();
        Assert.Equal(signed.Sum(book => book.GetProperty("length").GetInt64()), written);
    }

    private static HashSet<string> RebuildableEntries() =>
    [
        .. from row in RebuildableRow().Matches(File.ReadAllText($"{Sources.Root}/docs/operating/install.md"))
           from entry in row.Groups["entries"].Value.Split(", ")
           select entry.Trim('`', '/'),
    ];

    /// <returns>False if the data has no such entry.</returns>
    private static bool Remove(TestFolder folder, string entry)
    {
        // A database has its log beside it.
        var paths = Directory.GetFileSystemEntries(folder.Path, $"{entry}*");
        foreach (var path in paths)
            if (Directory.Exists(path)) Directory.Delete(path, recursive: true);
            else File.Delete(path);
        return paths is not [];
    }

    [GeneratedRegex(@"\n\| (?<entries>`[^|]+`) \|[^|]+\|[^|\n]*(rebuil|copied again|Nothing is lost)")]
    private static partial Regex RebuildableRow();
}
