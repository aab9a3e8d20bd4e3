using Akka.Actor;
using Akka.Cluster;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Features.Core;
using Growr.Features.Newcomers;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Members without the role swarm share the large books among them.</summary>
[Requires(Need.PostgreSql)]
public sealed class KeptBooksTests(PostgresServer server)
{
    [Fact]
    public async Task A_gateway_shows_the_public_projects_without_the_large_books_and_fetches_those_for_a_reader()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var home = await cluster.StartAsync(cluster.Settings("home"));
        var (tenant, _) = await TestCluster.OrganizationAsync(await TestCluster.OperatorAsync(home.Api), "ahero");
        await new Lender(home.Api.Gate, tenant).ProjectAsync("Goats", isPublic: true);
        await home.Node.BooksOf(tenant).ListedAsync();

        var (front, api) = await cluster.StartAsync(cluster.Settings("front", MemberRoles.Gateway));

        Assert.Single((await api.Gate.AskAsync(Caller.Public, new GetMarketSummary())).Lenders);
        Assert.False(HasLoans(front, tenant));
        Assert.NotNull(front.BooksOf(tenant).Read("loans").Row(BookKeys.About));
        Assert.True(HasLoans(front, tenant));
    }

    [Fact]
    public async Task Two_of_three_members_keep_an_organizations_books_and_one_of_them_takes_it_over()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var first = await cluster.StartAsync(Sharing("first"));
        var (ahero, _) = await TestCluster.OrganizationAsync(await TestCluster.OperatorAsync(first.Api), "ahero");
        foreach (var name in Enumerable.Range(1, 20).Select(number => $"coop-{number}"))
            await first.Node.AddOrganizationAsync(
                first.Node.FindOrganization(ahero)! with { Id = new TenantId(name), Name = name });
        var tenants = first.Node.Organizations.Select(one => one.Id).ToList();
        await Wait.UntilAsync(() => tenants.All(first.Node.Serves));
        GrowrNode[] others =
            [(await cluster.StartAsync(Sharing("second"))).Node, (await cluster.StartAsync(Sharing("third"))).Node];
        GrowrNode[] all = [first.Node, .. others];

        // The second member had all books while there were two, and the home keeps its own in any case.
        await Wait.UntilAsync(() =>
            tenants.All(tenant => all.All(node => HasLoans(node, tenant) == Keeps(node, tenant))));
        var keptBefore = others.ToDictionary(node => node, node => tenants.FindAll(one => HasLoans(node, one)));
        await cluster.EndAsync(first);

        await Wait.UntilAsync(() => tenants.All(tenant => others.Any(node => node.Serves(tenant))));
        Assert.All(others, node => Assert.Empty(tenants.Where(node.Serves).Except(keptBefore[node])));
        await Wait.UntilAsync(() => tenants.All(tenant => others.All(node => HasLoans(node, tenant))));

        NodeSettings Sharing(string name) => cluster.Settings(name, MemberRoles.Tenants, MemberRoles.Gateway) with
        {
            SleepAfter = TimeSpan.FromSeconds(1),
        };

        bool Keeps(GrowrNode node, TenantId tenant) => node.Homes!.HasSlotOf(tenant) || SlotKeepers.IsAmongFirstTwo(
            EntityExtractor.ShardOf(tenant), Cluster.Get(node.Actors).SelfAddress,
            all.Select(member => Cluster.Get(member.Actors).SelfAddress));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_member_without_a_copy_does_not_write_a_book_that_was_longer_once(bool isFetchedFirst)
    {
        using var folder = new TestFolder();
        var database = await server.NewDatabaseAsync();
        using (var home = new BookMember("home", database, folder.Path))
        using (var other = new BookMember("other", database, folder.Path))
        {
            home.TakeHome(BookMember.Book);
            var written = home.Open(BookMember.Book);
            home.Append(written, "one");
            other.Cores.LeaveOut(other.Keys.Writer(BookMember.Book).CoreKey);
            other.Cores.HearLengths();
            home.Append(written, "two");
            await other.StartFeedsAsync();
            await other.Follower.Ask<bool>(new BookFollowerActor.CatchUpNow(), TimeSpan.FromSeconds(30));
        }
        new PostgresDatabase(database).Change(connection => connection.Run("DELETE FROM book_commit WHERE number = 2"));

        using var again = new BookMember("other", database, folder.Path);
        again.TakeHome(BookMember.Book);
        again.Cores.LeaveOut(again.Keys.Writer(BookMember.Book).CoreKey);
        if (isFetchedFirst) again.Open(BookMember.Book);
        else again.Cores.HearLengths();

        Assert.Contains("old copy: 2 blocks", again.Cores.WhyNotWritten(new TenantId("kisumu")));
        Assert.Equal(CommitOutcome.InConflict, again.Append(again.Open(BookMember.Book), "another"));
    }

    private static bool HasLoans(GrowrNode node, TenantId tenant) => node.Folder.Cores.Keys.Contains(
        node.Keys.Writer(BookCores.NameOf(tenant, AllBooks.Kinds.First(kind => kind.Name == "loans"))).CoreKey);
}
