using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Projects;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;
using Growr.Node.Running;

namespace Growr.Benchmarks.Floors;

/// <summary>The programs and the data that rows are measured with. Nodes run on copies of what is kept.</summary>
/// <param name="Site">Of one group of rows.</param>
/// <param name="Ours">The published program that is measured.</param>
internal sealed record Bench(Site Site, string Ours)
{
    /// <summary>The commit of the last release, 2.0.0.</summary>
    private const string Baseline = "393362da";

    /// <summary>The published program to compare with, in place of the baseline's.</summary>
    public string? Beside { get; init; }

    /// <summary>What the rows call the release that they compare with.</summary>
    public string Released => Path.GetFileName(Path.GetDirectoryName(Beside)) ?? Baseline;

    /// <summary>The size of the large fill, if it is not the usual one.</summary>
    public int? LargeLoans { get; init; }

    /// <summary>How often the group silence kills a member, if it is not the usual number.</summary>
    public int? Kills { get; init; }

    /// <summary>Of the group everything; null for a new one.</summary>
    public int? Seed { get; init; }

    /// <summary>A pattern of the rows that the group everything reads; null for all.</summary>
    public string? Rows { get; init; }

    /// <summary>Whether <see cref="Ours"/> is the earlier release, which cannot read the present books.</summary>
    private bool IsReleased { get; init; }

    public Fill Empty => new(0);

    public Fill Small => new(Pick(2_000, 50));

    public Fill Large => new(LargeLoans ?? Pick(100_000, 500));

    /// <summary>Approval is manual here, as in the MoleculerJS services.</summary>
    public Fill Medium => new(Pick(20_000, 500), ApprovalMode.Manual);

    public Fill TenthOfMedium => Medium with { Loans = Medium.Loans / 10 };

    public CancellationToken Stop => Site.Stop;

    public int Pick(int usual, int small) => Site.IsSmall ? small : usual;

    /// <summary>Publishes a commit once, ahead of time and with its own runtime.</summary>
    public static Task<string> PublishAsync(string commit, CancellationToken stop) =>
        Shell.RunAsync("tests/build-release $(git rev-parse --short=8 $1) published", [commit], stop);

    public async Task<string> ReleasedAsync() => Beside ?? await PublishAsync(Released, Stop);

    /// <summary>The bench of the release to compare with, which makes its own first start on each fill.</summary>
    public async Task<Bench> OfReleasedAsync() => this with { Ours = await ReleasedAsync(), IsReleased = true };

    /// <summary>Starts a node on a fill, and signs in the admin of its lender.</summary>
    public async Task<GrowrLender> StartLenderAsync(string folder, params string[] options)
    {
        var node = await Site.StartAsync(folder, options, Ours);
        return new(node, await Office.OpenAsync([node], Fill.LendersIn(folder)[0], Stop), Stop);
    }

    public async Task<string> CopyOfRawAsync(Fill fill) => await CopyAsync(await RawAsync(fill));

    public async Task<string> CopyOfStartedAsync(Fill fill) => await CopyAsync(await StartedAsync(fill));

    /// <summary>The fill after its first start, with books and checkpoints.</summary>
    public Task<string> StartedAsync(Fill fill) => KeepAsync(fill, "started", async folder =>
    {
        await CopyAsync(await RawAsync(fill), folder);
        var node = await Site.StartAsync(folder, [], Ours);
        await UseOnceAsync(node, $"the first start with {fill.Loans} loans");
        Site.Note(await Shell.RunAsync("cd \"$1\"; du -sh *.db cores custody | xargs", [folder], Stop));
    });

    public async Task<NodeData> CopyOnPostgresAsync(Fill fill, bool isCluster)
    {
        var (kept, server) = (await OnPostgresAsync(fill, isCluster), Site.NewServer());
        var database = await server.NewDatabaseAsync();
        await server.StopAsync();
        await Shell.RunAsync("""rm -r "$2/data"; cp -a "$1/data" "$2" """, [kept, server.SocketFolder], Stop);
        await server.ContinueAsync();
        return new(await CopyAsync($"{kept}/node"), database);
    }

    /// <summary>The started fill as the files of a PostgreSQL, and the folder of its node or first member.</summary>
    public Task<string> OnPostgresAsync(Fill fill, bool isCluster) =>
        KeepAsync(fill, isCluster ? "cluster" : "postgresql", async kept =>
        {
            var (started, server) = (await StartedAsync(fill), Site.NewServer());
            var data = new NodeData(await CopyAsync(started, $"{kept}/node"), await server.NewDatabaseAsync());
            await MakeTablesAsync(data);
            PostgresTables.CopyRows(started, data.Database, IsReleased);
            PostgresTables.Settle(data.Database);
            await Shell.RunAsync($"cd \"$1\"; rm -rf *.db* {(isCluster ? "custody/*/" : "")}", [data.Folder], Stop);
            var node = isCluster
                ? await Site.StartMemberAsync(data, 0, data.Folder, Ours)
                : await Site.StartAsync(data.Folder, ["--database", data.Database], Ours);
            if (isCluster) PostgresTables.CopyPersonKeys($"{started}/{NodeFolder.CustodyName}", data.Database);
            await UseOnceAsync(node, $"the move of {fill.Loans} loans to {(isCluster ? "a cluster" : "PostgreSQL")}");
            PostgresTables.Settle(data.Database);
            await server.StopAsync();
            await Shell.RunAsync("""cp -a "$1/data" "$2" """, [server.SocketFolder, kept], Stop);
            await server.ContinueAsync();
        });

    public async Task<string> CopyAsync(string folder, string? to = null)
    {
        await Shell.RunAsync(Copy, [folder, to ??= Site.NewFolder()], Stop);
        return to;
    }

    private Task<string> RawAsync(Fill fill) => (fill with { IsOfLastRelease = IsReleased }).RawAsync(Site.Kept!, Stop);

    private Task<string> KeepAsync(Fill fill, string state, Func<string, Task> make) =>
        fill.KeepAsync(Site.Kept!, IsReleased ? $"{state}-{Released}" : state, make);

    /// <summary>Some tables are made at their first use, so a node with the same key works a little.</summary>
    private async Task MakeTablesAsync(NodeData data)
    {
        var folder = Site.NewFolder();
        File.Copy(data.KeyFile, (data with { Folder = folder }).KeyFile);
        var node = await Site.StartAsync(folder, ["--database", data.Database], Ours);
        var (_, admins) = await AdminWork.OpenAsync([node], organizations: 1, Stop);
        await AdminWork.WorkAsync(admins, projectsEach: 1);
        await admins[0].AskAsync("""{ loans(search: "Amina") { totalCount } }""");
        await node.StopAsync(Stop);
        node = await Site.RestartAsync(node);
        await Costs.QuietAsync(() => node.Processor, Stop);
        await node.StopAsync(Stop);
        using var checkpoints = new CheckpointTables(new PostgresDatabase($"{data.Database};Pooling=false"));
        new CheckpointStore(checkpoints).Begin(new(admins[0].Tenant, "none", "none"))
            .Store(JournalMark.Start, new Dictionary<string, object>());
    }

    private async Task UseOnceAsync(NodeProcess node, string what)
    {
        foreach (var lender in Fill.LendersIn(node.Folder))
        {
            var office = await Office.OpenAsync([node], lender, Stop, patience: TimeSpan.FromHours(1));
            if (!lender.IsNeighbour) Site.Note($"{what}: complete list after {node.Age.TotalSeconds:0.0} s");
            if (lender.Loans > 0) await office.SearchAsync();
            await office.Admin.RenewAsync();
            await WakeAsync(office);
            office.KeepToken();
        }
        await Costs.QuietAsync(() => node.Processor, Stop, secondsMax: 300);
        Site.Note($"searched and idle after {node.Age.TotalSeconds:0.0} s, with {node.Processor.TotalSeconds:0} s of "
            + $"processor and at most {node.PeakMegabytes:0} MB");
        await node.StopAsync(Stop);
    }

    /// <summary>A long entity without a checkpoint reads all its events, which can outlast a request.</summary>
    private static async Task WakeAsync(Office office, int tries = 10)
    {
        try { await office.TodayAsync(); }
        catch (HttpRequestException late) when (late.StatusCode == HttpStatusCode.ServiceUnavailable && tries > 1)
        {
            Site.Note("Today was refused while long entities read their events");
            await WakeAsync(office, tries - 1);
        }
    }

    // No row changes a person's key, and RocksDB never changes its tables: these are linked where the disk allows it.
    private const string Copy = """
        shopt -s extglob nullglob; mkdir -p "$2"; cd "$1"
        cp -a --parents !(cores|custody) cores/!(*.sst|*.blob) custody/*.json "$2"
        link=; [ "$(stat -c %d .)" != "$(stat -c %d "$2")" ] || link=-l
        for one in cores/*.{sst,blob} custody/*/; do cp -a $link --parents "$one" "$2"; done
        sync -f "$2"
        """;
}
