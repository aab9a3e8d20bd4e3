using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Credentials;
using Growr.Features.Erasures;
using Growr.Features.Integrations;
using Growr.Features.Loans;
using Growr.Features.Operating;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rates;
using Growr.Features.Timelines;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Backup.Scheduled;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Node.Custody;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;
using static Growr.Host.Tests.Backup.Leaving.LeavingSteps;

namespace Growr.Host.Tests.Backup;

/// <summary>One organization goes back to a backup while its node runs.</summary>
[Slow]
public sealed class GoingBackTests(PostgresServer server)
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task It_goes_back_to_an_automatic_backup_under_new_books_and_the_same_command_undoes_that()
    {
        await using var office = await BackedUpOffice.OpenAsync();
        var node = office.Node;
        var lender = office.Lender;
        var neighbour = await Lender.FoundAsync(lender.Gate, number: 1);
        var member = await lender.BorrowerAsync();
        var early = await lender.LendAsync(member);
        await office.UseKeyAsync();
        var newcomer = await lender.BorrowerAsync();
        var late = await lender.LendAsync(newcomer);
        var ofNode = await node.Get<SecretHasher>().HashAsync(MembershipRules.Node, newcomer.Id.Value, Lender.Pin);
        await node.Get<AccountsStore>().DoAsync(async db =>
            (await db.Users.FindAsync(newcomer.Id.Value))!.SecretHash = ofNode);
        var others = await neighbour.LendAsync(await neighbour.BorrowerAsync());
        await node.IdleAsync();
        var before = node.BooksOf(lender.Tenant).Handles.Where(book => book.Kind.IsPublic)
            .ToDictionary(book => book.Key, book => (long)book.Core.Head.LengthBlocks);
        string[] target = ["--data", node.Settings.DataFolder, "--organization", lender.Tenant.Value];

        Assert.Empty((await office.RunAsync(["restore", office.Place, .. target])).Errors);
        await node.AdvanceAsync(Minute);
        Assert.Equal([early, late], await lender.LoansAsync());
        await lender.ApproveAsync();

        Assert.Equal(GoingBackStage.Done, lender.GoingBack().Stage);
        Assert.Null(node.FindOrganization(lender.Tenant)!.MovedAt);
        Assert.Equal([early], await lender.LoansAsync());
        Assert.Null(await lender.AskAsync(new GetLoan(late)));
        Assert.Equal([others], await neighbour.LoansAsync());
        Assert.Null(await neighbour.AskAsync(new GetRestoreChecklist()));
        Assert.Equal([RestoreTask.Integrations, RestoreTask.Entries, RestoreTask.Months, RestoreTask.Investors],
            (await lender.AskAsync(new GetRestoreChecklist()))!.Open);
        Assert.Empty(node.BooksOf(lender.Tenant).Handles.Select(book => book.Key).Intersect(before.Keys));
        Assert.Equal(before, node.FindOrganization(lender.Tenant)!.ClosedBooks!.Value
            .ToDictionary(book => node.Keys.ListingOf(lender.Tenant, book).Key, book => book.LengthBlocks));
        await lender.LendAsync(member);
        await node.BackUpAsync();

        Assert.Empty((await InProcess.RunAsync(["restore", lender.GoingBack().KeptIn!, .. target])).Errors);
        await node.AdvanceAsync(Minute);
        await lender.ApproveAsync();

        Assert.Equal([early, late], await lender.LoansAsync());
        await lender.DoAsync(new LoginByPhone(newcomer.Phone, Lender.Pin), Caller.Public);
        await node.BackUpAsync();
        await node.AdvanceAsync(GoingBackFolder.KeptFor);
        Assert.Empty(GoingBackFolder.All(NodePlace.Of(node.Settings)));
        Assert.Empty(office.Portal.Log.Errors);
    }

    [Theory, InlineData(false), InlineData(true)]
    public Task Blocks_revocations_erasures_and_the_audit_log_carry_over(bool isOlder) => CarryOverAsync(null, isOlder);

    [Fact, Requires(Need.PostgreSql)]
    public async Task They_carry_over_on_PostgreSQL() => await CarryOverAsync(await server.NewDatabaseAsync(), false);

    [Fact]
    public async Task Payouts_are_held_and_a_repeat_of_lost_work_is_carried_out_once()
    {
        await using var office = new CopiedOffice();
        await office.InitializeAsync();
        var lender = office.Lender;
        var repayment = new AddRepayment(office.Loan, Lender.Kes("500"), PaymentRail.Bank, "slip-1");
        var owed = await OwedAsync();
        await lender.Gate.DoAsync(lender.Admin, "slip", repayment);
        var owedAfter = await OwedAsync();

        office.Host.Node.Hand(lender.Tenant, office.Copy.Source, office.Copy.Keys);
        await office.Host.Node.AdvanceAsync(Minute);
        await lender.ApproveAsync();

        Assert.Equal(owed, await OwedAsync());
        Assert.Single(await lender.AskAsync(new ListRestoreHolds()));
        Assert.Single(await lender.AskAsync(new ListRails()), rail => rail.IsPaused);
        await lender.Gate.DoAsync(lender.Admin, "slip", repayment);
        await lender.Gate.DoAsync(lender.Admin, "slip", repayment);
        Assert.Equal(owedAfter, await OwedAsync());
        await office.Host.Node.BackUpAsync();
        Assert.Empty(office.Host.Log.Errors);

        async Task<Money> OwedAsync() => (await lender.AskAsync(new GetPayoff(office.Loan)))!.Amount;
    }

    [Fact]
    public async Task Lost_proposals_and_changes_of_accounts_can_be_resent_and_kept_ones_stay_repeats()
    {
        await using var host = new TestHost();
        var lender = await Lender.FoundAsync(await host.StartAsync());
        var member = await lender.BorrowerAsync();
        var invited = await lender.InviteAsync("Akinyi");
        var agent = (await lender.InviteAsync("Otieno", UserType.OriginatorAgent)).Member;
        await NoteAsync("kept");
        await host.Node.AdvanceAsync(Minute);
        var copy = TestMove.Copy(host.Place, lender.Tenant, host.Clock);
        await host.Node.AdvanceAsync(Minute);
        var newcomer = await lender.RegisterAsync(invited);
        await SendAsync();
        host.Node.Hand(lender.Tenant, copy.Source, copy.Keys);
        await host.Node.AdvanceAsync(Minute);
        await lender.ApproveAsync();
        Assert.Empty(await host.Node.Get<ExchangeRates>().ProposalsAsync(lender.Tenant));

        await NoteAsync("kept");
        await SendAsync();
        await SendAsync();

        Assert.Single(await host.Node.Get<ExchangeRates>().ProposalsAsync(lender.Tenant));
        Assert.Equal(agent.Id, (await host.Node.Get<UserAccounts>().FindAsync(newcomer.Id))!.AgentId);
        Assert.Equal(2, await host.Node.Get<AccountsStore>().DoAsync(db => db.Notes.CountAsync()));

        Task NoteAsync(string text) => lender.Gate.DoAsync(lender.Admin, text, new AddNote(member.Id, text));

        async Task SendAsync()
        {
            await NoteAsync("lost");
            await lender.Gate.DoAsync(lender.Admin, "agent", new AssignBorrower(invited.Member.Id, agent.Id));
            await lender.Gate.DoAsync(lender.Admin, "rate", new SetExchangeRate("USD", Currency.Parse("KES"), "129.5"));
        }
    }

    [Fact]
    public async Task Without_approval_it_waits_seven_days_also_across_a_restart_and_then_closes_those_days()
    {
        await using var host = new TestHost();
        var lender = await Lender.FoundAsync(await host.StartAsync());
        var member = await lender.BorrowerAsync();
        var backup = await host.Node.BackUpAsync();
        await lender.LendAsync(member);
        await lender.AskToGoBackAsync(backup);
        await RefusesAsync(Codes.Conflict, lender.DoAsync(new ApproveGoingBack("another")));
        await RefusesAsync(
            Codes.Forbidden, lender.DoAsync(new ApproveGoingBack(lender.GoingBack().Id), lender.Operator));
        await host.StopAsync();
        await host.StartAsync();
        lender = host.Find(lender);
        await using var days = DayJob.StartAll(host.Node);

        await host.Node.AdvanceAsync(GoingBack.Notice - Minute);
        Assert.Single(await lender.LoansAsync());
        await host.Node.AdvanceAsync(Minute);

        Assert.Empty(await lender.LoansAsync());
        Assert.Equal(host.Clock.Today, await host.Node.Dates.OfAsync(lender.Tenant));
        Assert.Empty(host.Log.Errors);
    }

    [Fact]
    public async Task One_person_cannot_approve_it_and_a_cancelled_request_cannot_be_approved()
    {
        await using var host = new TestHost();
        var lender = await Lender.FoundAsync(await host.StartAsync(), hasProject: false);
        var grace = await lender.AdminAsync(by: lender.Operator);
        var herOther = await lender.AdminAsync(by: grace);
        await lender.AskToGoBackAsync(await host.Node.BackUpAsync());
        var approval = new ApproveGoingBack(lender.GoingBack().Id);

        Assert.False(await lender.DoAsync(approval, grace));
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(approval, herOther));
        await lender.DoAsync(new CancelGoingBack(lender.Tenant, approval.Id), lender.Operator);
        await RefusesAsync(Codes.Conflict, lender.DoAsync(approval, lender.SecondAdmin));
    }

    [Fact]
    public Task The_pages_ask_the_admins_and_show_the_operator_each_step() => PlayAsync(new());

    [Fact]
    public async Task While_it_goes_back_its_people_get_a_page_that_says_so_and_what_to_do()
    {
        await using var portal = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await Lender.FoundAsync(portal.Api.Gate, hasProject: false);
        var admin = await (await new Scene(new(), portal, lender).OpenAsync()).BrowserAsync();
        admin.Accept = "application/xhtml+xml";
        GoingBackStep[] steps =
        [
            new GoingBackStep.Ask("a", portal.Node.Now) { Command = new("ask") },
            new GoingBackStep.Allow("a") { Command = new("allow") },
            new GoingBackStep.Stop("a") { Command = new("stop") },
        ];
        await portal.Node.IdleAsync();
        foreach (var step in steps)
            portal.Node.Folder.Organizations.Change(lender.Tenant, step, portal.Node.Now).OrThrow();

        var page = await admin.GetAsync("office/settings/backups");

        Assert.All(["Your organization is going back to a backup", "Sign in again in a few minutes"], page.Says);
        Assert.DoesNotContain("cannot be shown", page.Text);
    }

    internal static async Task PlayAsync(FormWalk walk)
    {
        await using var portal = await PortalNode.StartAsync(clock: new TestClock());
        var lender = await Lender.FoundAsync(portal.Api.Gate, hasProject: false);
        var scene = await new Scene(walk, portal, lender).OpenAsync();
        var host = await scene.OperatorAsync();
        var page = $"node/organizations/{lender.Tenant}";
        var backup = await portal.Node.BackUpAsync();

        await lender.AskToGoBackAsync(backup);
        (await (await scene.BrowserAsync(host)).GetAsync(page)).Says("waits for the approval of its admins");
        await scene.SendAsync(host, page, "stay");
        (await (await scene.BrowserAsync(host)).GetAsync(page)).Says("Going back was cancelled");

        await lender.AskToGoBackAsync(backup);
        (await (await scene.BrowserAsync()).GetAsync("office")).Says("wants to take your organization back");
        await scene.SendAsync(scene.Admin, "office/settings/backups", "back");
        Assert.True(await lender.DoAsync(new ApproveGoingBack(lender.GoingBack().Id), lender.SecondAdmin));
        await portal.Node.IdleAsync();
        Assert.All(["It has gone back", "kept-"], (await (await scene.BrowserAsync(host)).GetAsync(page)).Says);
    }

    private static async Task CarryOverAsync(string? database, bool isOlder)
    {
        await using var host = new TestHost(database)
        {
            Changed = usual => isOlder ? usual.With(new OlderOrganizations()) : usual,
        };
        var lender = await Lender.FoundAsync(await host.StartAsync());
        var node = host.Node;
        var blocked = await lender.BorrowerAsync();
        var erased = await lender.BorrowerAsync("Erased Person");
        var revoked = await lender.BorrowerAsync();
        var sound = await lender.BorrowerAsync();
        var admin = await lender.AdminAsync(lender.Operator);
        var key = await lender.DoAsync(new CreateApiKey("Reports", [default(ApiRight)], node.Now.AddDays(9)), admin);
        var backup = await node.BackUpAsync();

        var credential = (await lender.AskAsync(new ListIssued(revoked.Id))).Edges.Single().Node.Id;
        await lender.DoAsync(new RevokeVC(credential, StatusReason.Misuse));
        await lender.DoAsync(new BlockUser(blocked.Id, "Her phone was stolen."));
        await lender.DoAsync(new EraseUser(erased.Id));
        await lender.DoAsync(new RevokeApiKey(key.Id), admin);
        var keysAfter = (await lender.AskAsync(new ListApiKeys())).Edges;
        Assert.Single(keysAfter);
        await lender.DoAsync(new RotateIssuerKey());
        await lender.DoAsync(new RotateDataKey());
        var newAdmin = await lender.AdminAsync(lender.Operator);
        var newcomer = await lender.BorrowerAsync();
        await lender.AskToGoBackAsync(backup);
        var log = await AuditAsync();
        await lender.ApproveAsync();

        Assert.True(lender.GoingBack().Stage == GoingBackStage.Done, host.Log.Faults);
        Assert.Equal([$"{lender.Tenant}/dk-2"], KeyRing.DataKeysIn(node.PersonKeys.Custody)
            .Where(name => name.StartsWith(lender.Tenant.Value, StringComparison.Ordinal)));
        Assert.Equal(UserStatus.Blocked, await StatusAsync(blocked.Id));
        Assert.Equal(UserStatus.Erased, await StatusAsync(erased.Id));
        Assert.Equal(UserStatus.Active, await StatusAsync(newAdmin.User));
        Assert.Null(await StatusAsync(newcomer.Id));
        Assert.Empty(node.PersonKeys.PeopleOf(lender.Tenant).Intersect([erased.Id, newcomer.Id]));
        Assert.Equal(CredentialState.Revoked,
            (await lender.AskAsync(new ListIssued(revoked.Id))).Edges.Single().Node.State);
        Assert.Equivalent(keysAfter, (await lender.AskAsync(new ListApiKeys())).Edges);
        await lender.DoAsync(new LoginByPhone(sound.Phone, Lender.Pin), Caller.Public);
        await lender.LendAsync(sound);
        Assert.Equal(log, (await AuditAsync())[..log.Count]);
        await node.BackUpAsync();
        Assert.Empty(host.Log.Errors);

        async Task<UserStatus?> StatusAsync(ActorId id) => (await node.Get<UserAccounts>().FindAsync(id))?.Status;

        async Task<List<string>> AuditAsync()
        {
            var entries = await node.Get<AuditLog>().ReadAsync(lender.Tenant, after: 0, countMax: 1_000);
            Assert.All(entries, entry => Assert.True(entry.IsIntact));
            return entries.ConvertAll(entry => entry.Row.Action);
        }
    }
}
