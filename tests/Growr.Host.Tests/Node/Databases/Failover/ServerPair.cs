using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Host.Tests.Node.Databases.Failover;

/// <summary>A primary with a real standby, and the data folder of a node that uses them.</summary>
internal sealed class ServerPair : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private int _writes;

    public PostgresServer First { get; } = new();

    public PostgresServer Second { get; private set; } = new();

    public TestLog Log { get; } = new();

    public string Folder => _folder.Path;

    /// <summary>Names both hosts, as the manual says.</summary>
    public string Both => At(First.Port, Second.Port);

    public static async Task<ServerPair> StartAsync(bool isSynchronous = true)
    {
        var pair = new ServerPair();
        try
        {
            await pair.First.NewDatabaseAsync();
            pair.Second = await pair.First.NewStandbyAsync();
            if (isSynchronous) await pair.First.SetAsync("synchronous_standby_names", "*");
            return pair;
        }
        catch
        {
            await pair.DisposeAsync();
            throw;
        }
    }

    public static string NameOf(int port) => $"127.0.0.1:{port}";

    public static string At(params int[] ports) =>
        $"Host={string.Join(',', ports.Select(NameOf))};Username=growr;Database=growr1"
        + (ports.Length > 1 ? ";Target Session Attributes=primary" : "");

    /// <summary>Asks one server, past all that Growr does.</summary>
    public static object? Ask(PostgresServer server, string query)
    {
        using var connection = new NpgsqlConnection($"{At(server.Port)};Pooling=false");
        connection.Open();
        return connection.Scalar(query);
    }

    public Task<GrowrNode> StartNodeAsync(string? database = null) =>
        OwnNode.StartAsync(new NodeSettings { DataFolder = Folder, Database = database ?? Both, Log = Log });

    public Task ToldAsync(string words) =>
        Wait.UntilAsync(() => Log.Faults.Contains(words, StringComparison.Ordinal), Log.ToString);

    public Task PromoteAsync() => Second.RunAsync("SELECT pg_promote()");

    /// <summary>Waits until the standby has all that the primary has written.</summary>
    public async Task CatchUpAsync()
    {
        var end = await First.RunAsync("SELECT pg_current_wal_flush_lsn()::text");
        await Wait.UntilAsync(async () =>
            await Second.RunAsync($"SELECT pg_last_wal_replay_lsn() >= '{end}'") is true);
    }

    /// <summary>Stores one event. Like a client, it repeats the command until that is acknowledged.</summary>
    public Task WriteAsync(GrowrNode node)
    {
        var command = NextCommand();
        return Wait.ForAsync(() => node.Entities.Send(command), reply => reply is not Replies.Refused, Log.ToString);
    }

    public BusinessDayCommands.OpenDays NextCommand() => new(
        BusinessDay.IdOf(new TenantId($"coop-{++_writes}")), new CommandId("open"), ActorId.System, new(2026, 1, 12));

    public async ValueTask DisposeAsync()
    {
        await Second.DisposeAsync();
        await First.DisposeAsync();
        _folder.Dispose();
    }
}
