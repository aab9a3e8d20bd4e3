using System.Diagnostics;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Floors;

/// <summary>What the office reads while repayments change the open month.</summary>
internal static class MonthRows
{
    /// <summary>Processor time of the open month's report, each time after a repayment, which is not counted.</summary>
    public static async Task ReportAsync(Bench bench)
    {
        Fill large = new(bench.Pick(1_500, 50)), small = new(bench.Pick(100, 5));
        GrowrLender[] sides =
        [
            await bench.StartLenderAsync(await bench.CopyOfStartedAsync(large), Costs.NoPatrol),
            await bench.StartLenderAsync(await bench.CopyOfStartedAsync(small), Costs.NoPatrol),
        ];
        await Task.WhenAll(sides.Select(async lender =>
        {
            for (var round = 0; round < bench.Pick(300, 2); round++)
            {
                await lender.EnterRepaymentAsync();
                await lender.Office.ChangedMonthAsync();
            }
            // The runtime goes on compiling, which would count as the cost of a report.
            await Costs.QuietAsync(() => lender.Processor, bench.Stop, secondsMax: 120);
        }));
        var costs = await Costs.InTurnsAsync(sides, bench.Pick(5, 1), async lender =>
        {
            // The kernel counts in steps of 10 ms, so one figure is the mean of some reports.
            var reports = new double[4];
            for (var report = 0; report < reports.Length; report++)
            {
                await lender.EnterRepaymentAsync();
                await Costs.QuietAsync(() => lender.Processor, bench.Stop);
                reports[report] =
                    await Costs.OfAsync(() => lender.Processor, lender.Office.ChangedMonthAsync, bench.Stop);
            }
            return reports.Average();
        });
        new Floor(2.5, 1).Print(
            $"a repeated report: {large.Loans} loans beside {small.Loans}", costs[0], costs[1], "ms");
    }

    /// <summary>Elapsed times without a floor: right after a start, and again after each of five repayments.</summary>
    public static async Task LooksAsync(Bench bench)
    {
        var lender = await bench.StartLenderAsync(await bench.CopyOfStartedAsync(bench.Large));
        var (office, node) = (lender.Office, lender.Node);
        Site.Note($"an admin has signed in and has a list after {node.Age.TotalSeconds:0.0} s");
        office.Admin.Patience = TimeSpan.FromMinutes(10);
        (string Name, Func<Task> Read)[] looks =
        [
            ("Today", office.TodayAsync),
            ("the open month", office.ChangedMonthAsync),
            ("a sorted list", () => office.Admin.GetAsync("/office/loans?sort=-Outstanding")),
        ];
        foreach (var (name, read) in looks)
            await RowAsync($"{name}, first", () => TimeAsync(read));
        await Costs.QuietAsync(() => node.Processor, bench.Stop);
        foreach (var (name, read) in looks)
            await RowAsync($"{name}, repeated", async () => (await Costs.InTurnsAsync([read], 5, async again =>
            {
                await lender.EnterRepaymentAsync();
                return await TimeAsync(again);
            }))[0]);
        Site.Note($"at most {node.PeakMegabytes:0} MB");

        Task RowAsync(string what, Func<Task<double>> measure) => FloorTable.TryAsync(what, async () =>
            Console.WriteLine($"{$"{what}: {bench.Large.Loans} loans",-54} {await measure(),9:0.00} {"",9} ms"),
            bench.Stop);
    }

    private static async Task<double> TimeAsync(Func<Task> read)
    {
        var began = Stopwatch.StartNew();
        await read();
        return began.Elapsed.TotalMilliseconds;
    }
}
