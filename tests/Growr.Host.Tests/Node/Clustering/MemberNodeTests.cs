using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Two whole members on one database: each organization has one home, and goes on when that is gone.</summary>
[Requires(Need.PostgreSql)]
public sealed class MemberNodeTests(PostgresServer server) : IAsyncDisposable
{
    private static readonly Currency Kes = Currency.Parse("KES");
    private static readonly ActorId Admin = new("admin");
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly TestFolder _folder = new();
    private readonly List<GrowrNode> _nodes = [];
    private string _database = "";

    [Fact]
    public async Task Each_organization_has_one_home_and_is_reached_from_every_member()
    {
        var (one, other) = (await StartAsync("kisumu"), await StartAsync("busia"));
        var organizations = await AddOrganizationsAsync(6);
        foreach (var tenant in organizations.Append(MembershipRules.Node))
        {
            Uri?[] places = [await one.Homes!.FindAsync(tenant), await other.Homes!.FindAsync(tenant)];
            Assert.Single(places, place => place is null);
            Assert.Equal(places[0] is null ? "http://kisumu/" : "http://busia/", $"{places.OfType<Uri>().Single()}");
        }
    }

    [Fact]
    public async Task What_one_member_was_told_is_known_by_the_next_home()
    {
        var (one, other) = (await StartAsync("kisumu"), await StartAsync("busia"));
        var organizations = await AddOrganizationsAsync(6);
        foreach (var tenant in organizations)
            await CreateProjectAsync(one, tenant);
        await EndAsync(one);
        foreach (var tenant in organizations)
        {
            await HomeAsync(other, tenant);
            Assert.NotNull(await other.Projects.Find(tenant, new ProjectKey("seeds")));
            await CreateProjectAsync(other, tenant, "goats");
            var id = ProjectGateway.IdOf(tenant, new ProjectKey("goats"));
            await other.BooksOf(tenant).RequireShownAsync(id, 1);
            Assert.Equal(2, other.BooksOf(tenant).Read("projects").Rows(BookKeys.AllProjects).Count());
        }
    }

    [Fact]
    public async Task A_member_that_takes_no_requests_yet_gets_no_organization()
    {
        var ready = await StartAsync("kisumu");
        await StartAsync("busia", isReady: false);
        foreach (var tenant in await AddOrganizationsAsync(12))
            Assert.Null(await ready.Homes!.FindAsync(tenant));
    }

    [Fact]
    public async Task A_member_without_organizations_rehearses_a_take_over_once_and_takes_nothing()
    {
        var home = await StartAsync("kisumu");
        var tenant = (await AddOrganizationsAsync(1))[0];
        await HomeAsync(home, tenant);
        await CreateProjectAsync(home, tenant);
        await home.BooksOf(tenant).ListedAsync();
        var standby = await StartAsync("busia", isReady: false);
        var rehearsal = new HomeRehearsal(standby);
        Assert.True(rehearsal.TryRun());
        Assert.False(rehearsal.TryRun());
        Assert.False(new HomeRehearsal(home).TryRun());
        Assert.False(standby.Homes!.Fence.Holds(EntityExtractor.ShardOf(tenant)));
    }

    [Fact]
    public async Task A_home_whose_slot_was_elsewhere_for_a_moment_forgets_what_it_had_in_memory()
    {
        var node = await StartAsync("kisumu");
        var tenant = (await AddOrganizationsAsync(1))[0];
        await HomeAsync(node, tenant);
        await CreateProjectAsync(node, tenant);
        Assert.Null(await node.Projects.Find(tenant, new ProjectKey("goats")));
        var moved = node.Homes!.NextMove(tenant);
        await using (var other = new PostgresDatabase(_database).OpenForWriting())
        {
            other.Run(
                """
                INSERT INTO journal (created, deleted, persistence_id, sequence_number, message, manifest, identifier)
                SELECT created, deleted, replace(persistence_id, 'seeds', 'goats'), sequence_number, message, manifest,
                    identifier
                FROM journal WHERE persistence_id LIKE '%/seeds'
                """
            );
            new HomeFence("busia", () => true).Take(other, [EntityExtractor.ShardOf(tenant)]);
        }
        await moved.WaitAsync(Patience);
        Assert.NotNull(await node.Projects.Find(tenant, new ProjectKey("goats")));
    }

    [Fact]
    public async Task A_member_with_a_damaged_book_leaves_and_fetches_its_books_again_at_its_next_start()
    {
        var (one, other) = (await StartAsync("kisumu"), await StartAsync("busia"));
        var tenant = (await AddOrganizationsAsync(1))[0];
        await CreateProjectAsync(one, tenant);
        var quarantine = new FeedQuarantine(Path.Combine(one.Settings.DataFolder, NodeFolder.QuarantineName));
        quarantine.Add(one.BooksOf(tenant).Handles[0].Key, "Block 1 is damaged.");
        var told = await Assert.ThrowsAsync<UserError>(() => one.MembershipEnded.WaitAsync(Patience));
        Assert.Contains("is damaged", told.Message, StringComparison.Ordinal);
        await EndAsync(one);
        await HomeAsync(other, tenant);
        await other.BooksOf(tenant).CaughtUpAsync();
        Assert.Single((await StartAsync("kisumu")).BooksOf(tenant).Read("projects").Rows(BookKeys.AllProjects));
    }

    [Fact]
    public async Task Only_the_home_calls_its_books_up_to_date_and_no_member_calls_an_entry_shown_that_is_not()
    {
        var (one, other) = (await StartAsync("kisumu"), await StartAsync("busia"));
        var tenant = (await AddOrganizationsAsync(1))[0];
        var away = await one.Homes!.FindAsync(tenant) is null ? other : one;
        await Wait.UntilAsync(() => away.Has(tenant));
        await CreateProjectAsync(away, tenant);
        var id = ProjectGateway.IdOf(tenant, new ProjectKey("seeds"));
        await Assert.ThrowsAsync<Akka.Actor.AskTimeoutException>(away.BooksOf(tenant).CaughtUpAsync);
        await away.Gossip!.Books.ShowAsync(id, 1);
        await Assert.ThrowsAsync<Akka.Actor.AskTimeoutException>(() => away.Gossip.Books.ShowAsync(id, 2));
    }

    [Fact]
    public async Task Days_that_passed_are_closed_once_by_the_member_that_takes_an_organization_over()
    {
        var (one, other) = (await StartAsync("kisumu"), await StartAsync("busia"));
        var tenant = (await AddOrganizationsAsync(1))[0];
        var (home, next) = await one.Homes!.FindAsync(tenant) is null ? (one, other) : (other, one);
        await HomeAsync(home, tenant);
        var organization = home.Organizations.Single();
        var today = home.Dates.DayAt(organization);
        var open = new BusinessDayCommands.OpenDays(BusinessDay.IdOf(tenant), new("first"), Admin, today.AddDays(-3));
        Assert.IsType<Replies.Done>(await home.Entities.Send(open));
        await using var days = DayJob.StartAll(next);
        await next.Get<Scheduler>().IdleAsync();
        Assert.Equal(today.AddDays(-3), await next.Dates.OfAsync(tenant));
        await EndAsync(home);
        await HomeAsync(next, tenant);
        await Wait.UntilAsync(async () => await next.Dates.OfAsync(tenant) >= today);
        var events = new JournalReader(next.Actors, new PostgresDatabase(_database)).Read(tenant, 0, 100);
        Assert.Equal(1 + 3, events.Count(one => one.Entity == BusinessDay.IdOf(tenant)));
    }

    [Fact]
    public async Task A_date_that_is_confirmed_on_one_member_is_accepted_by_the_other()
    {
        var machine = new MachineClock();
        var one = await StartAsync("kisumu", clock: new CheckedClock(machine));
        await CreateProjectAsync(one, (await AddOrganizationsAsync(1))[0]);
        machine.DaysAhead = 40;
        var other = await StartAsync("busia", clock: new CheckedClock(machine));
        Assert.True(other.Settings.Clock.IsInDoubt);

        Assert.True(one.Get<DateCheck>().TryConfirm(machine.Today));
        await other.Get<DateCheck>().RunNowAsync(default);
        Assert.False(other.Settings.Clock.IsInDoubt);
    }

    [Fact]
    public async Task A_member_joins_and_works_while_a_backup_reads_the_database()
    {
        var first = await StartAsync("kisumu");
        var tenant = (await AddOrganizationsAsync(1))[0];
        await CreateProjectAsync(first, tenant);
        await using var backup = await PostgresServer.ReadAllTablesAsync(_database);
        var second = await StartAsync("busia");
        await EndAsync(first);
        await HomeAsync(second, tenant);
        await CreateProjectAsync(second, tenant, "goats");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes.ToList())
            await EndAsync(node);
        _folder.Dispose();
    }

    private async Task<GrowrNode> StartAsync(string name, bool isReady = true, TimeProvider? clock = null)
    {
        if (_nodes.Count == 0)
            _database = await server.NewDatabaseAsync();
        var key = Path.Combine(_folder.Path, "shared.key");
        if (!File.Exists(key))
        {
            using (KeyStore.Open(_folder.Path, mayCreate: true)) { }
            File.Move(Path.Combine(_folder.Path, "primary.key"), key);
        }
        var node = await OwnNode.StartAsync(
            new NodeSettings
            {
                DataFolder = Path.Combine(_folder.Path, name),
                Database = _database,
                Clock = clock ?? TimeProvider.System,
                Member = TestMember.Settings(name) with { KeyFile = key },
            }
        );
        _nodes.Add(node);
        if (isReady)
            node.Homes!.TakeRequestsAt(new Uri($"http://{name}"));
        return node;
    }

    private async Task EndAsync(GrowrNode node)
    {
        _nodes.Remove(node);
        await node.DisposeAsync();
    }

    private async Task<IReadOnlyList<TenantId>> AddOrganizationsAsync(int count)
    {
        var made = Enumerable.Range(1, count).Select(number => new Organization
        {
            Id = new TenantId(Ids.NewOrdered()),
            Name = $"Cooperative {number}",
            LegalName = $"Cooperative {number}",
            Kind = OrganizationKind.Cooperative,
            Country = "KE",
            Locale = "en",
            TimeZone = NoonZone.Name,
            Currency = Kes,
        }).ToList();
        foreach (var organization in made)
            await _nodes[0].AddOrganizationAsync(organization);
        return [.. made.Select(organization => organization.Id)];
    }

    /// <summary>Waits until an organization lives on a member.</summary>
    private static Task HomeAsync(GrowrNode node, TenantId tenant) => Wait.UntilAsync(async () =>
    {
        if (node.Homes!.IsHome(tenant))
            return true;
        node.Homes.Forget(tenant);
        try { await node.Homes.FindAsync(tenant); }
        catch (Akka.Actor.AskTimeoutException) { return false; }
        return node.Homes.IsHome(tenant);
    });

    private static async Task CreateProjectAsync(GrowrNode node, TenantId tenant, string key = "seeds")
    {
        var today = new DateOnly(2027, 1, 4);
        var reply = await node.Entities.Send(
            new ProjectCommands.CreateProject(
                ProjectGateway.IdOf(tenant, new ProjectKey(key)),
                new CommandId(Ids.NewRandom()),
                Admin,
                new ProjectOffer
                {
                    Name = key,
                    StartDate = today,
                    EndDate = today.AddYears(1),
                    Amount = Money.Parse("50000", Kes),
                    EligibilityCriteria = Cast.Criteria,
                    LoanMinDuration = 3,
                    LoanMaxDuration = 12,
                    LoanMinAmount = Money.Parse("5000", Kes),
                    LoanMaxAmount = Money.Parse("10000", Kes),
                    LoanTerms = new Growr.Actors.Common.LoanTerms { Type = LoanType.Declining, InterestRate = RateE4.FromPercent(18) },
                }
            )
        );
        Assert.IsType<Replies.Done>(reply);
    }
}
