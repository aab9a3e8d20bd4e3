using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;
using Growr.Node.Custody;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Whole nodes that were one process, are members, and come back from backups.</summary>
[Requires(Need.PostgreSql)]
public sealed class FirstMemberTests(PostgresServer server) : IDisposable
{
    private static readonly TenantId Coop = new("coop");
    private static readonly ActorId Amina = new("amina");
    private readonly TestFolder _folder = new();

    [Fact]
    public async Task A_node_that_is_killed_while_it_brings_its_files_has_lost_nothing()
    {
        var database = await server.NewDatabaseAsync();
        SealedBox box;
        await using (var node = await StartAsync("data", database))
            box = await BeginAsync(node);
        // A document that takes for ever to read.
        var pipe = In($"data/documents/coop/{new string('0', 64)}.json");
        Directory.CreateDirectory(Path.GetDirectoryName(pipe)!);
        using (var made = Process.Start("mkfifo", [pipe]))
            await made.WaitForExitAsync(TestContext.Current.CancellationToken);
        await using (var growr = GrowrProcess.Start("run", "--data", In("data"), "--listen", "127.0.0.1:0",
            "--http", "127.0.0.1:0", "--database", database, "--cluster", $"127.0.0.1:{FreePort.Find()}",
            "--member", "kisumu", "--key-file", In("data/primary.key")))
        {
            await Wait.UntilAsync(() => HasKeys(database), growr.Log);
            await growr.SignalAsync("KILL");
        }
        File.Delete(pipe);
        Assert.False(SharedTables.AreIn(new PostgresDatabase(database)));
        await using (var node = await StartAsync("data", database))
            AssertWhole(node, box);
        await using (var member = await StartAsync("data", database, "kisumu"))
            AssertWhole(member, box);
    }

    [Fact]
    public async Task A_backup_of_a_cluster_has_the_keys_that_its_members_share()
    {
        var (database, restored) = (await server.NewDatabaseAsync(), await server.NewDatabaseAsync());
        await using (var node = await StartAsync("data", database)) await node.AddOrganizationAsync(Ahero());
        SealedBox box;
        await using (var member = await StartAsync("data", database, "kisumu"))
        {
            using var key = member.PersonKeys.Add(Coop, Amina);
            box = key.Seal("place", "secret"u8);
            await member.PersonKeys.RotateTenantAsync(Coop, () => Task.CompletedTask);
        }
        Assert.False(Directory.Exists(In("data/custody")));
        await RunAsync("backup", "--data", In("data"), "--database", database, "--to", In("copy"));
        await RunAsync("restore", In("copy"), "--data", In("restored"), "--database", restored);
        Assert.False(HasKeys(restored));
        await using (var member = await StartAsync("restored", restored, "kisumu"))
            AssertWhole(member, box);
        // Without a cluster it goes on with the same tables.
        await using (var node = await StartAsync("restored", restored))
            AssertWhole(node, box);
    }

    public void Dispose() => _folder.Dispose();

    private string In(string name) => Path.Combine(_folder.Path, name);

    private async Task<GrowrNode> StartAsync(string folder, string database, string? member = null)
    {
        var node = await OwnNode.StartAsync(new NodeSettings
        {
            DataFolder = In(folder),
            Database = database,
            Member = member is null ? null : TestMember.Settings(member) with { KeyFile = In($"{folder}/primary.key") },
        });
        node.Homes?.TakeRequestsAt(new Uri("http://kisumu"));
        return node;
    }

    private async Task RunAsync(params string[] arguments)
    {
        var passphrase = _folder.Write("passphrase", "four random words here");
        var done = await InProcess.RunAsync([.. arguments, "--passphrase-file", passphrase]);
        Assert.Equal(0, done.ExitCode);
    }

    private static async Task<SealedBox> BeginAsync(GrowrNode node)
    {
        await node.AddOrganizationAsync(Ahero());
        using var key = node.PersonKeys.Add(Coop, Amina);
        return key.Seal("place", "secret"u8);
    }

    private static void AssertWhole(GrowrNode node, SealedBox box)
    {
        Assert.Equal("Ahero", Assert.Single(node.Organizations).Name);
        using var key = node.PersonKeys.Find(Coop, Amina, box.KeyId);
        Assert.True(key!.TryOpen("place", box, out _));
    }

    private static bool HasKeys(string database) => new PostgresDatabase(database).Use(connection =>
        connection.Rows("SELECT to_regclass(@p1) IS NOT NULL", row => row.GetBoolean(0), CustodyRows.TableName)[0]);

    private static Organization Ahero() => new()
    {
        Id = Coop,
        Name = "Ahero",
        LegalName = "Ahero Growers",
        Kind = OrganizationKind.Cooperative,
        Country = "KE",
        TimeZone = "Africa/Nairobi",
        Locale = "en",
        Currency = Currency.Parse("KES"),
    };
}
