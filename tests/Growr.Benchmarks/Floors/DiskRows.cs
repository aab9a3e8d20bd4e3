using System.Text.Json;
using Growr.Actors.Projects;
using Growr.Benchmarks.Fills;

namespace Growr.Benchmarks.Floors;

/// <summary>
/// One busy project on a disk with slow syncs. All times are elapsed ones. The warm-up is in the same organization,
/// because a busy neighbour would halve its share of the node.
/// </summary>
internal static class DiskRows
{
    private const int Clients = 64;

    /// <summary>The sync is so long that a time, divided by it, counts the waits for the disk.</summary>
    public static async Task WaitsAsync(Bench bench)
    {
        // A fill has as many applicants as loans, and each applies once.
        var folder = await bench.CopyOfStartedAsync(new Fill(bench.Pick(400, 50), ApprovalMode.Manual));
        await using var applicants = await Applicants.StartAsync();
        using var disk = await SlowDisk.InstallAsync(bench.Stop);
        var (sync, crowd) = (TimeSpan.FromMilliseconds(200), bench.Pick(48, 40));
        var lender = await bench.StartLenderAsync(folder, "--ask-loopback");
        await lender.SignAgentsInAsync();
        await Costs.TogetherAsync(bench.Pick(200, 4), async _ =>
        {
            await ApplyAsync(await lender.SignInAsync());
            await lender.RepayAsync();
            await lender.EnterRepaymentAsync();
        });

        await RowAsync($"{crowd} repayments at once", new(28, 19), () =>
            TimeAsync(() => Costs.TogetherAsync(crowd, _ => lender.EnterRepaymentAsync(), crowd)));
        await RowAsync($"{crowd} applications at once", new(28, 24), async () =>
        {
            var (people, asked) = (new Applicant[crowd], new JsonElement[crowd]);
            await Costs.TogetherAsync(crowd, async one =>
                asked[one] = await (people[one] = await lender.SignInAsync()).AskAsync());
            var shown = Array.ConvertAll(asked, applicants.Answer);
            return await TimeAsync(() =>
                Costs.TogetherAsync(crowd, one => people[one].ApplyAsync(asked[one], shown[one]), crowd));
        });
        await RowAsync("one application", new(10, 10) { IsWhole = true }, async () =>
        {
            var person = await lender.SignInAsync();
            return await TimeAsync(() => ApplyAsync(person));
        });
        await RowAsync("one cash repayment", new(9, 9) { IsWhole = true }, () => TimeAsync(lender.RepayAsync));

        Task RowAsync(string what, Floor floor, Func<Task<double>> round) => floor.RowAsync(
            $"waits for the disk: {what}", "ms",
            async () => [.. await Costs.InTurnsAsync([round], bench.Pick(3, 1), one => one()), sync.TotalMilliseconds],
            bench.Stop);

        async Task<double> TimeAsync(Func<Task> work)
        {
            await Costs.QuietAsync(() => lender.Processor, bench.Stop);
            return (await disk.TimeAsync(sync, work)).TotalMilliseconds;
        }

        async Task ApplyAsync(Applicant person)
        {
            var asked = await person.AskAsync();
            await person.ApplyAsync(asked, applicants.Answer(asked));
        }
    }

    /// <summary>With PostgreSQL, the syncs of the server and those of the node's books are slow.</summary>
    public static async Task RatesAsync(Bench bench)
    {
        Bench[] programs = [bench, await bench.OfReleasedAsync()];
        using var disk = await SlowDisk.InstallAsync(bench.Stop);
        await RowAsync("SQLite", async side => await side.StartLenderAsync(await side.CopyOfStartedAsync(side.Small)));
        await RowAsync("PostgreSQL", async side =>
        {
            var data = await side.CopyOnPostgresAsync(side.Small, isCluster: false);
            return await side.StartLenderAsync(data.Folder, "--database", data.Database);
        });

        Task RowAsync(string store, Func<Bench, Task<GrowrLender>> start) => new Floor(3, 4).RowAsync(
            $"repayments, slow {store}, beside {bench.Released}", "/s", async () =>
            {
                GrowrLender[] sides = [await start(programs[0]), await start(programs[1])];
                await Task.WhenAll(sides.Select(lender => RepayAsync(lender, bench.Pick(1_500, 8))));
                var count = bench.Pick(5, 1) * Clients;
                var rates = await Costs.InTurnsAsync(sides, bench.Pick(3, 1), async lender =>
                {
                    await Costs.QuietAsync(() => sides[0].Processor + sides[1].Processor, bench.Stop);
                    var time = await disk.TimeAsync(TimeSpan.FromMilliseconds(20), () => RepayAsync(lender, count));
                    return count / time.TotalSeconds;
                });
                foreach (var lender in sides) lender.Node.Kill();
                return rates;
            }, bench.Stop);

        static Task RepayAsync(GrowrLender lender, int count) =>
            Costs.TogetherAsync(count, _ => lender.EnterRepaymentAsync(), Clients);
    }
}
