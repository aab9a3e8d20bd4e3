using System.Data;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Host.Tests.Support;
using Npgsql;

namespace Growr.Benchmarks.Workloads.Clustering;

/// <summary>The folders, processes and PostgreSQL of one measurement. All of them end with it.</summary>
internal sealed class Site : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("growr-cluster-");
    private readonly PostgresServer _server = new() { IsDurable = true };
    private readonly List<PostgresServer> _servers = [];
    private readonly List<NodeProcess> _processes = [];
    private string? _statistics;

    /// <summary>For trying the measurement itself: its figures mean nothing.</summary>
    public required bool IsSmall { get; init; }

    /// <summary>Where filled data is kept between runs; null for a measurement without any.</summary>
    public string? Kept { get; init; }

    public required CancellationToken Stop { get; init; }

    /// <summary>Whether nodes that start from now on list the methods that they compile. It slows a start.</summary>
    public bool CountsMethods { get; set; }

    /// <summary>Further variables of the nodes that start from now on.</summary>
    public Dictionary<string, string> Variables { get; } = [];

    /// <summary>Prints a figure from which a row is computed.</summary>
    public static void Note(string text) => Console.WriteLine($"  {text}");

    public static List<T> Rows<T>(string database, string query, Func<IDataRecord, T> read)
    {
        using var connection = new NpgsqlConnection($"{database};Pooling=false");
        connection.Open();
        return connection.Rows(query, row => read(row));
    }

    public string NewFolder() => _folder.CreateSubdirectory(Ids.NewRandom()).FullName;

    /// <summary>An empty database, and a folder with a key.</summary>
    public async Task<NodeData> NewDataAsync()
    {
        if (_statistics is null)
        {
            _statistics = await _server.NewDatabaseAsync();
            Rows(_statistics, "CREATE EXTENSION pg_stat_statements", _ => 0);
        }
        var data = new NodeData(NewFolder(), await _server.NewDatabaseAsync());
        KeyStore.Open(data.Folder, mayCreate: true).Dispose();
        return data;
    }

    /// <summary>Starts a node without a cluster, or with these options; by default of the present program.</summary>
    public async Task<NodeProcess> StartAsync(string folder, string[] options, string? program = null)
    {
        var node = Launch(folder, options, program);
        await node.ReadyAsync(Stop);
        return node;
    }

    /// <summary>The same without waiting for it.</summary>
    public NodeProcess Launch(string folder, string[] options, string? program, int httpPort = 0)
    {
        program ??= Path.Combine(AppContext.BaseDirectory, "growr");
        var node = new NodeProcess(program, folder, options, CountsMethods ? NewFolder() : null, httpPort, Variables);
        lock (_processes) _processes.Add(node);
        return node;
    }

    /// <summary>Starts a node that has ended again, as it was started before.</summary>
    public Task<NodeProcess> RestartAsync(NodeProcess node) => StartAsync(node.Folder, node.Options, node.Program);

    /// <summary>Starts a cluster. Its first member has the folder of the data; the others begin empty.</summary>
    public Task<NodeProcess[]> StartMembersAsync(NodeData data, int count, string? program = null) =>
        Task.WhenAll(Enumerable.Range(0, count).Select(number =>
            StartMemberAsync(data, number, number == 0 ? data.Folder : NewFolder(), program)));

    public Task<NodeProcess> StartMemberAsync(NodeData data, int number, string folder, string? program) =>
        StartAsync(folder, MemberOptions(data, number), program);

    public static string[] MemberOptions(NodeData data, int number) =>
    [
        "--database", data.Database, "--key-file", data.KeyFile, "--member", NodeData.Member(number),
        "--cluster", $"127.0.0.1:{FreePort.Find()}",
    ];

    /// <summary>A further PostgreSQL, whose files can be replaced.</summary>
    public PostgresServer NewServer()
    {
        _servers.Add(new() { IsDurable = true });
        return _servers[^1];
    }

    public void ForgetStatements() => Rows(_statistics!, "SELECT pg_stat_statements_reset()", _ => 0);

    /// <summary>The statements that PostgreSQL has run for a role so far, the most frequent first.</summary>
    public List<(long Calls, string Text)> StatementsOf(string role) => Rows(
        _statistics!,
        $"""
        SELECT calls, left(regexp_replace(query, '\s+', ' ', 'g'), 100) FROM pg_stat_statements
        WHERE userid = (SELECT oid FROM pg_roles WHERE rolname = '{role}') ORDER BY calls DESC
        """,
        row => (row.GetInt64(0), row.GetString(1)));

    public async ValueTask DisposeAsync()
    {
        _processes.ForEach(process => process.Dispose());
        foreach (var server in _servers.Append(_server)) await server.DisposeAsync();
        _folder.Delete(recursive: true);
    }
}
