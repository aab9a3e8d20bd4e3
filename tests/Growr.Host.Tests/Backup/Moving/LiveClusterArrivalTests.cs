using Growr.Features.Backups.Archives;
using Growr.Features.Core.Store;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Node.Tenancy;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>One member takes in a copy while the cluster works.</summary>
[Slow]
public sealed class LiveClusterArrivalTests(CopiedOffice office, PostgresServer server) : IClassFixture<CopiedOffice>
{
    [Fact, Requires(Need.PostgreSql)]
    public async Task Other_members_leave_a_running_load_alone_and_find_the_organization_with_its_own_keys()
    {
        var tenant = office.Lender.Tenant;
        await using var cluster = new MemberGroup(await server.NewDatabaseAsync())
        {
            KeysDatabase = await server.NewDatabaseAsync(),
        };
        var loading = await cluster.StartAsync("kisumu");
        var other = await cluster.StartAsync("busia");
        await loading.Get<AccountsStore>().MigrateAsync();
        var neighbour = await cluster.AddOrganizationAsync("bomet");
        var custody = other.PersonKeys.Custody;

        new UnfinishedArrival(tenant, []).Begin(custody);
        Assert.True(UnfinishedArrival.TryInTurn(
            loading.Folder.Journal, _ => UnfinishedArrival.Clear(other.Folder, other.Features)));
        Assert.NotNull(UnfinishedArrival.In(custody));

        LiveArrivalTests.Hand(office.Copy, NodePlace.Of(loading.Settings));
        var load = Task.Run(() => loading.Get<IncomingJob>().RunAsync(default, CancellationToken.None));
        await cluster.CreateProjectAsync(neighbour, "goats");
        await load;

        ((OrganizationRows)other.Folder.Organizations).Refresh();
        Assert.NotNull(other.FindOrganization(tenant));
        Assert.Equal(office.Host.Node.Keys.DidOf(tenant), other.Keys.DidOf(tenant));
        Assert.Equal(office.Host.Node.Documents.HashesOf(tenant).Order(), other.Documents.HashesOf(tenant).Order());
        Assert.Null(UnfinishedArrival.In(custody));
        var books = (await cluster.HomeAsync(tenant)).BooksOf(tenant);
        await books.WholeAsync();
        Assert.Equal(office.Host.PublicHashes(tenant),
            books.Handles.Where(book => book.Kind.IsPublic).Select(book => book.Core.Head.TreeHash.ToHex()));
    }
}
