using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;
using Growr.Features.Exports;

namespace Growr.Benchmarks.Floors;

/// <summary>Starts, and the long jobs of a node: the day's end and exports.</summary>
internal static class StartRows
{
    public static async Task BesideReleasedAsync(Bench bench)
    {
        var released = await bench.OfReleasedAsync();
        (string Program, string Folder, List<double> Listed, List<double> Megabytes)[] sides =
        [
            (bench.Ours, await bench.CopyOfRawAsync(bench.Empty), [], []),
            (released.Ours, await released.CopyOfRawAsync(bench.Empty), [], []),
        ];
        // The first start makes the books, and is not counted.
        foreach (var side in sides)
            await (await StartAsync(bench, side.Folder, side.Program)).Node.StopAsync(bench.Stop);
        var seconds = await Costs.InTurnsAsync(sides, bench.Pick(5, 1), async side =>
        {
            var (node, _) = await StartAsync(bench, side.Folder, side.Program);
            side.Listed.Add(node.Age.TotalSeconds);
            await Costs.QuietAsync(() => node.Processor, bench.Stop);
            side.Megabytes.Add(node.ResidentMegabytes);
            await node.StopAsync(bench.Stop);
            return node.Started.TotalSeconds;
        });
        Site.Note($"an admin has signed in and has a list after {Costs.Median(sides[0].Listed):0.00} s, "
            + $"beside {Costs.Median(sides[1].Listed):0.00}");
        var (floor, megabytes) = (new Floor(1.1, 0.8), Array.ConvertAll(sides, side => Costs.Median(side.Megabytes)));
        floor.Print($"start to the first answer beside {bench.Released}", seconds[0], seconds[1], "s");
        floor.Print($"memory of an idle node beside {bench.Released}", megabytes[0], megabytes[1], "MB");
    }

    public static async Task BySizeAsync(Bench bench)
    {
        string[] folders = [await bench.CopyOfStartedAsync(bench.Large), await bench.CopyOfStartedAsync(bench.Empty)];
        var sizes = $"{bench.Large.Loans} loans beside none";
        await new Floor(1.5, 1.2).RowAsync($"start to a complete list: {sizes}", "s", () =>
            Costs.InTurnsAsync(folders, bench.Pick(5, 1), async folder =>
            {
                var (node, _) = await StartAsync(bench, folder);
                var seconds = node.Age.TotalSeconds;
                await node.StopAsync(bench.Stop);
                return seconds;
            }), bench.Stop);
        await new Floor(2.5, 1.6).RowAsync($"memory: {sizes}", "MB", async () =>
        {
            var (empty, _) = await StartAsync(bench, folders[1]);
            var (node, office, _) = await EndDayAsync(bench, folders[0]);
            var (closed, megabytes) = (node.Age, node.ResidentMegabytes);
            var bytes = await office.Admin.GetAsync("/export/loans.csv");
            Site.Note($"day closed after {closed.TotalSeconds:0.0} s, with {megabytes:0} MB; loans.csv of {bytes} "
                + $"bytes in {(node.Age - closed).TotalSeconds:0.0} s; at most {node.PeakMegabytes:0} MB");
            return [node.ResidentMegabytes, empty.ResidentMegabytes];
        }, bench.Stop);
    }

    /// <summary>Processor time for ten times the loans, and so for ten times the rows.</summary>
    public static async Task ExportsAsync(Bench bench)
    {
        var (floor, sizes) = (new Floor(12, 10), $"{bench.Medium.Loans} loans beside {bench.TenthOfMedium.Loans}");
        var sides = new List<(NodeProcess Node, Client Admin, Client Neighbour, double DaySeconds)>();
        foreach (var fill in (Fill[])[bench.Medium, bench.TenthOfMedium])
        {
            var folder = await bench.CopyOfStartedAsync(fill);
            var (node, office, seconds) = await EndDayAsync(bench, folder, Costs.NoPatrol);
            var neighbour = await Office.OpenAsync([node], Fill.LendersIn(folder)[1], bench.Stop);
            sides.Add((node, office.Admin, neighbour.Admin, seconds));
        }
        floor.Print($"the day's end: {sizes}", sides[0].DaySeconds, sides[1].DaySeconds, "s");
        string[] places =
        [
            .. ExportTables.Names.SelectMany(name => (string[])[$"/export/{name}.csv", $"/export/{name}.xlsx"]),
            "/office/loans?as=csv", "/export/organization.zip",
        ];
        foreach (var place in places)
            await floor.RowAsync($"{place}: {sizes}", "s", async () =>
            {
                // Compiling would make the smaller export look dearer than it is.
                await Task.WhenAll(sides.Select(side => GetAsync(side.Node, side.Neighbour, place)));
                var large = await GetAsync(sides[0].Node, sides[0].Admin, place);
                var small = await GetAsync(sides[1].Node, sides[1].Admin, place);
                Site.Note($"{large.Bytes} bytes beside {small.Bytes}");
                return [large.Seconds, small.Seconds];
            }, bench.Stop);

        async Task<(double Seconds, long Bytes)> GetAsync(NodeProcess node, Client admin, string place)
        {
            var bytes = 0L;
            var cost = await Costs.OfAsync(
                () => node.Processor, async () => bytes = await admin.GetAsync(place), bench.Stop);
            return (cost / 1000, bytes);
        }
    }

    /// <summary>The neighbour's day comes first, so that neither the start nor compiling is counted.</summary>
    public static async Task<(NodeProcess Node, Office Office, double Seconds)> EndDayAsync(
        Bench bench, string folder, params string[] options)
    {
        Fill.PassDay(folder);
        var node = await bench.Site.StartAsync(folder, options, bench.Ours);
        var (neighbour, lender) = (await ClosedAsync("Neighbour"), await ClosedAsync("Lender"));
        var office = await Office.OpenAsync([node], Fill.LendersIn(folder)[0], bench.Stop);
        return (node, office, (lender - neighbour).TotalSeconds);

        async Task<TimeSpan> ClosedAsync(string name)
        {
            var (line, used) = await node.ClosedDays.ReadAsync(bench.Stop).AsTask().WaitAsync(TimeSpan.FromMinutes(5));
            return line.Contains(name, StringComparison.Ordinal) ? used : throw new InvalidOperationException(line);
        }
    }

    private static async Task<(NodeProcess Node, Office Office)> StartAsync(
        Bench bench, string folder, string? program = null)
    {
        var node = await bench.Site.StartAsync(folder, [], program ?? bench.Ours);
        return (node, await Office.OpenAsync([node], Fill.LendersIn(folder)[0], bench.Stop));
    }
}
