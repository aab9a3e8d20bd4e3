using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Floors;

/// <summary>
/// Processor time of a lender in its tenth year, beside the same lender without its ended loans. It uses only the API,
/// so it measures earlier releases too.
/// </summary>
internal static class OldLenderRows
{
    public const int Years = 9;

    public static async Task BesideYoungAsync(Bench bench)
    {
        var young = new Fill(bench.LargeLoans ?? bench.Pick(2_000, 20)) { Years = Years };
        var old = await MeasureAsync(bench, young with { EndedEach = Years });
        var beside = await MeasureAsync(bench, young);
        Site.Note($"{young.Loans} running loans, with {young.Loans * Years} ended ones and without");
        foreach (var (row, seconds) in old)
            new Floor(2, 1.1).Print($"old lender: {row}", seconds, beside[row], "s");
    }

    private static async Task<OrderedDictionary<string, double>> MeasureAsync(Bench bench, Fill fill)
    {
        var folder = await bench.CopyOfStartedAsync(fill);
        var seconds = new OrderedDictionary<string, double>();
        // A small lender's month is first counted when somebody looks at it.
        await (await LookAsync(bench, folder)).Node.StopAsync(bench.Stop);
        var (node, office) = await LookAsync(bench, folder);
        // A job begins to count right after the start, so the look cannot be measured without the start.
        seconds["a restart and the open month"] = node.Processor.TotalSeconds;
        await Costs.QuietAsync(() => node.Processor, bench.Stop, secondsMax: 600);
        var today = TimeProvider.System.GetUtcNow().ToOffset(Fill.ZoneOffset);
        foreach (var name in (string[])["journal", "balances", "loans", "payments", "risk"])
        {
            var place = $"/export/{name}.csv?from={today:yyyy-MM}-01&until={today:yyyy-MM-dd}";
            await office.Admin.RenewAsync();
            var costs = await Costs.InTurnsAsync([office.Admin], rounds: 3,
                admin => Costs.OfAsync(() => node.Processor, () => admin.GetAsync(place), bench.Stop));
            seconds[$"the open month's {name}.csv"] = costs[0] / 1000;
        }
        office.KeepToken();
        await node.StopAsync(bench.Stop);
        var night = await StartRows.EndDayAsync(bench, folder, Costs.NoPatrol);
        seconds["the end of a day"] = night.Seconds;
        await night.Node.StopAsync(bench.Stop);
        return seconds;
    }

    private static async Task<(NodeProcess Node, Office Office)> LookAsync(Bench bench, string folder)
    {
        var node = await bench.Site.StartAsync(folder, Costs.NoPatrol, bench.Ours);
        var office = await Office.OpenAsync([node], Fill.LendersIn(folder)[0], bench.Stop, TimeSpan.FromHours(1));
        await office.ChangedMonthAsync();
        office.KeepToken();
        return (node, office);
    }
}
