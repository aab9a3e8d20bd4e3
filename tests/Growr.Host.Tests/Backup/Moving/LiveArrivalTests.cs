using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Operating;
using Growr.Features.Rails;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Node.Tenancy;
using Growr.Node.Upgrades;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>A copy joins a node while its other organizations work.</summary>
[Slow]
public sealed class LiveArrivalTests(CopiedOffice office, PostgresServer server) : IClassFixture<CopiedOffice>
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private TenantId Tenant => office.Lender.Tenant;

    [Fact]
    public async Task It_lends_without_a_restart_under_new_books_and_with_its_payouts_held()
    {
        using var folder = new TestFolder();
        var file = Path.Combine(folder.Path, "copy");
        await using var host = new TestHost();
        var neighbour = await Lender.FoundAsync(await host.StartAsync(), number: 2);
        var member = await neighbour.BorrowerAsync();
        await RunAsync("backup", "--data", office.Host.Place.Folder, "--to", file, "--organization", Tenant.Value);
        string[] restore = ["restore", file, "--data", host.Place.Folder, "--live"];
        (await RunAsync(restore)).Fails("--live is only for --add", UserError.Usage);
        (await RunAsync("restore", file, "--data", host.Place.Folder, "--add")).Fails("Add --live");
        Assert.Empty((await RunAsync([.. restore, "--add"])).Errors);
        (await RunAsync([.. restore, "--add"])).Fails("already waits");

        host.Clock.Advance(Minute);
        await neighbour.LendAsync(member);
        await host.Node.IdleAsync();

        Assert.Equal(IncomingStage.Done, await StageAsync(neighbour));
        var books = host.Node.BooksOf(Tenant);
        var investor = new Caller(Role.Investor, office.Signed.InvestorId, MembershipRules.Node, "test");
        await neighbour.AskAsync(new ListPortfolio(), investor);
        Assert.True(books is { IsTakenIn: true, IsRebuilt: true }, "The investor has not waited for the books.");
        await books.WholeAsync();
        Assert.Equal(office.Host.PublicHashes(Tenant), host.PublicHashes(Tenant));
        Assert.Empty(books.Handles.Select(book => book.Key)
            .Intersect(office.Host.Node.BooksOf(Tenant).Handles.Select(book => book.Key)));
        var lender = host.Find(office.Lender);
        Assert.NotNull(await lender.AskAsync(new GetRestoreChecklist()));
        Assert.Single(await lender.AskAsync(new ListRestoreHolds()));
        Assert.Null(await neighbour.AskAsync(new GetRestoreChecklist()));
        await lender.LendAsync(office.Borrower);
        await host.Node.IdleAsync();
        Assert.False(TestBackup.Of(host.Place.Folder).Note.IsDamaged);
        Assert.Empty(Directory.GetDirectories(host.Place.Folder, "arrival.*"));
        Assert.Empty(host.Log.Errors);

        host.Node.ChangeOrganization(Tenant, new OrganizationChange.Move("https://b.example") { Command = new("m") })
            .OrThrow();
        (await RunAsync([.. restore, "--add"])).Fails("A running node cannot replace an organization");

        Task<GrowrResult> RunAsync(params string[] arguments) => InProcess.RunAsync(
            [.. arguments, "--passphrase-file", folder.Write("passphrase", "four random words here")]);
    }

    [Fact]
    public Task A_load_that_fails_leaves_nothing_and_can_be_repeated() => FailOnceAsync(database: null,
        "CREATE TRIGGER refuse BEFORE INSERT ON users BEGIN SELECT RAISE(ABORT, 'full'); END", "DROP TRIGGER refuse");

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_load_that_fails_leaves_nothing_on_PostgreSQL() => await FailOnceAsync(
        await server.NewDatabaseAsync(), "ALTER TABLE users ADD CONSTRAINT refuse CHECK (false) NOT VALID",
        "ALTER TABLE users DROP CONSTRAINT refuse");

    [Fact]
    public async Task An_interrupted_load_holds_up_backups_until_the_next_start_ends_it()
    {
        await using var host = new TestHost();
        var neighbour = await Lender.FoundAsync(await host.StartAsync(), number: 2, hasProject: false);
        await host.StopAsync();
        var copy = office.Copy;
        var tried = OrganizationRestore.Rehearse(
            copy.Features, copy.Source, copy.Keys, host.Place, Progress.None, acceptsDamage: false, isLive: true);
        HandedCopy.Give(host.Place, copy.Source, tried, copy.Keys, acceptsDamage: false);
        Directory.Move(host.Place.In(HandedCopy.WaitingName), host.Place.In(HandedCopy.RunningName));
        Assert.Contains("is taking in", Assert.Throws<UserError>(() => TestBackup.Of(host.Place.Folder)).Message);

        await host.StartAsync();

        Assert.Equal(IncomingStage.Failed, await StageAsync(host.Find(neighbour)));
        Assert.False(TestBackup.Of(host.Place.Folder).Note.IsDamaged);
        await host.Node.AdvanceAsync(TimeSpan.FromDays(1));
        Assert.Null(await StageAsync(host.Find(neighbour)));
        Assert.Contains($"{office.Host.Node.FindOrganization(Tenant)!.Label} was not taken in", host.Log.Faults);
        Assert.Contains("Repeat growr restore --add --live", host.Log.Faults);
    }

    [Fact]
    public async Task A_backup_does_not_need_the_keys_of_an_arrival_that_fails_later()
    {
        await using var host = new TestHost();
        await Lender.FoundAsync(await host.StartAsync(), number: 2, hasProject: false);
        await host.Node.IdleAsync();
        new UnfinishedArrival(Tenant, []).Begin(host.Node.PersonKeys.Custody);
        var key = $"{Tenant.Value}/{host.Node.PersonKeys.Ring.NewestOf(Tenant)}";
        var during = TestBackup.Of(host.Place.Folder);
        Assert.Contains(key, during.Keys.DataKeys);

        UnfinishedArrival.Clear(host.Node.Folder, host.Node.Features);

        var later = TestBackup.Of(host.Place.Folder).Keys;
        Assert.DoesNotContain(key, later.DataKeys);
        later.RequireFor(during.Note);
    }

    [Fact]
    public async Task The_operators_page_shows_a_copy_that_needs_a_start_as_refused_and_the_next_as_taken_in()
    {
        await using var portal = await PortalNode.StartAsync(clock: new TestClock());
        var scene = new Scene(new(), portal, await Lender.FoundAsync(portal.Api.Gate, number: 2, hasProject: false));
        var browser = await scene.BrowserAsync(await scene.OperatorAsync());
        var place = NodePlace.Of(portal.Node.Settings);
        var old = office.Copy.With(office.Copy.Parts().Where(part => part.Name != ProofForms.MarkName));
        Assert.Contains("only a start applies", Assert.Throws<UserError>(() => OrganizationRestore.Rehearse(
            old.Features, old.Source, old.Keys, place, Progress.None, acceptsDamage: false, isLive: true)).Message);

        Hand(old, place);
        await portal.Node.AdvanceAsync(Minute);
        (await browser.GetAsync("node/organizations")).Says("This organization was not taken in");
        Assert.Contains("no longer fits", portal.Log.Faults);

        Hand(office.Copy, place);
        await portal.Node.AdvanceAsync(Minute);
        (await browser.GetAsync("node/organizations")).Says(
            $"This organization has been taken in: {portal.Node.FindOrganization(Tenant)!.Name}");
    }

    internal static void Hand(TestCopy copy, NodePlace to) =>
        HandedCopy.Give(to, copy.Source, copy.Note, copy.Keys, acceptsDamage: false);

    private static async Task<IncomingStage?> StageAsync(Lender any) =>
        (await any.AskAsync(new GetIncomingOrganization(), any.Operator))?.Stage;

    private async Task FailOnceAsync(string? database, string refuse, string allow)
    {
        await using var host = new TestHost(database);
        var neighbour = await Lender.FoundAsync(await host.StartAsync(), number: 2, hasProject: false);
        var accounts = host.Node.Tenancy.Tables.Accounts;
        accounts.Change(tables => tables.Run(refuse));
        Hand(office.Copy, host.Place);
        await host.Node.AdvanceAsync(Minute);

        Assert.Equal(IncomingStage.Failed, await StageAsync(neighbour));
        Assert.DoesNotContain(host.Rows(), row => row.Contains(Tenant.Value));
        Assert.DoesNotContain(Tenant, host.Node.PersonKeys.Ring.Owners);

        accounts.Change(tables => tables.Run(allow));
        Hand(office.Copy, host.Place);
        await host.Node.AdvanceAsync(Minute);

        Assert.Equal(IncomingStage.Done, await StageAsync(neighbour));
        Assert.NotNull(await host.Node.Get<UserAccounts>().FindAsync(office.Signed.InvestorId));
        await host.Find(office.Lender).LendAsync(office.Borrower);
        await host.Node.IdleAsync();
        Assert.False(TestBackup.Of(host.Place.Folder, database).Note.IsDamaged);
    }
}
