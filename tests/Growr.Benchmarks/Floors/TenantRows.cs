using System.Globalization;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Floors;

/// <summary>What many small organizations cost a host, beside few.</summary>
internal sealed class TenantRows(Bench bench, TenantBench tenants)
{
    private int[] Sizes => [tenants.Many, tenants.Few];

    private string Beside => $"{tenants.Many} beside {tenants.Few}";

    /// <summary>Only writes the data of the groups tenants and tenants-cluster, which takes longest.</summary>
    public static async Task PrepareAsync(Bench bench)
    {
        await using var tenants = new TenantBench(bench, await StandIns.StartAsync(bench.Site.Kept!));
        int[] sizes = [tenants.Few, tenants.Many];
        foreach (var size in sizes) await tenants.StartedAsync(size);
        foreach (var size in sizes) await tenants.OnPostgresAsync(size, isMember: true);
    }

    public static async Task OfOneProcessAsync(Bench bench)
    {
        await using var tenants = new TenantBench(bench, await StandIns.StartAsync(bench.Site.Kept!));
        var rows = new TenantRows(bench, tenants);
        foreach (var size in rows.Sizes) await tenants.StartedAsync(size);
        await rows.TryAsync("the start and the whole midnight", rows.StartAndMidnightAsync);
        await rows.TryAsync("memory and the front page", rows.MemoryAndFrontPageAsync);
        await rows.TryAsync("the first posting", rows.FirstPostingAsync);
    }

    public static async Task OfClusterAsync(Bench bench)
    {
        await using var tenants = new TenantBench(bench, await StandIns.StartAsync(bench.Site.Kept!));
        var rows = new TenantRows(bench, tenants);
        await rows.TryAsync("further members", rows.MembersAsync);
    }

    public static async Task OfIdleNodesAsync(Bench bench)
    {
        await using var tenants = new TenantBench(bench, await StandIns.StartAsync(bench.Site.Kept!));
        var rows = new TenantRows(bench, tenants);
        await rows.TryAsync("an idle member", () => TenantIdleRows.BesideLimitsAsync(bench, tenants, isMember: true));
        await rows.TryAsync("an idle single node",
            () => TenantIdleRows.BesideLimitsAsync(bench, tenants, isMember: false));
    }

    private async Task TryAsync(string name, Func<Task> measure)
    {
        await FloorTable.TryAsync(name, measure, bench.Stop);
        tenants.KillAll();
    }

    private async Task StartAndMidnightAsync()
    {
        string[] folders = [await tenants.CopyAsync(tenants.Many), await tenants.CopyAsync(tenants.Few)];
        var untilIdle = folders.ToDictionary(folder => folder, _ => new List<double>());
        var untilReady = await Costs.InTurnsAsync(folders, bench.Pick(5, 1), async folder =>
        {
            var node = await tenants.StartAsync(folder);
            var seconds = node.Processor.TotalSeconds;
            await tenants.QuietAsync(node);
            untilIdle[folder].Add(node.Processor.TotalSeconds);
            await node.StopAsync(bench.Stop);
            return seconds;
        });
        new Floor(Worst: null, Aim: 1.25).Print($"start until ready: {Beside}", untilReady[0], untilReady[1], "s");
        var usual = Array.ConvertAll(folders, folder => Costs.Median(untilIdle[folder]));
        Floor.PrintWithoutAim($"start until idle: {Beside}", usual[0], usual[1], "s");
        // Days begin to close before the node is ready, so midnight is what it adds to a usual start.
        var many = await StartAfterMidnightAsync(folders[0], tenants.Many) - usual[0];
        var few = await StartAfterMidnightAsync(folders[1], tenants.Few) - usual[1];
        Floor.PrintWithoutAim($"the whole midnight: {Beside}", many, few, "s");
    }

    /// <returns>Seconds of processor until all days are closed and the node is idle.</returns>
    private async Task<double> StartAfterMidnightAsync(string folder, int organizations)
    {
        Fill.PassDay(folder);
        var node = await tenants.StartAsync(folder);
        for (var closed = 0; closed < organizations; closed++)
            await node.ClosedDays.ReadAsync(bench.Stop).AsTask().WaitAsync(TimeSpan.FromMinutes(5));
        Site.Note($"{organizations} days were closed {node.Age.TotalSeconds:0.0} s after the start, elapsed");
        await tenants.QuietAsync(node);
        var seconds = node.Processor.TotalSeconds;
        node.Kill();
        return seconds;
    }

    private async Task MemoryAndFrontPageAsync()
    {
        bench.Site.CountsMethods = true;
        NodeProcess[] nodes = [await StartIdleAsync(tenants.Many), await StartIdleAsync(tenants.Few)];
        await Task.Delay(tenants.IdleTime, bench.Stop);
        PrintEach("memory, ratio in kB for each idle one", aim: 100,
            nodes[0].AnonymousMegabytes, nodes[1].AnonymousMegabytes, "MB", scale: 1_000);

        var requests = bench.Pick(200, 20);
        foreach (var (node, size) in nodes.Zip(Sizes))
            await Costs.WarmAsync($"{size} organizations", () => node.CompiledMethods, requests, bench.Pick(20, 1),
                () => ReadAsync(node));
        var costs = await Costs.InTurnsAsync(nodes, bench.Pick(5, 1), ReadAsync);
        new Floor(Worst: null, Aim: 2).Print($"the public front page: {Beside}", costs[0], costs[1], "ms");
        foreach (var (node, size) in nodes.Zip(Sizes))
        {
            var market = await new Client([node], bench.Stop).AskAsync("{ marketSummary { forBorrowers } }");
            if (market.GetProperty("forBorrowers").GetInt32() != size)
                throw new InvalidOperationException($"The market of {size} organizations is {market}.");
        }

        async Task<double> ReadAsync(NodeProcess node)
        {
            var guest = new Client([node], bench.Stop);
            var milliseconds = await Costs.OfAsync(
                () => node.Processor, () => Costs.TogetherAsync(requests, _ => guest.GetAsync("/"), clients: 1),
                bench.Stop);
            return milliseconds / requests;
        }
    }

    private async Task<NodeProcess> StartIdleAsync(int organizations)
    {
        var node = await tenants.StartAsync(await tenants.CopyAsync(organizations));
        await tenants.QuietAsync(node);
        Site.Note($"{organizations} organizations: {node.AnonymousMegabytes:0} MB right after the start");
        return node;
    }

    /// <summary>From ready until the last of three admins has renewed the session and entered capital.</summary>
    private async Task FirstPostingAsync()
    {
        bench.Site.CountsMethods = false;
        var seconds = await Costs.InTurnsAsync(Sizes, bench.Pick(3, 1), async size =>
        {
            var folder = await tenants.CopyAsync(size);
            Fill.PassDay(folder);
            // A node refuses this date until it has closed the day before.
            var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().ToOffset(-Fill.ZoneOffset).Date);
            var admins = TenantWriter.AdminsIn(folder);
            FilledAdmin[] asking = [admins[0], admins[admins.Length / 2], admins[^1]];
            var node = await tenants.StartAsync(folder);
            var ready = node.Age;
            await Task.WhenAll(asking.Distinct().Select(async filled =>
            {
                var admin = new Client([node], bench.Stop, filled.Token) { Patience = TimeSpan.FromMinutes(30) };
                await admin.RenewAsync();
                await admin.FundAsync(filled.Project, today);
            }));
            var waited = node.Age - ready;
            Site.Note($"{size} organizations: ready after {ready.TotalSeconds:0.0} s, elapsed");
            node.Kill();
            Directory.Delete(folder, recursive: true);
            return waited.TotalSeconds;
        });
        new Floor(Worst: null, Aim: 2)
            .Print($"first posting after midnight, elapsed: {Beside}", seconds[0], seconds[1], "s");
    }

    private async Task MembersAsync()
    {
        var few = await tenants.CopyOnPostgresAsync(tenants.Few, isMember: true);
        await tenants.QuietAsync(await tenants.StartMemberAsync(few, 0));
        var (_, statementsOfFew) = await JoinAsync(few, $"beside_{tenants.Few}");
        tenants.KillAll();

        var many = await tenants.CopyOnPostgresAsync(tenants.Many, isMember: true);
        var first = await tenants.StartMemberAsync(many, 0);
        await tenants.QuietAsync(first);
        await Task.Delay(tenants.IdleTime, bench.Stop);
        var memoryAlone = first.AnonymousMegabytes;
        var diskAlone = await DiskMegabytesAsync(first);
        var (second, statementsOfMany) = await JoinAsync(many, $"beside_{tenants.Many}");
        PrintEach("statements to join, ratio for each one", aim: 2, statementsOfMany, statementsOfFew, "", scale: 1);

        NodeProcess[] members = [first, second, await tenants.StartMemberAsync(many, 2)];
        await SpreadAsync(many);
        foreach (var member in members) await tenants.QuietAsync(member);
        await Task.Delay(tenants.IdleTime, bench.Stop);
        foreach (var (number, member) in members.Index())
        {
            var which = $"{NodeData.Member(number)} of three beside one alone: {tenants.Many}";
            Floor.PrintWithoutAim($"memory of {which}", member.AnonymousMegabytes, memoryAlone, "MB");
            Floor.PrintWithoutAim($"disk of {which}", await DiskMegabytesAsync(member), diskAlone, "MB");
        }
    }

    /// <summary>The second member has a role of its own, so that the statements of the first are not counted.</summary>
    private async Task<(NodeProcess Member, long Statements)> JoinAsync(NodeData data, string role)
    {
        var member = await tenants.StartMemberAsync(data.WithNewRole(role), 1);
        var statements = bench.Site.StatementsOf(role);
        Site.Note($"a new member was ready after {member.Age.TotalSeconds:0.0} s, elapsed; its commonest statements:");
        foreach (var (calls, text) in statements.Take(6))
            Site.Note($"{calls,8} {text}");
        return (member, statements.Sum(statement => statement.Calls));
    }

    /// <summary>A few slots move every ten seconds, until the members have equal shares.</summary>
    private async Task SpreadAsync(NodeData data)
    {
        var shares = data.SlotsByMember();
        for (var before = ""; shares != before; shares = data.SlotsByMember())
        {
            before = shares;
            await Task.Delay(TimeSpan.FromSeconds(30), bench.Stop);
        }
        Site.Note($"slots: {shares}");
    }

    private async Task<double> DiskMegabytesAsync(NodeProcess node) => double.Parse(
        await Shell.RunAsync("""du -sB1 "$1" | cut -f1""", [node.Folder], bench.Stop),
        CultureInfo.InvariantCulture) / 1e6;

    /// <summary>In place of the ratio, the row has what each further organization adds.</summary>
    private void PrintEach(string row, double aim, double many, double few, string unit, int scale) =>
        new Floor(Worst: null, Aim: aim)
            .Print($"{row}: {Beside}", many, few, unit, scale * (many - few) / (tenants.Many - tenants.Few));
}
