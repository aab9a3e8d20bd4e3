using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Features.Operating;
using Growr.Host.Demo;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Remote;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Backup;

[Slow, Requires(Need.PostgreSql)]
public sealed class ClusterGoingBackTests(PostgresServer server, ITestOutputHelper output)
{
    [Fact]
    public async Task Under_load_one_goes_back_to_yesterday_and_another_moves_in_and_a_fund_sees_no_conflict()
    {
        var clock = new YesterdaysClock();
        using var folder = new TestFolder();
        await using var former = new TestHost();
        var newcomer = await Lender.FoundAsync(await former.StartAsync(), number: 7);
        await former.Node.IdleAsync();
        await RunAsync("backup", "--data", former.Place.Folder, "--to", Path.Combine(folder.Path, "copy"),
            "--organization", newcomer.Tenant.Value);
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var first = await StartAsync("a");
        var second = await StartAsync("b");
        await using var firstDays = DayJob.StartAll(first.Node);
        await using var secondDays = DayJob.StartAll(second.Node);
        await using var fund = await new TestNode(clock).StartAsync(TestNetwork.Trusting(first.Node));
        var host = await TestCluster.OperatorAsync(first.Api);
        var office = await Office.OpenAsync(host, () => new(first.Api.Endpoint), clock);
        var investor = await Office.InvestorAsync(await fund.OperatorAsync(), () => fund.Public, clock);
        await (await office.OfferAsync(investor)).GoAsync(Move.Request, Move.Fund);
        var tenant = new TenantId(office.Id);
        var home = first.Node.Homes!.IsHome(tenant) ? first : second;
        // The backup is handed to the member that is not its home.
        var loader = home == first ? second.Node : first.Node;
        string[] place =
        [
            "--data", loader.Settings.DataFolder, "--database", cluster.Database,
            "--key-file", loader.Settings.Member!.KeyFile,
        ];
        await RunAsync(["backup", "--to", Path.Combine(folder.Path, "yesterday"), .. place]);
        clock.IsToday = true;
        var lender = office.DeskAt(home.Api.Gate);
        await lender.ProjectAsync("Solar pumps", isPublic: true);
        await FundShowsAsync("Dairy goats", "Solar pumps");

        var neighbours = new List<Lender>();
        for (var number = 1; number <= 3; number++) neighbours.Add(await FoundAsync(number));
        using var isOver = new CancellationTokenSource();
        var load = Task.WhenAll(neighbours.Select(LendAsync).Append(BrowseAsync()));
        try
        {
            await RunAsync(["restore", Path.Combine(folder.Path, "yesterday"), "--organization", office.Id, .. place]);
            await RunAsync(["restore", Path.Combine(folder.Path, "copy"), "--add", "--live", .. place]);
            // They would find the copies within a minute.
            await loader.Get<GoingBackJob>().RunNowAsync(tenant);
            await Wait.UntilAsync(() => home.Node.FindOrganization(tenant)!.GoingBack is not null);
            loader.Get<IncomingJob>().Wake(default);
            var approval = new ApproveGoingBack(lender.GoingBack().Id);
            await lender.DoAsync(approval);
            await lender.DoAsync(approval, lender.SecondAdmin);
            await Wait.UntilAsync(() => lender.GoingBack().IsOver && home.Node.Serves(tenant));
            await Wait.UntilAsync(() => first.Node.Serves(newcomer.Tenant) || second.Node.Serves(newcomer.Tenant));
            Assert.Equal(GoingBackStage.Done, lender.GoingBack().Stage);
            await FundShowsAsync("Dairy goats");
            await lender.ProjectAsync("Bees", isPublic: true);
            await FundShowsAsync("Bees", "Dairy goats");
        }
        finally
        {
            await isOver.CancelAsync();
            output.WriteLine($"loans of three neighbours, and public requests: {string.Join(", ", await load)}");
        }
        var warnings = Assert.Single(await fund.Public.ListAsync("networkOrganizations", "warnings"));
        Assert.Contains("RESTARTED", warnings);
        Assert.DoesNotContain("CONFLICT", warnings);
        Assert.NotNull(await lender.AskAsync(new GetRestoreChecklist()));
        await RunAsync(["backup", "--to", Path.Combine(folder.Path, "today"), .. place]);

        Task<(GrowrNode Node, ApiServer Api)> StartAsync(string name) =>
            cluster.StartAsync(cluster.Settings(name).In(TestNetwork.Usual) with { Clock = clock });

        async Task RunAsync(params string[] arguments) => Assert.Empty((await InProcess.RunAsync(
            [.. arguments, "--passphrase-file", folder.Write("passphrase", "four random words here")])).Errors);

        Task FundShowsAsync(params string[] names) => Wait.ForAsync(
            () => fund.Public.ListAsync("networkProjects", "name"), shown => shown.Order().SequenceEqual(names));

        async Task<Lender> FoundAsync(int number)
        {
            var organization = DemoCommand.Cooperative(new(Ids.NewOrdered()), number);
            await first.Node.AddOrganizationAsync(organization);
            var own = await first.Node.Homes!.FindAsync(organization.Id) is null ? first : second;
            await own.Node.Homes!.FindAsync(organization.Id);
            return await Lender.OpenAsync(own.Api.Gate, organization, number);
        }

        async Task<int> LendAsync(Lender neighbour)
        {
            var count = 0;
            for (; !isOver.IsCancellationRequested; count++)
            {
                await neighbour.LendAsync(await neighbour.BorrowerAsync());
                await Task.Delay(200);
            }
            return count;
        }

        async Task<int> BrowseAsync()
        {
            var count = 0;
            for (; !isOver.IsCancellationRequested; count++)
            {
                await new ApiClient((count % 2 == 0 ? first : second).Api.Endpoint)
                    .DataAsync("{ marketSummary { __typename } }");
                await Task.Delay(100);
            }
            return count;
        }
    }

    [Fact]
    public async Task The_next_home_goes_on_when_the_home_ends_after_the_stop()
    {
        await using var cluster = new TestCluster(await server.NewDatabaseAsync());
        var home = await cluster.StartAsync(cluster.Settings("a"));
        var lender = await Lender.FoundAsync(home.Api.Gate);
        var tenant = lender.Tenant;
        var member = await lender.BorrowerAsync();
        var early = await lender.LendAsync(member);
        var backup = await home.Node.BackUpAsync();
        await lender.LendAsync(await lender.BorrowerAsync());
        await home.Node.Get<GoingBackJob>().StopAsync();
        var next = await cluster.StartAsync(cluster.Settings("b"));
        next.Node.Hand(tenant, backup.Source, backup.Keys);
        await next.Node.Get<GoingBackJob>().RunNowAsync(tenant);
        var id = next.Node.FindOrganization(tenant)!.GoingBack!.Id;
        next.Node.ChangeOrganization(tenant, new GoingBackStep.Allow(id) { Command = new("allow") }).OrThrow();
        await Wait.UntilAsync(() => next.Node.FindOrganization(tenant)!.GoingBack!.Stage != GoingBackStage.Waiting);

        await cluster.EndAsync(home);

        lender = new(next.Api.Gate, tenant) { Project = lender.Project };
        await Wait.UntilAsync(() => lender.GoingBack().IsOver && next.Node.Serves(tenant));
        Assert.Equal([early, await lender.LendAsync(member)], await lender.LoansAsync());
        await next.Node.BackUpAsync();
    }

    private sealed class YesterdaysClock : TimeProvider
    {
        public bool IsToday { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddDays(IsToday ? 0 : -1);
    }
}
