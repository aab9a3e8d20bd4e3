using System.IO.Compression;
using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Documents;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Http.Forwarding;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

namespace Growr.Host.Tests.Features.Tenancy;

public sealed class ClusterTenancyTests(PostgresServer server) : IAsyncDisposable
{
    private readonly TestFolder _folder = new();
    private readonly Dictionary<string, (GrowrNode Node, ApiServer Api)> _members = [];
    private string _database = "";

    [Fact, Requires(Need.PostgreSql)]
    public async Task An_organization_is_limited_exported_and_deleted_through_any_member_also_one_that_was_down()
    {
        // The first member ran alone before, and keeps the files of that time.
        _database = await server.NewDatabaseAsync();
        var (alone, api) = await StartAsync("first", isMember: false);
        var chief = await OperatorAsync(api.Endpoint, api.SetupCode);
        var (id, admin) = await chief.OrganizationAsync("Leaves");
        var (_, other) = await chief.OrganizationAsync("Stays");
        var tenant = new TenantId(id);
        alone.Documents.Keep(tenant, new SignableDocument("Leaves", [1]), () => []);
        alone.PersonKeys.Add(tenant, new ActorId("Leaves")).Dispose();
        var books = alone.BooksOf(tenant).Handles.Select(book => book.Key).ToList();
        string[] canaries = ["Leaves", $"{id}/", .. books.Select(book => book.ToHex())];
        await StopAsync("first");
        foreach (var name in Names)
        {
            var (node, _) = await StartAsync(name);
            await Wait.UntilAsync(() => node.BooksOf(tenant).Read("projects").Rows("p/").Any());
        }
        await StopAsync("first");
        Assert.NotEmpty(CoresOf("first").Intersect(books));
        var door = _members["second"].Api.Endpoint;
        chief = await chief.RefreshedAsync(door);
        await AssertLimitedAndExportedAsync(id, chief, await admin.RefreshedAsync(door));
        Assert.Empty(Filled.Except(RemainsOf("second").Tables(canaries)));

        await chief.DeleteAsync(id, "Leaves");

        await (await other.RefreshedAsync(door)).ProjectAsync("Camels");
        Assert.Throws<StorageException>(() =>
            _members["third"].Node.Documents.Keep(tenant, new SignableDocument("Leaves", [2]), () => []));
        using var late = RemainsOf("third").Open();
        Assert.Contains("was deleted",
            Assert.Throws<Npgsql.PostgresException>(() => late.Run(LateCommit, books[0].Span.ToArray())).Message);
        await StartAsync("first");
        foreach (var name in Names)
        {
            await Wait.UntilAsync(() => _members[name].Node.Tenancy.Deletions.IsPurgedHere(tenant));
            Assert.Equal(["Stays"], _members[name].Node.Organizations.Select(one => one.Name));
            await StopAsync(name);
            Assert.Empty(RemainsOf(name).Files(canaries));
            Assert.Empty(CoresOf(name).Intersect(books));
        }
        Assert.Equal(["growr_closed"], RemainsOf("first").Tables(canaries));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var name in _members.Keys.ToList())
            await StopAsync(name);
        _folder.Dispose();
    }

    private async Task AssertLimitedAndExportedAsync(string id, ApiClient chief, ApiClient admin)
    {
        await chief.DataAsync(SetQuota(id, "storedBytes: 1"));
        await Wait.UntilAsync(() => _members.Values.All(one => one.Node.Organizations[0].Quota is not null));
        var refused = 0;
        foreach (var (_, api) in _members.Values)
        {
            var here = new ApiClient(api.Endpoint, admin.Token);
            Assert.Equal(Codes.LimitExceeded, await here.CodeAsync(Change("allowSupport", "")));
            Assert.Equal(++refused, await new ApiClient(api.Endpoint, chief.Token).TrafficAsync(id, "refused"));
            using var answer = await here.ExportAsync();
            await using var zip = new ZipArchive(await answer.Content.ReadAsStreamAsync());
            Assert.Single(zip.Entries, file => Path.GetExtension(file.Name) == ".pdf");
        }
    }

    private async Task<(GrowrNode Node, ApiServer Api)> StartAsync(string name, bool isMember = true)
    {
        var (at, key) = (new IPEndPoint(IPAddress.Loopback, 0), Path.Combine(_folder.Path, "first", "primary.key"));
        var node = await OwnNode.StartAsync(new NodeSettings
        {
            DataFolder = Path.Combine(_folder.Path, name),
            Database = _database,
            Http = at,
            Member = isMember ? TestMember.Settings(name) with { KeyFile = key } : null,
        });
        var api = await ApiServer.StartAsync(node, at, await MemberHttp.OfAsync(node));
        node.Homes?.TakeRequestsAt(api.MemberAddress!);
        return _members[name] = (node, api);
    }

    private async Task StopAsync(string name)
    {
        _members.Remove(name, out var member);
        await member.Api.DisposeAsync();
        await member.Node.DisposeAsync();
    }

    private List<Hypercore.Crypto.CoreKey> CoresOf(string member)
    {
        using var cores = RocksCoreStorage.Open(Path.Combine(_folder.Path, member, NodeFolder.CoresName));
        return [.. cores.Keys];
    }

    private Remains RemainsOf(string member) => new(Path.Combine(_folder.Path, member), _database);

    private const string LateCommit = "INSERT INTO book_commit VALUES (@p1, 1, 0, '', '', '{}', '{}', '{}', NULL, 0)";
    private static readonly string[] Names = ["first", "second", "third"];
    private static readonly string[] Filled = ["book_commit", "growr_document", "growr_key", "growr_organization"];
}
