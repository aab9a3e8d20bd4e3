using System.Text.RegularExpressions;
using Growr.Actors.Projects;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Floors;
using Growr.Benchmarks.Workloads.Clustering;
using Growr.Host.Tests.Support;

namespace Growr.Benchmarks.Everything;

/// <summary>
/// Times all that people can ask of a node, at a lender and at one that is ten times as large. Each round changes
/// something first, so no answer is left over from the round before. A row's figure is its best elapsed time.
/// </summary>
internal static class EverythingRows
{
    public static async Task BySizeAsync(Bench bench)
    {
        var seed = bench.Seed ?? System.Security.Cryptography.RandomNumberGenerator.GetInt32(1, 1_000_000);
        var loans = bench.LargeLoans ?? bench.Pick(20_000, 1_600);
        Site.Note($"{loans} loans beside {loans / 10}, seed {seed}");
        bench.Site.Variables["GROWR_USSD"] = $"africastalking:{Handset.Secret}";
        string[] folders = [await FurnishedAsync(bench, loans, seed), await FurnishedAsync(bench, loans / 10, seed)];
        var (routes, sides) = (await Files.UploadRoutesAsync(bench.Site.NewFolder()), new List<TimedLender>());
        foreach (var folder in folders)
            sides.Add(await TimedLender.StartAsync(bench, await bench.CopyAsync(folder), seed));
        for (var round = 0; round < bench.Pick(5, 2); round++)
        {
            await AtBothAsync(side => ChangeAsync(side, round, routes));
            await AtBothAsync(Queries.TimeAsync);
            await AtBothAsync(Pages.TimeAsync);
            await AtBothAsync(Screens.TimeAsync);
        }
        await AtBothAsync(Files.ExportAsync);
        await AtBothAsync(Guesses.TimeAsync);
        foreach (var side in sides) await Commands.TimeAsync(side, bench.Site.NewFolder());
        string[] all = [.. Fields.Subjects, .. Pages.Subjects, .. routes, .. Screens.Subjects, .. Commands.Subjects];
        Report.Print(sides[0].Timings, sides[1].Timings, all, WholeRows);

        async Task AtBothAsync(Func<TimedLender, Task> work)
        {
            await Task.WhenAll(sides.Select(work));
            foreach (var side in sides) await side.QuietAsync();
        }
    }

    private static async Task ChangeAsync(TimedLender lender, int round, string[] routes)
    {
        await lender.BeginRoundAsync(round);
        if (round == 0) await Story.PlayAsync(lender, "once.txt");
        await Files.UploadAsync(lender, routes);
        await Story.PlayAsync(lender, "office.txt");
    }

    /// <summary>Each member has repaid a loan in each of the last three years, and has a running one.</summary>
    private static Task<string> FurnishedAsync(Bench bench, int loans, int seed)
    {
        var fill = new Fill(loans / 4, ApprovalMode.Manual) { Years = 3, EndedEach = 3, Seed = seed };
        return fill.KeepAsync(bench.Site.Kept!, "furnished", async folder =>
        {
            await bench.CopyAsync(await bench.StartedAsync(fill), folder);
            var lender = await TimedLender.StartAsync(bench, folder, seed);
            await Furnishing.AddAsync(lender);
            await lender.QuietAsync();
            lender.Office.KeepToken();
            await lender.Node.StopAsync(bench.Stop);
        });
    }

    private static Regex WholeRows => new(string.Join('|', Script.Lines("all-loans.txt")));
}
