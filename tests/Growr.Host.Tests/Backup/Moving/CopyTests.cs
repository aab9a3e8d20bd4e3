using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Backups.Archives;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Erasures;
using Growr.Features.Investing;
using Growr.Features.Operating;
using Growr.Features.Rails;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>A copy of one organization, and the empty node that it becomes.</summary>
public sealed class CopyTests(CopiedOffice office) : IClassFixture<CopiedOffice>
{
    private TenantId Tenant => office.Lender.Tenant;

    [Fact]
    public void A_copy_contains_no_neighbour_no_shared_key_and_no_session()
    {
        var parts = office.Copy.Parts();
        var files = parts.Concat(office.Copy.Keys.Files.Select(file => new ArchivePart(file.Key, file.Value)));
        var text = string.Concat(files.Select(file => file.Name + Encoding.UTF8.GetString(file.Content)));
        var neighbour = office.Neighbour;
        Assert.All([$"{neighbour.Tenant}", $"{neighbour.Agent.Id}", $"{neighbour.Project}",
            PersonKeyFiles.FolderOf(neighbour.Tenant)], id => Assert.DoesNotContain(id, text));
        Assert.Contains($"{office.Borrower.Id}", text);
        Assert.DoesNotContain(parts, part => part.Table is "sessions" or "refresh_tokens" or "api_keys");

        using var secret = office.Copy.Keys.OpenSecret();
        var ring = new KeyRing(secret, office.Copy.Keys);
        Assert.Equal([Tenant], ring.Owners);
        Assert.Equal(OrganizationSeeds.NamesOf(Tenant, issuerKeys: 2), ring.SeedsOf(Tenant));
        Assert.All(ring.SeedsOf(Tenant), name => Assert.True(IsSame(name), name));
        Assert.All(["identity", "custody/root", "accounts/seal", $"issuer/{Tenant}/2", $"investor/{office.Signed.Id}"],
            name => Assert.False(IsSame(name), name));

        bool IsSame(string name) => secret.Writer(name).CoreKey == office.Host.Node.Keys.Writer(name).CoreKey;
    }

    [Fact]
    public async Task The_commands_bring_it_to_an_empty_node_with_its_identity_its_figures_and_new_books()
    {
        await using var host = new TestHost();
        using var folder = new TestFolder();
        var file = Path.Combine(folder.Path, "copy");
        string[] backup = ["backup", "--data", office.Host.Place.Folder, "--to", file, "--organization"];
        (await RunAsync([.. backup, "Ahero Growers"])).Fails("takes an ID", UserError.Usage);
        (await RunAsync([.. backup, "ahero"])).Fails($"Ahero Growers has the ID {Tenant}.");
        Assert.Empty((await RunAsync([.. backup, Tenant.Value])).Errors);
        Assert.Contains($"complete: the organization {Tenant}", (await RunAsync("backup", "verify", file)).Output[0]);
        (await RunAsync("restore", file, "--data", host.Place.Folder, "--add")).Fails("not the data folder");
        var restored = await RunAsync("restore", file, "--data", host.Place.Folder);
        Assert.Empty(restored.Errors);
        Assert.Contains("whether investors have erased their accounts", string.Join(' ', restored.Output));
        (await RunAsync("restore", file, "--data", host.Place.Folder, "--add")).Fails("It is here already");

        await host.StartAsync();
        var old = office.Host.Node;
        var arrived = Assert.Single(host.Node.Organizations);
        Assert.Equal(old.Keys.DidOf(Tenant), host.Node.Keys.DidOf(Tenant));
        Assert.Equal(office.Host.PublicHashes(Tenant), host.PublicHashes(Tenant));
        Assert.Equivalent(await office.Lender.JournalAsync(), await host.Find(office.Lender).JournalAsync(), true);
        Assert.Equal(old.Documents.HashesOf(Tenant).Order(), host.Node.Documents.HashesOf(Tenant).Order());
        Assert.Equal(
            old.BooksOf(Tenant).Handles.Where(book => book.Kind.IsPublic).Select(book => book.Key),
            arrived.ClosedBooks!.Value.Select(book => host.Node.Keys.ListingOf(Tenant, book).Key));
        Assert.False(host.Node.IsPaused);
        Assert.Empty(host.Log.Errors);

        Task<GrowrResult> RunAsync(params string[] arguments) => InProcess.RunAsync(
            [.. arguments, "--passphrase-file", folder.Write("passphrase", "four random words here")]);
    }

    [Fact]
    public async Task Restored_twice_it_forks_no_book_and_pays_only_with_new_secrets_and_a_statement()
    {
        await using var first = new TestHost();
        await using var second = new TestHost();
        foreach (var host in (TestHost[])[first, second])
        {
            office.Copy.ArriveAt(host.Place);
            await host.StartAsync();
        }
        Assert.Distinct(new[] { office.Host, first, second }
            .SelectMany(host => host.Node.BooksOf(Tenant).Handles).Select(book => book.Key));

        var lender = first.Find(office.Lender);
        var rail = Assert.Single(await first.Node.Get<RailAccounts>().OfAsync(Tenant));
        Assert.Equal(["600555", "clerk"], rail.Setup.Settings.Values.Where(value => value != ""));
        Assert.Equal(Enum.GetValues<RestoreTask>(), (await lender.AskAsync(new GetRestoreChecklist()))!.Open);
        await office.ConnectAsync(lender);
        var payout = await lender.WaitingPayoutAsync(office.Borrower);
        var resume = new ResumePayouts("MPESA", "Date,Amount,Reference\n2026-01-12,-6000,OLD0000001", IsComplete: true);
        await RefusesAsync("The former host could still pay out.", lender.DoAsync(resume));
        await lender.DoAsync(new FinishRestoreTask(RestoreTask.Host));
        await RefusesAsync("statement", lender.DoAsync(new SendPayout(payout.Key), lender.SecondAdmin));
        await RefusesAsync("do not have: OLD0000001", lender.DoAsync(resume));
        await lender.BothAsync(resume with { NotForLoans = ["OLD0000001"] });
        await lender.DoAsync(new SendPayout(payout.Key), lender.SecondAdmin);
        await first.Node.IdleAsync();
        Assert.Equal(1, office.Mpesa.PayoutsOf(Tenant));
    }

    [Fact]
    public async Task Only_investors_who_have_signed_arrive_and_nobody_brings_an_operators_rights()
    {
        await using var host = new TestHost();
        office.Copy.With("users", "HasOperatorRights", 1L).ArriveAt(host.Place);
        var gate = await host.StartAsync();
        var users = gate.Get<UserAccounts>();
        Assert.False(await gate.Get<AccountsStore>().DoAsync(
            db => Task.FromResult(db.Users.Any(row => row.HasOperatorRights))));
        Assert.Null(await users.FindAsync(office.Unsigned.InvestorId));
        var investor = (await users.FindAsync(Contact.Stored(CopiedOffice.InvestorEmail)))!;
        Assert.Equal((office.Signed.InvestorId, "Ruth", UserStatus.Invited),
            (investor.Id, investor.Name, investor.Status));

        var lender = host.Find(office.Lender);
        await lender.DoAsync(new ResendInvitation(investor.Id), lender.Operator);
        var later = new TestClock(host.Node.Now.AddYears(1));
        await new Retention(gate.Get<AccountsStore>(), gate.Get<Members>(), () => true, later).CleanAsync();
        var invited = await lender.DoAsync(new ResendInvitation(investor.Id), lender.Operator);
        await lender.DoAsync(new RegisterInvited(investor.Email!, invited.Otp!, Office.Password), Caller.Public);
        var caller = new Caller(Role.Investor, investor.Id, MembershipRules.Node, "test");
        Assert.Contains((await lender.AskAsync(new FindByInvestor(), caller)).Edges,
            edge => edge.Node.Id == office.Signed.Id && edge.Node.Amount == CopiedOffice.Terms.Amount);
        var unsigned = office.Accepted;
        await RefusesAsync("accept the invitation again", lender.DoAsync(unsigned, caller));
        var again = await lender.DoAsync(new AcceptInvitation(unsigned.IntentId, CopiedOffice.Terms), caller);
        await lender.DoAsync(new SignContract(unsigned.IntentId, again.Hash, Office.Password), caller);
    }

    [Fact]
    public async Task Its_seeds_outlast_a_new_master_key_and_a_backup_and_newer_keys_erase_again()
    {
        await using var host = new TestHost();
        await using var restored = new TestHost();
        await using var third = new TestHost();
        office.Copy.ArriveAt(host.Place);
        var gate = await host.StartAsync();
        var lender = await Lender.FoundAsync(gate, number: 5, hasProject: false);
        var member = await lender.BorrowerAsync();
        var older = TestMove.Copy(host.Place, lender.Tenant, host.Clock);
        await lender.DoAsync(new EraseUser(Secret: Lender.Pin), member.Caller);
        await host.Node.AdvanceAsync(TimeSpan.FromSeconds(5));
        var newer = TestMove.Copy(host.Place, lender.Tenant, host.Clock);
        host.Node.PersonKeys.RotateMaster();
        TestBackup.Of(host.Place.Folder).Restore(restored.Place.Folder);

        TestMove.Run(restored.Place, Tenant, third.Place, host.Clock);
        (older with { Keys = older.Keys.UpdatedBy(newer.Keys) }).ArriveAt(third.Place);
        var users = (await third.StartAsync()).Get<UserAccounts>();
        Assert.Equal(office.Host.Node.Keys.DidOf(Tenant), third.Node.Keys.DidOf(Tenant));
        Assert.Equal(UserStatus.Erased, (await users.FindAsync(member.Id))!.Status);
        third.Node.PersonKeys.Ring.Destroy(Tenant);
        Assert.Empty(third.Node.PersonKeys.Ring.SeedsOf(Tenant));
    }

    private static async Task RefusesAsync(string words, Task work) =>
        Assert.Contains(words, (await Assert.ThrowsAsync<RefusedError>(() => work)).Refusal.Message);
}
