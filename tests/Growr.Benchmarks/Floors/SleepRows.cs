using System.Globalization;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;
using Growr.Node.Running;

namespace Growr.Benchmarks.Floors;

/// <summary>Whether organizations leave something in memory each time that they fall asleep.</summary>
/// <remarks>They work in turn at an even pace, so the same number is awake at each measurement.</remarks>
internal static class SleepRows
{
    /// <summary>Their data grows, and fills the cache of new blocks.</summary>
    public static Task PostingAsync(Bench bench) => HeapAsync(bench, (admin, project) => admin.FundAsync(
        project, DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().ToOffset(Fill.ZoneOffset).Date), "1000"));

    public static Task ReadingAsync(Bench bench) => HeapAsync(bench, (admin, project) => admin.AskAsync(
        "query($key: ID!) { funding(projectKey: $key) { available { amount } } }", new { key = project }));

    private static async Task HeapAsync(Bench bench, Func<Client, string, Task> work)
    {
        var standIns = await StandIns.StartAsync(bench.Site.Kept!);
        await using var tenants = new TenantBench(bench, standIns);
        var folder = bench.Site.NewFolder();
        await TenantWriter.WriteAsync(
            new NodeSettings { DataFolder = folder }, bench.Pick(240, 6), standIns, bench.Stop, signedInEvery: 1);
        var metrics = $"127.0.0.1:{FreePort.Find()}";
        var node = await tenants.StartAsync(folder, "--sleep-after", $"{bench.Pick(10, 1)}", "--metrics", metrics);
        var offices = Array.ConvertAll(
            TenantWriter.AdminsIn(folder), admin => (new Client([node], bench.Stop, admin.Token), admin.Project));
        using var pace = new PeriodicTimer(TimeSpan.FromSeconds(bench.Pick(180, 6)) / offices.Length);

        var heaps = new List<double>();
        for (var quarter = 1; quarter <= bench.Pick(8, 2); quarter++)
        {
            for (var round = 0; round < bench.Pick(5, 1); round++)
                foreach (var (admin, project) in offices)
                {
                    await pace.WaitForNextTickAsync(bench.Stop);
                    await admin.RenewAsync();
                    await admin.GetAsync("/office");
                    await work(admin, project);
                }
            heaps.Add(await LiveMegabytesAsync(node, bench.Stop));
            Site.Note($"after {node.Age.TotalMinutes:0} minutes: {heaps[^1]:0.0} MB live, "
                + $"{node.AnonymousMegabytes:0} MB anonymous, {await SleepsAsync(metrics, bench.Stop)} sleeps");
        }
        new Floor(Worst: 1.1, Aim: 1).Print("live heap: the last quarter beside the first", heaps[^1], heaps[0], "MB");
    }

    // The tool makes a full collection, and adds up the objects that are left.
    private static async Task<double> LiveMegabytesAsync(NodeProcess node, CancellationToken stop) => double.Parse(
        await Shell.RunAsync(
            """dotnet-gcdump report -p "$1" | awk '/GC Heap bytes/ { gsub(/[,.]/, "", $1); print $1 }'""",
            [$"{node.Id}"], stop),
        CultureInfo.InvariantCulture) / 1e6;

    private static async Task<long> SleepsAsync(string metrics, CancellationToken stop)
    {
        using var http = new HttpClient();
        return (await http.GetStringAsync($"http://{metrics}/metrics", stop)).Split('\n')
            .Where(line => line.StartsWith("growr_books_sleeps_total", StringComparison.Ordinal))
            .Sum(line => long.Parse(line[(line.LastIndexOf('}') + 1)..].Split(' ')[1], CultureInfo.InvariantCulture));
    }
}
