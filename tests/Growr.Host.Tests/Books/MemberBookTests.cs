using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Tests.Books;

/// <summary><c>growr book</c> on the folder of a member, which has neither organizations nor a key.</summary>
[Requires(Need.PostgreSql)]
public sealed class MemberBookTests(PostgresServer server) : IAsyncLifetime
{
    private MemberGroup _cluster = null!;
    private TenantId _tenant;
    private string _key = "";
    private LogHead _head = LogHead.Empty;

    [Fact]
    public async Task Keys_are_found_with_the_options_of_the_cluster_and_what_is_missing_is_named()
    {
        var book = Assert.Single(
            (await BookAsync("key", "projects", "--json")).Json.GetProperty("books").EnumerateArray());
        Assert.Equal(("coop", _key), ($"{book.GetProperty("organization")}", $"{book.GetProperty("key")}"));

        var (database, other) = (_cluster.Database, _cluster.In("other.key"));
        KeyStore.OpenFile(other, mayCreate: true).Dispose();
        Task<GrowrResult> AuditAsync(params string[] options) =>
            InProcess.RunAsync(["book", "audit", "--data", _cluster.In("kisumu"), .. options]);
        (await AuditAsync()).Fails("Name it with --database", UserError.Usage);
        (await AuditAsync("--database", database)).Fails("Name the members' key with --key-file.");
        (await AuditAsync("--database", database, "--key-file", other)).Fails("members with another key");
        (await AuditAsync("--database", await server.NewDatabaseAsync(), "--key-file", other))
            .Fails("does not belong to a cluster");
    }

    [Fact]
    public async Task An_emptied_book_is_listed_as_behind_and_comes_back_from_the_database()
    {
        Assert.Equal(0, (await BookAsync("rebuild", _key)).ExitCode);
        Assert.Equal([0, _head.LengthBlocks, 0, 1], Lengths((await BookAsync("audit", _key, "--json")).Json));
        await _cluster.StartAsync("kisumu");
        await _cluster.ShowsAsync(_tenant, 1);
        await _cluster.StopAsync("kisumu");
        var audit = (await BookAsync("audit", _key, "--json")).Json;
        Assert.Equal([_head.LengthBlocks, _head.LengthBlocks, 1, 1], Lengths(audit));
        Assert.Equal(_head.TreeHash.ToHex(), AuditedBooks.Of(audit)[_key].TreeHash);
    }

    [Theory]
    [InlineData("book_commit")]
    [InlineData("journal")]
    public async Task A_database_that_has_less_than_the_disk_is_reported_and_the_copy_is_kept(string table)
    {
        _cluster.Sql($"DELETE FROM {table}");
        var audit = await BookAsync("audit", "projects");
        TestContext.Current.TestOutputHelper!.WriteLine(string.Join('\n', [.. audit.Output, .. audit.Errors]));
        Assert.Contains("The database is older than the books", Assert.Single(audit.Errors), StringComparison.Ordinal);
        Assert.Contains(audit.Output, line => line.Contains("in PostgreSQL", StringComparison.Ordinal));
        (await BookAsync("rebuild", _key)).Fails("Restore the newest backup first.");
    }

    public async ValueTask InitializeAsync()
    {
        _cluster = new MemberGroup(await server.NewDatabaseAsync());
        var node = await _cluster.StartAsync("kisumu");
        _tenant = await _cluster.AddOrganizationAsync("coop");
        await _cluster.CreateProjectAsync(_tenant, "seeds");
        await _cluster.ShowsAsync(_tenant, 1);
        var book = MemberGroup.Projects(node, _tenant);
        (_key, _head) = (book.Key.ToId(), book.Core.Head);
        await _cluster.StopAsync("kisumu");
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    private Task<GrowrResult> BookAsync(params string[] arguments) => InProcess.RunAsync(
        ["book", .. arguments, "--data", _cluster.In("kisumu"), "--database", _cluster.Database,
            "--key-file", _cluster.KeyFile]);

    private static List<ulong> Lengths(JsonElement audit)
    {
        var book = audit.GetProperty("books")[0];
        ulong InCluster(string name) => book.GetProperty("cluster").GetProperty(name).GetUInt64();
        var local = book.GetProperty("length").GetUInt64();
        return [local, InCluster("databaseLength"), InCluster("localEvent"), InCluster("journalEvent")];
    }
}
