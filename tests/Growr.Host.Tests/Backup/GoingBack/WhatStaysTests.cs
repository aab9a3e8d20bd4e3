using Growr.Actors.Accounting;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounting;
using Growr.Features.Accounts.Approving;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Features.Core.Store;
using Growr.Features.Credentials;
using Growr.Features.Guarantees;
using Growr.Features.Help;
using Growr.Features.Investing;
using Growr.Features.Network.Guests;
using Growr.Features.Newcomers;
using Growr.Features.Nostr;
using Growr.Features.Sheets;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Features.Core.Pictures;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Features.Imports;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Backup;

/// <summary>What people have withdrawn, decided, signed or received since a backup outlasts going back to it.</summary>
[Slow]
public sealed class WhatStaysTests : IAsyncLifetime
{
    private readonly TestHost _host = new();
    private Lender _lender = null!;
    private Member _member = null!;

    private GrowrNode Node => _host.Node;

    private AccountsStore Store => Node.Get<AccountsStore>();

    public async ValueTask InitializeAsync()
    {
        _lender = await Lender.FoundAsync(await _host.StartAsync());
        _member = await _lender.BorrowerAsync();
    }

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Fact]
    public async Task A_withdrawn_or_used_consent_and_a_deleted_credential_do_not_return_nor_at_the_undo()
    {
        foreach (var purpose in (string[])["withdrawn", "used", "open"])
            await _lender.DoAsync(new GrantConsent(
                new() { Audience = "did:web:bank.example", Purpose = purpose, Types = ["kyc"], Until = Tomorrow },
                Lender.Pin), _member.Caller);
        var consents = (await RecordAsync()).Consents;
        var backup = await Node.BackUpAsync();
        await _lender.DoAsync(new RevokeConsent(consents[0].Id), _member.Caller);
        (await Node.Wallets.Send(new CreditRecordCommands.NoteUse(WalletGateway.IdOf(_lender.Tenant, _member.Id),
            new("use"), _lender.Admin.User, consents[1].Audience, "used", ["kyc"], consents[1].Id))).OrThrow();
        var credential = (await _lender.AskAsync(new ListVC(), _member.Caller)).Single().Id;
        await _lender.DoAsync(new DeleteVC(credential), _member.Caller);

        await GoBackAsync(backup);

        Assert.Equal(["open"], await InForceAsync());
        Assert.Empty(await _lender.AskAsync(new ListVC(), _member.Caller));
        await _lender.DoAsync(new RevokeConsent(consents[2].Id), _member.Caller);
        await UndoAsync();
        Assert.Empty(await InForceAsync());
        Assert.Single((await RecordAsync()).Uses);

        Task<RecordOverview> RecordAsync() => _lender.AskAsync(new GetCreditRecord(), _member.Caller);

        async Task<IEnumerable<string>> InForceAsync() =>
            (await RecordAsync()).Consents.Where(one => one.IsInForce(Node.Now)).Select(one => one.Purpose);
    }

    [Fact]
    public async Task A_pledge_stays_ended_declined_or_signed()
    {
        var (signs, declines) = (await _lender.BorrowerAsync("Amina Yusuf"), await _lender.BorrowerAsync("Beth Ouma"));
        var group = await _lender.GroupAsync("4000", _member, signs, declines);
        await _lender.PledgeAsync(_member);
        var backup = await Node.BackUpAsync();
        await _lender.PledgeAsync(signs);
        await _lender.DoAsync(new EndPledge(), _member.Caller);
        await _lender.DoAsync(new DeclinePledge(), declines.Caller);

        await GoBackAsync(backup);

        var members = await Node.Get<Pledges>().OfGroupAsync(_lender.Tenant, group.Id);
        Assert.Equal(signs.Id, Assert.Single(members, one => one.Signed is not null).UserId);
        Assert.Equal(declines.Id, Assert.Single(members, one => one.HasDeclined).UserId);
        Assert.Equal(2, (await _lender.AskAsync(new GetPledgePaper(signs.Id)))!.Signatures.Length);
    }

    [Fact]
    public async Task A_removed_photo_or_contact_is_not_published_again()
    {
        await _lender.Gate.HandleFileAsync(_lender.Admin, LenderPictures.Setting, call => call.Get<LenderPictures>()
            .SetAsync(call, LenderPictureKind.Photo, Camera.Sent(Camera.Noise(8, 8))));
        await _lender.DoAsync(new SetPublicContact("Call Grace on 0722 123 456"));
        var backup = await Node.BackUpAsync();
        await _lender.DoAsync(new RemoveLenderPicture(_lender.Tenant, LenderPictureKind.Photo), _lender.Operator);
        await _lender.DoAsync(new SetPublicContact());

        await GoBackAsync(backup);

        Assert.Empty(await _lender.AskAsync(new ListLenderPictures([_lender.Tenant])));
        Assert.Null(await _lender.AskAsync(new GetPublicContact(_lender.Project)));
    }

    [Fact]
    public async Task Limits_provisions_and_the_reasons_of_an_admin_who_decided_alone_stay()
    {
        var admin = await _lender.AdminAsync(by: _lender.Operator);
        await _lender.ChooseAsync(ApprovalPolicy.Sole);
        var backup = await Node.BackUpAsync();
        var alone = new SoleApproval(WalletOffice.Password, "The board has agreed.");
        var limit = new SetGuaranteeLimit(Lender.Kes("100"), _member.Id);
        var table = new SetProvisionTable(ProvisionTable.Kenya with { SuspendFromDays = 900 });
        await _lender.DoAsync(limit, admin);
        await _lender.DoAsync(limit with { Approval = alone }, admin);
        await _lender.DoAsync(table, admin);
        await _lender.DoAsync(table with { Approval = alone }, admin);

        await GoBackAsync(backup, async () =>
        {
            var approval = new ApproveGoingBack(_lender.GoingBack().Id);
            await _lender.DoAsync(approval, admin);
            await _lender.DoAsync(approval with { Approval = alone }, admin);
            await Node.IdleAsync();
        });

        Assert.Equal(limit.Amount, (await _lender.AskAsync(new GetGuaranteeLimit(_member.Id))).Amount);
        Assert.Equal(900, (await _lender.AskAsync(new GetProvisionTable())).SuspendFromDays);
        Assert.Contains((await _lender.AskAsync(new ListSoleDecisions())).Edges, edge =>
            (edge.Node.Decision, edge.Node.Reason) == (ApprovalRule.SettingProvisions.Name, "The board has agreed."));
    }

    [Fact]
    public async Task Messages_and_requests_for_help_stay_with_their_borrower_who_brings_them_back_at_the_undo()
    {
        var backup = await Node.BackUpAsync();
        var newcomer = await _lender.BorrowerAsync();
        foreach (var one in (Member[])[_member, newcomer])
        {
            await _lender.DoAsync(new AskForHelp(HelpKind.Question), one.Caller);
            await Node.Get<Outbox>().NoteAsync(one.Id.Value, "receipt", MessageKind.News, null);
        }

        await GoBackAsync(backup);

        Assert.Single((await _lender.AskAsync(new ListHelpRequests())).Edges);
        Assert.Equal([_member.Id.Value], await TextedAsync());
        await UndoAsync();
        Assert.Equal(2, (await _lender.AskAsync(new ListHelpRequests())).Edges.Count());
        Assert.Equal(2, (await TextedAsync()).Count);

        Task<List<string>> TextedAsync() => Store.DoAsync(db =>
            db.SentMessages.Where(row => row.Kind == MessageKind.News).Select(row => row.UserId).ToListAsync());
    }

    [Fact]
    public async Task The_signed_agreement_of_a_lost_loan_stays_unless_it_is_damaged()
    {
        var backup = await Node.BackUpAsync();
        var sound = (await _lender.LoanAsync(await _lender.LendAsync(_member))).Signature!.ContractHash;
        var damaged = (await _lender.LoanAsync(await _lender.SignedAsync())).Signature!.ContractHash;
        var signed = Node.Documents.Find(_lender.Tenant, sound);
        File.WriteAllText(_host.Place.In($"{NodeFolder.DocumentsName}/{_lender.Tenant}/{damaged}.json"), "{");

        await GoBackAsync(backup);

        Assert.Equal([sound], Node.Documents.HashesOf(_lender.Tenant));
        Assert.Equivalent(signed, Node.Documents.Find(_lender.Tenant, sound));
    }

    [Fact]
    public async Task The_books_of_investors_stay_known_so_that_deleting_the_organization_finds_them()
    {
        var backup = await Node.BackUpAsync();
        await Node.Get<InvestorsBooks>().WriteAsync(Node.FindOrganization(_lender.Tenant)!, _lender.Project);

        await GoBackAsync(backup);

        Assert.True(Assert.Single(await Store.DoAsync(db => db.Set<InvestorsBookRow>().ToListAsync())).IsClosed);
    }

    [Fact]
    public async Task A_project_keeps_its_Nostr_name_and_its_replies_stay_hidden()
    {
        var backup = await Node.BackUpAsync();
        foreach (var (key, name) in new[] { (_lender.Project, "goats"), (await _lender.ProjectAsync("Bees"), "bees") })
            await Store.DoAsync(db => Task.FromResult(db.NostrProfiles.Add(new()
            {
                TenantId = _lender.Tenant.Value,
                ProjectKey = key.Value,
                Name = name,
                HidesReplies = true,
            }).Entity));

        await GoBackAsync(backup);

        var profile = Assert.Single(await Store.DoAsync(db => db.NostrProfiles.ToListAsync()));
        Assert.Equal(("goats", true), (profile.Name, profile.HidesReplies));
    }

    private DateTimeOffset Tomorrow => Node.Now.AddDays(1);

    [Fact]
    public async Task Held_money_keeps_its_member_and_its_list_is_known_after_going_back_and_after_a_move()
    {
        var payroll = await Payroll.OpenAsync(_lender, _host.Clock.Today);
        var posted = (await payroll.PostAsync(RepaymentImportTests.List)).Transfer!;
        await using var next = new TestHost();

        await GoBackAsync(await Node.BackUpAsync());
        TestMove.Run(_host.Place, _lender.Tenant, next.Place, _host.Clock);
        await next.StartAsync();

        foreach (var lender in (Lender[])[_lender, next.Find(_lender)])
        {
            var again = await new Payroll(lender, payroll.PaidOn).CheckAsync(RepaymentImportTests.List);
            Assert.Equal(3, again.Counts["KNOWN"]);
            Assert.Equal(posted.Members.Select(member => (member.Borrower.Id, member.Held)),
                again.Transfer!.Members.Select(member => (member.Borrower.Id, member.Held)));
        }
    }

    private async Task GoBackAsync(TestBackup backup, Func<Task>? approve = null)
    {
        await _lender.AskToGoBackAsync(backup);
        await (approve ?? _lender.ApproveAsync)();
        await AssertSoundAsync();
    }

    private async Task UndoAsync()
    {
        var kept = _lender.GoingBack().KeptIn!;
        Node.Hand(_lender.Tenant, HandedCopy.ArchiveIn(kept), HandedCopy.KeysIn(kept, Node.Keys));
        await Node.AdvanceAsync(TimeSpan.FromMinutes(1));
        await _lender.ApproveAsync();
        await AssertSoundAsync();
    }

    private async Task AssertSoundAsync()
    {
        Assert.True(_lender.GoingBack().Stage == GoingBackStage.Done, _host.Log.Faults);
        await Node.BackUpAsync();
        Assert.Empty(_host.Log.Errors);
    }
}
