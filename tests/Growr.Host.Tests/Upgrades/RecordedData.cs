using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Host.Tests.Upgrades;

/// <summary>A new copy of the office that a release has stored: its data folder, and its database if it has one.
/// </summary>
internal sealed class RecordedData : IDisposable
{
    public static readonly int[] Formats = [1, 2, 3, 4, 5, 6, 7];

    private RecordedData(RecordedOffice office, string? database)
    {
        Office = office;
        Folder = office.Unpack();
        var member = office.Facts.TryGetProperty("isCluster", out _)
            ? TestMember.Settings("one") with { KeyFile = Path.Combine(Folder.Path, "shared.key") }
            : null;
        // The data names ports of the recording, which the node must not dial.
        Settings = office.SettingsIn(Folder) with
        {
            Database = database,
            Member = member,
            PublicUrl = office.Fact("url"),
            AsksLoopback = false,
        };
    }

    public RecordedOffice Office { get; }

    public TestFolder Folder { get; }

    /// <summary>They open the data at the time of its recording. A cluster's data is opened by its only member.
    /// </summary>
    public NodeSettings Settings { get; }

    public static RecordedData InFiles(int format) => new(new($"format-{format}"), database: null);

    public static async Task<RecordedData> InDatabaseAsync(int format, PostgresServer server)
    {
        var data = new RecordedData(new($"format-{format}", "postgres"), await server.NewDatabaseAsync());
        await data.RunOnDatabaseAsync("zcat postgres.sql.gz | $bin/psql --no-psqlrc --set ON_ERROR_STOP=1 $database");
        return data;
    }

    /// <summary>Starts the program on it. The recording is so old that the node doubts its clock, and closes no day.
    /// </summary>
    public GrowrProcess StartProcess()
    {
        List<string> options =
            ["--data", Folder.Path, "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0", "--bitcoin-network", "regtest"];
        if (Settings.Database is { } database)
            options.AddRange(["--database", database]);
        if (Settings.Member is { } member)
            options.AddRange(
                ["--member", member.Name, "--key-file", member.KeyFile, "--cluster", $"127.0.0.1:{FreePort.Find()}"]);
        return GrowrProcess.Start(["run", "--public-url", Settings.PublicUrl!, .. options]);
    }

    /// <summary>Runs a script that finds PostgreSQL's programs in $bin, and the database in $database.</summary>
    /// <returns>What it printed.</returns>
    public Task<string> RunOnDatabaseAsync(string script)
    {
        var database = new NpgsqlConnectionStringBuilder(Settings.Database);
        var address = $"postgresql://{database.Username}@{database.Host}:{database.Port}/{database.Database}";
        return Bash.RunAsync(script, Office.PathOf(""), ("bin", PostgresServer.Programs), ("database", address));
    }

    public void Dispose() => Folder.Dispose();
}
