using System.Net;
using Growr.Actors.Common;
using Growr.Benchmarks.Fills;
using Growr.Benchmarks.Workloads.Clustering;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Benchmarks.Floors;

/// <summary>The data and the processes of hosts with many small organizations, and with few.</summary>
internal sealed class TenantBench(Bench bench, StandIns standIns) : IAsyncDisposable
{
    private readonly List<NodeProcess> _nodes = [];

    public int Many => bench.Pick(1_000, 30);

    public int Few => bench.Pick(10, 3);

    /// <summary>Longer than an entity stays awake.</summary>
    public TimeSpan IdleTime => TimeSpan.FromSeconds(bench.Pick(180, 2));

    /// <summary>A data folder after its first start. Run nodes on copies of it.</summary>
    public Task<string> StartedAsync(int organizations) => KeepAsync($"tenants-{organizations}", async folder =>
    {
        var place = new NodeSettings { DataFolder = folder };
        await TenantWriter.WriteAsync(place, organizations, standIns, bench.Stop);
        await SettleAsync(await StartAsync(folder));
    });

    public async Task<string> CopyAsync(int organizations)
    {
        var copy = bench.Site.NewFolder();
        await Shell.RunAsync(Copy, [await StartedAsync(organizations), copy], bench.Stop);
        return copy;
    }

    /// <summary>The dump of a database, and the folder of its single node or only member.</summary>
    public Task<string> OnPostgresAsync(int organizations, bool isMember) =>
        KeepAsync($"tenants-{organizations}-{(isMember ? "cluster" : "postgresql")}", async folder =>
        {
            var written = await bench.Site.NewDataAsync();
            await TenantWriter.WriteAsync(PlaceOf(written, isMember), organizations, standIns, bench.Stop);
            await TransferAsync(Save, written, folder);
        });

    /// <summary>A database, and the folder of its single node or only member after its first start.</summary>
    public async Task<NodeData> CopyOnPostgresAsync(int organizations, bool isMember)
    {
        var kept = await OnPostgresAsync(organizations, isMember);
        var data = await bench.Site.NewDataAsync();
        await TransferAsync(Load, data, kept);
        await SettleAsync(await StartOnPostgresAsync(data, isMember));
        Site.Rows(data.Database, "VACUUM ANALYZE", _ => 0);
        return data;
    }

    /// <summary>Returns as soon as the node is ready, before any request to its API.</summary>
    public async Task<NodeProcess> StartAsync(string folder, params string[] options)
    {
        var node = bench.Site.Launch(folder, [.. options, .. standIns.Options], bench.Ours, FreePort.Find());
        _nodes.Add(node);
        await node.HealthyAsync(bench.Stop);
        return node;
    }

    /// <summary>The first member has the folder of the data, and the others begin empty.</summary>
    /// <remarks>Only the first has the role swarm, as in a large cluster.</remarks>
    public Task<NodeProcess> StartMemberAsync(NodeData data, int number) => number == 0
        ? StartAsync(data.Folder, Site.MemberOptions(data, number))
        : StartAsync(bench.Site.NewFolder(), [.. Site.MemberOptions(data, number), "--roles", "tenants,gateway"]);

    public Task<NodeProcess> StartOnPostgresAsync(NodeData data, bool isMember) =>
        isMember ? StartMemberAsync(data, 0) : StartAsync(data.Folder, "--database", data.Database);

    public Task QuietAsync(NodeProcess node) => Costs.QuietAsync(() => node.Processor, bench.Stop, secondsMax: 1_800);

    /// <summary>Kills all nodes that were started here, so that they take nothing from the next row.</summary>
    public void KillAll()
    {
        _nodes.ForEach(node => node.Kill());
        _nodes.Clear();
    }

    public ValueTask DisposeAsync()
    {
        KillAll();
        return standIns.DisposeAsync();
    }

    private async Task SettleAsync(NodeProcess node)
    {
        await QuietAsync(node);
        await node.StopAsync(bench.Stop);
    }

    // Data that names another port would call whoever listens there now.
    private Task<string> KeepAsync(string state, Func<string, Task> make) =>
        new Fill(TenantWriter.LoansEach).KeepAsync(bench.Site.Kept!, $"{state}-{standIns.ProviderUrl.Port}", make);

    private static NodeSettings PlaceOf(NodeData data, bool isMember) => new()
    {
        DataFolder = data.Folder,
        Database = $"{data.Database};Options=-c synchronous_commit=off",
        Member = !isMember ? null : new MemberSettings
        {
            Name = NodeData.Member(0),
            Address = new DnsEndPoint("127.0.0.1", FreePort.Find()),
            KeyFile = data.KeyFile,
        },
    };

    private async Task TransferAsync(string script, NodeData data, string kept)
    {
        var server = new NpgsqlConnectionStringBuilder(data.Database);
        var database = $"postgresql://{server.Username}@{server.Host}:{server.Port}/{server.Database}";
        await Shell.RunAsync(script, [data.Folder, kept, PostgresServer.Programs, database], bench.Stop);
    }

    private const string Copy = """cp -a "$1/." "$2"; sync -f "$2" """;
    private const string Save = """cp -a "$1" "$2/folder"; "$3/pg_dump" -Fc -Z0 -f "$2/database" "$4" """;
    private const string Load = """cp -a "$2/folder/." "$1"; "$3/pg_restore" -1 -d "$4" "$2/database" """;
}
