using System.Diagnostics;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Floors;

/// <summary>What three members cost, and how long their clients wait when one is killed.</summary>
internal static class ClusterRows
{
    /// <summary>Admins of twelve organizations ask the members in turn, so most requests are passed on.</summary>
    public static async Task MembersAsync(Bench bench)
    {
        bench.Site.CountsMethods = true;
        var sides = new[] { await WarmAsync(3), await WarmAsync(1) };
        var costs = await Costs.InTurnsAsync(sides, bench.Pick(5, 1), async side =>
        {
            var (before, commands) = (Used(side.Nodes), await AdminWork.WorkAsync(side.Admins, bench.Pick(15, 1)));
            await QuietAsync(bench, side.Nodes);
            return (Used(side.Nodes) - before).TotalMilliseconds / commands;
        });
        new Floor(Worst: null, Aim: 1.25)
            .Print("a command with three members beside one", costs[0], costs[1], "ms");

        async Task<(NodeProcess[] Nodes, List<Client> Admins)> WarmAsync(int members)
        {
            var nodes = await bench.Site.StartMembersAsync(await bench.Site.NewDataAsync(), members, bench.Ours);
            var (_, admins) = await AdminWork.OpenAsync(nodes, bench.Pick(12, 3), bench.Stop);
            var projects = members * bench.Pick(15, 1);
            await Costs.WarmAsync(
                $"{members} member(s)", () => nodes.Sum(node => node.CompiledMethods), admins.Count * projects * 4,
                bench.Pick(8, 1), async () =>
                {
                    await AdminWork.WorkAsync(admins, projects);
                    await QuietAsync(bench, nodes);
                });
            return (nodes, admins);
        }
    }

    public static async Task TakeOverAsync(Bench bench)
    {
        Cluster[] sides = [await StartLenderAsync(bench, bench.Large), await StartLenderAsync(bench, bench.Empty)];
        var seconds = await KillAsync(bench, sides, bench.Pick(3, 1));
        new Floor(1.5, 1.2).Print(
            $"take-over to a complete list: {bench.Large.Loans} loans beside none", seconds[0], seconds[1], "s");
    }

    /// <summary>Members without the role swarm share the large books out, and those with it keep all.</summary>
    public static async Task SharedTakeOverAsync(Bench bench)
    {
        // A member lets go of the books that it need not keep after twice this time.
        string[] soon = ["--sleep-after", "3"];
        Cluster[] sides =
        [
            await StartLenderAsync(bench, bench.Large, [.. soon, "--roles", "tenants,gateway"]),
            await StartLenderAsync(bench, bench.Large, soon),
        ];
        await Task.Delay(TimeSpan.FromSeconds(20), bench.Stop);
        foreach (var side in sides)
            Site.Note("books on the members' disks: " + await Shell.RunAsync(
                """for one; do du -sh "$one/cores" | cut -f1; done | xargs""",
                [.. side.Nodes.Select(node => node.Folder)], bench.Stop));
        var seconds = await KillAsync(bench, sides, bench.Kills ?? bench.Pick(5, 1));
        new Floor(1.3, 1.1).Print(
            $"take-over of {bench.Large.Loans} loans: shared books beside all", seconds[0], seconds[1], "s");
    }

    /// <summary>From the kill to an admin's next acknowledged command, with a renewal where one is needed.</summary>
    public static async Task SilenceAsync(Bench bench)
    {
        Cluster[] sides = [await OpenAsync(bench.Ours), await OpenAsync(await bench.ReleasedAsync())];
        var kills = bench.Kills ?? bench.Pick(30, 2);
        var seconds = await KillAsync(bench, sides, kills);
        new Floor(1.3, 0.5).Print(
            $"silence after kill -9, {kills} in a row, beside {bench.Released}", seconds[0], seconds[1], "s");

        async Task<Cluster> OpenAsync(string program)
        {
            var data = await bench.Site.NewDataAsync();
            var nodes = await bench.Site.StartMembersAsync(data, 3, program);
            var admin = (await AdminWork.OpenAsync(nodes, organizations: 1, bench.Stop)).Admins[0];
            return new(data, nodes, admin, admin.CreateProjectAsync);
        }
    }

    /// <summary>Three members on one fill.</summary>
    public static async Task<(NodeData Data, NodeProcess[] Nodes)> StartMembersAsync(
        Bench bench, Fill fill, params string[] options)
    {
        var data = await bench.CopyOnPostgresAsync(fill, isCluster: true);
        string[] folders = [data.Folder, await bench.CopyAsync(data.Folder), await bench.CopyAsync(data.Folder)];
        return (data, await Task.WhenAll(folders.Select((folder, number) =>
            bench.Site.StartAsync(folder, [.. Site.MemberOptions(data, number), .. options], bench.Ours))));
    }

    /// <summary>The same, whose request is the complete list of its loans.</summary>
    private static async Task<Cluster> StartLenderAsync(Bench bench, Fill fill, params string[] options)
    {
        var (data, nodes) = await StartMembersAsync(bench, fill, options);
        var office = await Office.OpenAsync(nodes, Fill.LendersIn(data.Folder)[0], bench.Stop);
        return new(data, nodes, office.Admin, () => office.ListedAsync(fill.Loans));
    }

    /// <summary>Kills the home in each cluster in turn, and starts it again before the next round.</summary>
    /// <returns>The median seconds until the request was answered.</returns>
    private static async Task<double[]> KillAsync(Bench bench, Cluster[] sides, int rounds)
    {
        for (var round = 1; round <= rounds; round++)
        {
            await Task.WhenAll(sides.Select(async side =>
            {
                if (round > 1) side.Nodes[side.Home] = await bench.Site.RestartAsync(side.Nodes[side.Home]);
                side.Admin.Nodes = side.Nodes;
                foreach (var _ in side.Nodes) await side.RequestAsync();
                await QuietAsync(bench, side.Nodes);
            }));
            foreach (var side in round % 2 == 0 ? sides : Enumerable.Reverse(sides))
            {
                var home = side.Data.HomeOf(side.Admin.Tenant);
                side.Home = Array.FindIndex(side.Nodes, node => node.Options.Contains(home));
                side.Admin.Nodes = [.. side.Nodes.Except([side.Nodes[side.Home]])];
                var killed = Stopwatch.StartNew();
                side.Nodes[side.Home].Kill();
                await side.RequestAsync();
                side.Seconds.Add(killed.Elapsed.TotalSeconds);
                await QuietAsync(bench, side.Admin.Nodes);
            }
            Site.Note($"kill {round}: " + string.Join(
                " | ", sides.Select(side => $"{side.Seconds[^1]:0.00} s, median {Costs.Median(side.Seconds):0.00}")));
        }
        return Array.ConvertAll(sides, side => Costs.Median(side.Seconds));
    }

    private static Task QuietAsync(Bench bench, IReadOnlyList<NodeProcess> nodes) =>
        Costs.QuietAsync(() => Used(nodes) / nodes.Count, bench.Stop);

    private static TimeSpan Used(IReadOnlyList<NodeProcess> nodes) => new(nodes.Sum(node => node.Processor.Ticks));

    private sealed record Cluster(NodeData Data, NodeProcess[] Nodes, Client Admin, Func<Task> RequestAsync)
    {
        public int Home { get; set; }

        public List<double> Seconds { get; } = [];
    }
}
