using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Investing;
using Growr.Features.Operating;
using Growr.Features.Rails;
using Growr.Host.Demo;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Node.Tenancy;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>A copy joins a stopped node that has other organizations.</summary>
public sealed class AddedCopyTests(CopiedOffice office, PostgresServer server) : IClassFixture<CopiedOffice>
{
    private TenantId Tenant => office.Lender.Tenant;

    [Fact]
    public Task Neighbours_keep_their_sessions_payouts_and_figures_also_when_it_is_interrupted() => AddAsync(null);

    [Fact, Requires(Need.PostgreSql)]
    public async Task Neighbours_keep_them_on_PostgreSQL() => await AddAsync(await server.NewDatabaseAsync());

    [Fact]
    public async Task Every_clash_is_listed_and_nothing_is_loaded()
    {
        await using var host = new TestHost();
        var neighbour = await Lender.FoundAsync(await host.StartAsync(), number: 2);
        await neighbour.DoAsync(new InviteInvestor(neighbour.Project, Email: CopiedOffice.InvestorEmail, Name: "R"));
        host.Node.Tenancy.Tables.Accounts.Change(tables => tables.Run("""
            INSERT INTO network_mirrored_books VALUES (@p1, 'key', 0, true, false, 0, NULL);
            INSERT INTO remote_intents ("Id", "UserId", "OrganizationDid", "ProjectKey", "Project", "Currency",
                "CreatedAt") VALUES ('i', 'u', @p1, 'p', 'Goats', 'KES', 0)
            """, office.Host.Node.Keys.DidOf(Tenant)));
        Assert.Contains("Add --live", Refusal(office.Copy));
        await host.StopAsync();
        var before = host.Rows();
        var keysBefore = TestBackup.Of(host.Place.Folder).Keys.Files;

        var refusal = Refusal(office.Copy);
        Assert.All([$"{CopiedOffice.InvestorEmail} already has an account", "invests in it", "is its witness"],
            words => Assert.Contains(words, refusal));
        Assert.Contains("a person of another", Refusal(office.Copy.With("notes", "UserId", neighbour.Agent.Id.Value)));
        var renamed = office.Copy.With(office.Copy.Parts().Select(part => part.Name != OrganizationFile.FileName
            ? part
            : CopyContent.EntryOf(OrganizationFile.Parse(part.Content)[0] with { Name = "Ahero Growers 3" })));
        Assert.Contains("has its name", Refusal(renamed));
        Assert.Contains("copy of a drill", Refusal(office.Copy.WithKeys(keys => keys.MarkAsDrill())));
        var whole = TestBackup.Of(host.Place.Folder);
        Assert.Contains("of a whole node", Refusal(office.Copy with { Archive = whole.Bytes, Keys = whole.Keys }));
        Assert.Equal(before, host.Rows());
        Assert.Equal(keysBefore, whole.Keys.Files);

        string Refusal(TestCopy copy) => Assert.Throws<UserError>(() => copy.ArriveAt(host.Place)).Message;
    }

    [Fact]
    public async Task It_cannot_take_the_ID_of_a_neighbours_person_project_or_fund_nor_a_deleted_one()
    {
        await using var host = new TestHost();
        var neighbour = await Lender.FoundAsync(await host.StartAsync(), number: 2);
        var member = await neighbour.BorrowerAsync();
        await host.Node.AddOrganizationAsync(DemoCommand.Cooperative(new(office.Signed.InvestorId.Value), 3));
        await host.StopAsync();
        using var accounts = new SqliteDatabase(host.Place.In(TenantTables.AccountsFile));
        using var journal = host.Place.OpenJournal();
        const string Rename = """UPDATE users SET "Id" = @p1 WHERE "Id" = @p2""";
        accounts.Change(tables => tables.Run(Rename, Tenant.Value, neighbour.Agent.Id.Value));
        accounts.Change(tables => tables.Run(Rename, office.Borrower.Id.Value, member.Id.Value));
        journal.Change(events => events.Run("UPDATE journal SET persistence_id = replace(persistence_id, @p1, @p2)",
            neighbour.Project.Value, office.Lender.Project.Value));

        var refusal = Assert.Throws<UserError>(() => office.Copy.ArriveAt(host.Place)).Message;
        Assert.All([$"share the ID {Tenant}", $"share the ID {office.Signed.InvestorId}",
            $"the key {office.Lender.Project}", $"users already has the Id {office.Borrower.Id}"],
            words => Assert.Contains(words, refusal));
        new DeletionRows(journal).Begin(Tenant, [], host.Clock.GetUtcNow());
        Assert.Contains("deleted here", Assert.Throws<UserError>(() => office.Copy.ArriveAt(host.Place)).Message);
    }

    [Fact]
    public async Task A_host_restores_one_tenant_by_replacing_it_once_it_has_moved()
    {
        await using var host = new TestHost();
        office.Copy.ArriveAt(host.Place);
        await host.StartAsync();
        var copy = TestMove.Copy(host.Place, Tenant, host.Clock);
        var lost = await host.Find(office.Lender).LendAsync(office.Borrower);
        var books = host.Node.BooksOf(Tenant).Handles.Select(book => book.Key).ToList();
        await host.Node.IdleAsync();
        host.Node.ChangeOrganization(Tenant, new OrganizationChange.Move("https://b.example") { Command = new("m") })
            .OrThrow();
        await host.StopAsync();

        await using var impostor = new TestHost();
        await impostor.StartAsync();
        await impostor.Node.AddOrganizationAsync(office.Host.Node.FindOrganization(Tenant)!);
        Assert.Contains("claims the ID or the key",
            Assert.Throws<UserError>(() => TestMove.Run(impostor.Place, Tenant, host.Place)).Message);

        copy.ArriveAt(host.Place);
        await host.StartAsync();
        var lender = host.Find(office.Lender);
        Assert.Null(await lender.LoanAsync(lost));
        Assert.Equal(office.Host.PublicHashes(Tenant), host.PublicHashes(Tenant));
        Assert.DoesNotContain(host.Node.BooksOf(Tenant).Handles, book => books.Contains(book.Key));
        await lender.LendAsync(office.Borrower);
        Assert.False(TestBackup.Of(host.Place.Folder).Note.IsDamaged);
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task It_joins_a_stopped_cluster_and_leaves_a_running_one()
    {
        await using var cluster = new MemberGroup(await server.NewDatabaseAsync())
        {
            KeysDatabase = await server.NewDatabaseAsync(),
        };
        var place = NodePlace.Of((await cluster.StartAsync("kisumu")).Settings);
        await cluster.StopAsync("kisumu");
        office.Copy.ArriveAt(place);
        var other = await cluster.StartAsync("busia");
        await other.Homes!.FindAsync(Tenant);
        await other.BooksOf(Tenant).WholeAsync();
        Assert.Equal(office.Host.Node.Keys.DidOf(Tenant), other.Keys.DidOf(Tenant));
        Assert.Contains("Stop it first", Assert.Throws<UserError>(() => office.Copy.ArriveAt(place)).Message);

        await using var host = new TestHost();
        TestMove.Run(NodePlace.Of(other.Settings), Tenant, host.Place);
        await host.StartAsync();
        Assert.Equal(office.Host.PublicHashes(Tenant), host.PublicHashes(Tenant));
        Assert.Equal(2 * host.PublicHashes(Tenant).Count,
            host.Node.FindOrganization(Tenant)!.ClosedBooks!.Value.Length);
    }

    private async Task AddAsync(string? database)
    {
        await using var host = new TestHost(database);
        host.Clock.Advance(TimeSpan.FromDays(40));
        var neighbour = await Lender.FoundAsync(await host.StartAsync(), number: 2);
        await office.ConnectAsync(neighbour);
        var member = await neighbour.BorrowerAsync();
        var payout = await neighbour.WaitingPayoutAsync(member);
        await neighbour.DoAsync(new LoginByPhone(member.Phone, Lender.Pin), Caller.Public);
        await neighbour.DoAsync(
            new AddMember(new() { Type = UserType.Borrower, Name = "Halima", Phone = office.Borrower.Phone }));
        var postings = await neighbour.JournalAsync();
        await host.StopAsync();

        foreach (var step in (string[])["Adding its events", "Storing its keys", "Listing the organization"])
        {
            Assert.Throws<KilledException>(() => office.Copy.ArriveAt(host.Place, KilledAt(step)));
            await host.StartAsync();
            Assert.DoesNotContain(Tenant, host.Node.PersonKeys.Ring.Owners);
            Assert.Null(await host.Node.Get<UserAccounts>().FindAsync(office.Signed.InvestorId));
            await host.StopAsync();
            Assert.DoesNotContain(host.Rows(), row => row.Contains(Tenant.Value));
        }
        var before = host.Rows();
        using var journal = host.Place.OpenJournal();
        var accepted = journal.NewestInstant();
        Assert.Throws<KilledException>(() => office.Copy.ArriveAt(host.Place, KilledAt("Storing its documents")));
        office.Copy.ArriveAt(host.Place);
        Assert.Contains(before, row => row.Contains(" refresh_tokens "));
        Assert.Empty(before.Except(host.Rows()));
        Assert.Equal(accepted, journal.NewestInstant());

        var users = (await host.StartAsync()).Get<UserAccounts>();
        neighbour = host.Find(neighbour);
        Assert.Equivalent(postings, await neighbour.JournalAsync(), strict: true);
        Assert.Null(await neighbour.AskAsync(new GetRestoreChecklist()));
        await neighbour.DoAsync(new SendPayout(payout.Key), neighbour.SecondAdmin);
        await host.Node.IdleAsync();
        Assert.Equal(1, office.Mpesa.PayoutsOf(neighbour.Tenant));
        Assert.Equal(2, (await users.AllAsync(Contact.Stored(office.Borrower.Phone))).Count);
        Assert.NotNull(await host.Find(office.Lender).LoanAsync(office.Loan));
        Assert.False(TestBackup.Of(host.Place.Folder, database).Note.IsDamaged);
        Assert.Empty(host.Log.Errors);
    }

    // Nothing catches it, so the stores are left as a killed process would leave them.
    private static Progress KilledAt(string step) => new(line =>
    {
        if (line.StartsWith(step, StringComparison.Ordinal)) throw new KilledException();
    }, CancellationToken.None);

    private sealed class KilledException : Exception;
}
