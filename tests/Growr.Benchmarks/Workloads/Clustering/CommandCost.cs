using System.Diagnostics;
using Growr.Host.Tests.Support;

namespace Growr.Benchmarks.Workloads.Clustering;

/// <summary>How much processor does a command take, in all of the node's processes together?</summary>
internal static class CommandCost
{
    public static async Task<Measurement[]> OfThreeMembersAsync(Site site)
    {
        var (one, three) = (await OfMembersAsync(site, 1), await OfMembersAsync(site, 3));
        return [new("three-members-cpu", (three / one - 1) * 100, "% more")];
    }

    /// <summary>A node with its embedded files, beside the last release.</summary>
    public static async Task<Measurement[]> BesideReleasedAsync(Site site)
    {
        var then = await OfSingleAsync(site, ReleasedProgram.Commit, await ReleasedProgram.FindAsync());
        var now = await OfSingleAsync(site, "now", program: null);
        return [.. now.Zip(then, (ours, its) => new Measurement(ours.Name, ours.Value / its.Value, "times"))];
    }

    private static async Task<double> OfMembersAsync(Site site, int count)
    {
        var data = await site.NewDataAsync();
        var nodes = await site.StartMembersAsync(data, count);
        var admins = await WarmAsync(site, nodes);
        (double Milliseconds, int Commands) cost = default;
        var statements = await site.StatementsAsync(
            async () => cost = await MeasureAsync(site, $"{count} member(s)", nodes, admins));
        var homes = admins.CountBy(admin => data.HomeOf(admin.Tenant)).Select(home => home.Value);
        Site.Note($"{(double)statements.Sum(one => one.Calls) / cost.Commands:0.0} statements a command, "
            + $"organizations by home: {string.Join(" + ", homes)}");
        Array.ForEach(nodes, node => node.Kill());
        return cost.Milliseconds;
    }

    private static async Task<Measurement[]> OfSingleAsync(Site site, string name, string? program)
    {
        var (folder, starts) = (site.NewFolder(), new List<(double Seconds, double Megabytes)>());
        // The first start makes the tables, and is not counted.
        var node = await site.StartAsync(folder, [], program);
        for (var i = 0; i < (site.IsSmall ? 1 : 3); i++)
        {
            node.Kill();
            node = await site.StartAsync(folder, [], program);
            starts.Add((node.Started.TotalSeconds, node.ResidentMegabytes));
        }
        var (seconds, megabytes) = starts.Order().ElementAt(starts.Count / 2);
        var cost = await MeasureAsync(site, name, [node], await WarmAsync(site, [node]));
        var worked = node.ResidentMegabytes;
        node.Kill();
        Site.Note($"{name}: start {seconds:0.00} s, then {megabytes:0} MB, after the work {worked:0} MB");
        return
        [
            new("released-start", seconds, "s"),
            new("released-memory", megabytes, "MB"),
            new("released-memory-worked", worked, "MB"),
            new("released-cpu", cost.Milliseconds, "ms"),
        ];
    }

    private static async Task<List<Client>> WarmAsync(Site site, NodeProcess[] nodes)
    {
        var (_, admins) = await AdminWork.OpenAsync(nodes, site.IsSmall ? 3 : 12, site.Stop);
        await AdminWork.WorkAsync(admins, site.IsSmall ? 1 : 80);
        // Hot methods are compiled again in the background, which falls behind while all cores are busy.
        for (var (used, looks) = (0.0, 0); !site.IsSmall && Used(nodes) - used > QuietMilliseconds && looks < 20;
            looks++)
        {
            used = Used(nodes);
            await Task.Delay(TimeSpan.FromSeconds(1), site.Stop);
        }
        return admins;
    }

    private static async Task<(double Milliseconds, int Commands)> MeasureAsync(
        Site site, string name, NodeProcess[] nodes, List<Client> admins)
    {
        var (began, commands, rounds) = (Stopwatch.GetTimestamp(), 0, new List<double>());
        for (var round = 0; round < 3; round++)
        {
            var before = Used(nodes);
            var sent = await AdminWork.WorkAsync(admins, site.IsSmall ? 1 : 20);
            rounds.Add((Used(nodes) - before) / sent);
            commands += sent;
        }
        var median = rounds.Order().ElementAt(1);
        Site.Note($"{name}: {median:0.00} ms a command "
            + $"(rounds: {string.Join(", ", rounds.Select(one => $"{one:0.00}"))}), "
            + $"{commands / Stopwatch.GetElapsedTime(began).TotalSeconds:0} commands a second");
        return (median, commands);
    }

    private static double Used(NodeProcess[] nodes) => nodes.Sum(node => node.Processor.TotalMilliseconds);

    private const int QuietMilliseconds = 300;
}
