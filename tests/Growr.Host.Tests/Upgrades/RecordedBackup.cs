using Growr.Actors.Feeds;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Upgrades;

/// <summary>One backup or copy in <c>Golden/backups</c>, whose README describes the kinds.</summary>
internal sealed class RecordedBackup(string release, string store, string kind)
{
    private static readonly string[] Releases = ["1.1.0", "1.2.0", "1.3.0", "1.4.0", "1.5.0", "2.0.0"];

    private static readonly string[] Stores = ["files", "postgres", "cluster"];

    private static readonly Dictionary<string, Version> KindsSince = new()
    {
        ["by-hand"] = new(1, 1, 0),
        ["automatic"] = new(1, 3, 0),
        ["copy-by-hand"] = new(1, 4, 0),
        ["automatic-copy"] = new(1, 4, 0),
    };

    public static IEnumerable<(string Release, string Store, string Kind)> All =>
        from release in Releases
        from store in Stores
        from kind in KindsSince
        where Version.Parse(release) >= kind.Value
        select (release, store, kind.Key);

    public RecordedOffice Office { get; } = new($"backups/{release}-{store}");

    public bool IsCopy => kind.Contains("copy", StringComparison.Ordinal);

    /// <summary>Restores a backup into the kind of store that it came from, and a copy into files.</summary>
    /// <returns>The settings of the restored node.</returns>
    public async Task<NodeSettings> RestoreAsync(TestFolder folder, PostgresServer server)
    {
        var target = IsCopy ? "files" : store;
        var database = target == "files" ? null : await server.NewDatabaseAsync();
        string[] into = database is null ? ["--data", folder.Path] : ["--data", folder.Path, "--database", database];
        using var keys = new TestFolder();
        var restored = await InProcess.RunAsync(["restore", Office.PathOf(kind), .. into, .. SecretIn(keys)]);
        Assert.True(restored.ExitCode == 0, string.Join('\n', restored.Errors));

        var member = TestMember.Settings("one") with { KeyFile = Path.Combine(folder.Path, KeyStore.FileName) };
        // The data names ports of the recording, which the node must not dial.
        return Office.SettingsIn(folder) with
        {
            Database = database,
            Member = target == "cluster" ? member : null,
            PublicUrl = Office.Fact("url"),
            AsksLoopback = false,
        };
    }

    private string[] SecretIn(TestFolder keys) => kind switch
    {
        "automatic" => ["--recovery-key-file", keys.Write("key", Office.Fact("recoveryKey"))],
        "automatic-copy" => ["--recovery-key-file", keys.Write("key", Office.Fact("copyKey"))],
        _ => ["--passphrase-file", keys.Write("passphrase", RecordedOffice.Passphrase)],
    };
}
