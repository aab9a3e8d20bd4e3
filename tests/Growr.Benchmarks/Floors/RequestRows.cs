using System.Diagnostics;
using System.Text.Json;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads;
using Growr.Benchmarks.Workloads.Clustering;
using Growr.Host.Tests.Features.Rails;

namespace Growr.Benchmarks.Floors;

/// <summary>
/// What requests cost. Commands are warmed up in a neighbour on the same node, so that the measured organization keeps
/// its size, and its loans and records are not in memory yet.
/// </summary>
internal sealed class RequestRows(Bench bench, Applicants applicants)
{
    /// <summary>If set, all sides are warmed up with exactly so many blocks, and so do the same work.</summary>
    private int? WarmingBlocks { get; init; }

    public static async Task BySizeAsync(Bench bench)
    {
        await using var applicants = await Applicants.StartAsync();
        var (rows, floor, aim) = (new RequestRows(bench, applicants), new Floor(1.5, 1.1), new Floor(Worst: null, 1.5));
        Side<GrowrLender>[] sides =
        [
            await rows.StartAsync("large", await bench.CopyOfStartedAsync(bench.Large), bench.Ours, Costs.NoPatrol),
            await rows.StartAsync("small", await bench.CopyOfStartedAsync(bench.Small), bench.Ours, Costs.NoPatrol),
        ];
        await RowAsync(floor, "Today", () => rows.ReadsAsync(sides, office => office.TodayAsync()));
        await RowAsync(floor, "50 loans", () => rows.ReadsAsync(sides, office => office.PageAsync()));
        await RowAsync(floor, "a search", () => rows.ReadsAsync(sides, office => office.SearchAsync()));
        await RowAsync(aim, "a repayment", () => rows.RepaymentsAsync(sides));
        await RowAsync(aim, "an application", () => rows.ApplicationsAsync(sides));
        await RowAsync(floor, "an arrival", () => rows.ArrivalsAsync(sides));

        Task RowAsync(Floor target, string what, Func<Task<double[]>> measure) => target.RowAsync(
            $"{what}: {bench.Large.Loans} loans beside {bench.Small.Loans}", "ms", measure, bench.Stop);
    }

    /// <summary>The office's page of loans, with its totals, in each order that a heading leads to.</summary>
    public static async Task SortedAsync(Bench bench)
    {
        await using var applicants = await Applicants.StartAsync();
        var (rows, large, small) = (new RequestRows(bench, applicants), bench.Medium, bench.TenthOfMedium);
        Side<GrowrLender>[] sides =
        [
            await rows.StartAsync("large", await bench.CopyOfStartedAsync(large), bench.Ours, Costs.NoPatrol),
            await rows.StartAsync("small", await bench.CopyOfStartedAsync(small), bench.Ours, Costs.NoPatrol),
        ];
        foreach (var order in (string[])["Borrower", "-AppliedOn", "NextDueOn", "-Amount", "-Outstanding"])
            await new Floor(1.5, 1.1).RowAsync($"Loans by {order}: {large.Loans} loans beside {small.Loans}", "ms",
                () => rows.ReadsAsync(sides, office => office.Admin.GetAsync($"/office/loans?sort={order}")),
                bench.Stop);
    }

    public static async Task BesideReleasedAsync(Bench bench)
    {
        await using var applicants = await Applicants.StartAsync();
        var rows = new RequestRows(bench, applicants) { WarmingBlocks = 5 };
        var (floor, then, released) = (new Floor(1.1, 0.8), bench.Released, await bench.OfReleasedAsync());
        Side<GrowrLender>[] sides =
        [
            await rows.StartAsync("ours", await bench.CopyOfStartedAsync(bench.Small), bench.Ours, Costs.NoPatrol),
            await rows.StartAsync(then, await released.CopyOfStartedAsync(bench.Small), released.Ours, Costs.NoPatrol),
        ];
        await floor.RowAsync($"an application beside {then}", "ms", () => rows.ApplicationsAsync(sides), bench.Stop);
        await floor.RowAsync($"a repayment beside {then}", "ms", () => rows.RepaymentsAsync(sides), bench.Stop);
        var (ours, theirs) = (sides[0].Lender.Node, sides[1].Lender.Node);
        Site.Note($"at most {ours.PeakMegabytes:0} MB, beside {theirs.PeakMegabytes:0}");
        floor.Print($"memory after this work beside {then}", ours.ResidentMegabytes, theirs.ResidentMegabytes, "MB");
    }

    /// <summary>Today, and a project's page as the public and the office see it.</summary>
    public static async Task PagesBesideReleasedAsync(Bench bench)
    {
        await using var applicants = await Applicants.StartAsync();
        var rows = new RequestRows(bench, applicants) { WarmingBlocks = 5 };
        var released = await bench.OfReleasedAsync();
        Side<GrowrLender>[] sides = [await StartAsync("ours", bench), await StartAsync(bench.Released, released)];
        await RowAsync("Today", _ => "/office");
        await RowAsync("a public project", lender => $"/impact/projects/{lender.Project(0)}");
        await RowAsync("an office's project", lender => $"/office/projects/{lender.Project(0)}");

        async Task<Side<GrowrLender>> StartAsync(string name, Bench side) =>
            await rows.StartAsync(name, await side.CopyOfStartedAsync(bench.Medium), side.Ours, Costs.NoPatrol);

        Task RowAsync(string what, Func<FilledLender, string> place) => new Floor(1.2, 1.0).RowAsync(
            $"{what}, {bench.Medium.Loans} loans, beside {bench.Released}", "ms",
            () => rows.ReadsAsync(sides, office => office.Admin.GetAsync(place(office.Lender))), bench.Stop);
    }

    /// <summary>The node's own processor time, without that of the database server.</summary>
    public static async Task OnPostgresAsync(Bench bench)
    {
        await using var applicants = await Applicants.StartAsync();
        var rows = new RequestRows(bench, applicants) { WarmingBlocks = 5 };
        Side<GrowrLender>[] sides =
            [await StartAsync("ours", bench), await StartAsync(bench.Released, await bench.OfReleasedAsync())];
        await new Floor(1.05, 1.0).RowAsync($"an application on PostgreSQL beside {bench.Released}", "ms",
            () => rows.ApplicationsAsync(sides), bench.Stop);

        async Task<Side<GrowrLender>> StartAsync(string name, Bench side)
        {
            var data = await side.CopyOnPostgresAsync(side.Small, isCluster: false);
            string[] options = ["--database", data.Database, .. Costs.NoPatrol];
            return await rows.StartAsync(name, data.Folder, side.Ours, options);
        }
    }

    public static async Task WithTermsAsync(Bench bench)
    {
        await using var applicants = await Applicants.StartAsync();
        var rows = new RequestRows(bench, applicants);
        Side<GrowrLender>[] sides =
        [
            await rows.StartAsync("terms", await bench.CopyOfStartedAsync(bench.Small), bench.Ours, Costs.NoPatrol),
            await rows.StartAsync("none", await bench.CopyOfStartedAsync(bench.Small), bench.Ours, Costs.NoPatrol),
        ];
        foreach (var lender in sides[0].Both)
            await lender.Office.PromiseDaysAsync();
        await new Floor(1.1, 1.0).RowAsync(
            "an application with senior terms beside none", "ms", () => rows.ApplicationsAsync(sides), bench.Stop);
    }

    public static async Task BesideMoleculerAsync(Bench bench)
    {
        await using var applicants = await Applicants.StartAsync();
        var (rows, compiled) = (new RequestRows(bench, applicants), Path.Combine(bench.Site.NewFolder(), "compiled"));
        using var services = OtherEnd.Moleculer(bench.Medium.Loans, compiled);
        services.Tell(applicants.StatusListsLine);
        var main = new MoleculerLender(services, services.Answer().GetProperty("port").GetInt32(), compiled, "main");
        var theirs = new Side<ILender>("MoleculerJS", main, main with { ProjectKey = "neighbour" });
        var aim = new Floor(Worst: null, Aim: 1.0) { IsMoreBetter = true };
        await aim.RowAsync("apply-http beside MoleculerJS", "/s", async () => await rows.RatesAsync(
            await rows.StartAsync("SQLite", await bench.CopyOfStartedAsync(bench.Medium), bench.Ours), theirs),
            bench.Stop);
        await aim.RowAsync("apply-http on PostgreSQL beside MoleculerJS", "/s", async () =>
        {
            var data = await bench.CopyOnPostgresAsync(bench.Medium, isCluster: false);
            var ours = await rows.StartAsync("PostgreSQL", data.Folder, bench.Ours, "--database", data.Database);
            return await rows.RatesAsync(ours, theirs);
        }, bench.Stop);
    }

    private async Task<Side<GrowrLender>> StartAsync(string name, string folder, string program, params string[] more)
    {
        bench.Site.CountsMethods = true;
        var node = await bench.Site.StartAsync(folder, ["--ask-loopback", .. more], program);
        var lenders = await Task.WhenAll(Fill.LendersIn(folder).Select(async lender =>
            new GrowrLender(node, await Office.OpenAsync([node], lender, bench.Stop), bench.Stop)
            {
                IsReleased = program != bench.Ours,
            }));
        return new(name, lenders[0], lenders[1]);
    }

    private async Task<double[]> RatesAsync(Side<GrowrLender> ours, Side<ILender> theirs)
    {
        var (count, costs) = (bench.Pick(400, 8), new List<(ILender Of, double Milliseconds)>());
        Side<ILender>[] sides = [new(ours.Name, ours.Lender, ours.Neighbour), theirs];
        var rates = await CompareAsync(sides, 2 * count, blocksMax: 20, async lender =>
        {
            var (cost, rate) = await ApplyAsync(lender, count, lender.BookedAsync);
            costs.Add((lender, cost));
            return rate;
        });
        ours.Lender.Node.Kill();
        var byLender = costs.ToLookup(one => one.Of, one => one.Milliseconds);
        Site.Note($"processor: {Costs.Median([.. byLender[ours.Lender]]):0.00} ms an application without a database "
            + $"server, beside {Costs.Median([.. byLender[theirs.Lender]]):0.00}");
        return rates;
    }

    private Task<double[]> ApplicationsAsync(Side<GrowrLender>[] sides)
    {
        // Small blocks, because each adds to the loans.
        var (warming, measured) = (bench.Pick(400, 8), bench.Pick(120, 8));
        return CompareAsync(sides, 2 * warming, blocksMax: 20, async lender => (await ApplyAsync(
            lender, lender.Office.Lender.IsNeighbour ? warming : measured, () => Task.CompletedTask)).Milliseconds);
    }

    /// <summary>Both requests count. Signing in does not, nor what wallets do between the requests.</summary>
    private async Task<(double Milliseconds, double PerSecond)> ApplyAsync(ILender lender, int count, Func<Task> end)
    {
        var (people, asked, time) = (new Applicant[count], new JsonElement[count], TimeSpan.Zero);
        await Costs.TogetherAsync(count, async one => people[one] = await lender.SignInAsync());
        await Costs.QuietAsync(() => lender.Processor, bench.Stop);
        var cost = await CostAsync(lender, count, async () =>
        {
            time = await Costs.TogetherAsync(count, async one => asked[one] = await people[one].AskAsync());
            var (shown, began) = (Array.ConvertAll(asked, applicants.Answer), Stopwatch.StartNew());
            await Costs.TogetherAsync(count, one => people[one].ApplyAsync(asked[one], shown[one]));
            await end();
            time += began.Elapsed;
        });
        return (cost, count / time.TotalSeconds);
    }

    private async Task<double[]> RepaymentsAsync(Side<GrowrLender>[] sides)
    {
        var count = bench.Pick(250, 8);
        await Task.WhenAll(sides.SelectMany(side => side.Both).Select(lender => lender.SignAgentsInAsync()));
        return await CompareAsync(sides, 2 * count, blocksMax: 20, lender =>
            CostAsync(lender, count, () => Costs.TogetherAsync(count, _ => lender.RepayAsync())));
    }

    private async Task<double[]> ArrivalsAsync(Side<GrowrLender>[] sides)
    {
        var (count, providers) = (bench.Pick(100, 4), new List<MomoSim>());
        try
        {
            foreach (var lender in sides.SelectMany(side => side.Both))
            {
                providers.Add(await MomoSim.StartAsync());
                await lender.ConnectAsync(providers[^1]);
            }
            return await CompareAsync(sides, 2 * count, blocksMax: 10, lender => CostAsync(lender, count, async () =>
            {
                await Costs.TogetherAsync(count, _ => lender.ArriveAsync());
                await lender.ArrivedAsync();
            }));
        }
        finally
        {
            foreach (var provider in providers) await provider.DisposeAsync();
        }
    }

    private Task<double[]> ReadsAsync(Side<GrowrLender>[] sides, Func<Office, Task> read)
    {
        var count = bench.Pick(100, 5);
        return CompareAsync(sides, count, blocksMax: 8, lender => CostAsync(lender, count, async () =>
        {
            for (var i = 0; i < count; i++) await read(lender.Office);
        }));
    }

    private async Task<double> CostAsync(ILender lender, int count, Func<Task> work) =>
        await Costs.OfAsync(() => lender.Processor, work, bench.Stop) / count;

    /// <summary>Warms all sides at once, then takes the median of five blocks in turns.</summary>
    private async Task<double[]> CompareAsync<T>(
        Side<T>[] sides, int requests, int blocksMax, Func<T, Task<double>> block) where T : ILender
    {
        await Task.WhenAll(sides.Select(side => Costs.WarmAsync(
            side.Name, () => side.Lender.CompiledMethods, requests, bench.Pick(WarmingBlocks ?? blocksMax, 1),
            () => block(side.Neighbour), blocksMin: WarmingBlocks ?? 1)));
        return await Costs.InTurnsAsync(sides, bench.Pick(5, 1), side => block(side.Lender));
    }

    private sealed record Side<T>(string Name, T Lender, T Neighbour)
    {
        public T[] Both => [Lender, Neighbour];
    }
}
