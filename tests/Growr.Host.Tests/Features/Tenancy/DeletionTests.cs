using System.Net;
using System.Security.Cryptography;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Status;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Accounts.Social;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Operating;
using Growr.Host.Tests.Backup;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Node.Documents;
using Growr.Node.Custody;
using Growr.Node.Lists;
using Growr.Node.Running;
using Growr.Node.Tenancy;
using Microsoft.EntityFrameworkCore;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

namespace Growr.Host.Tests.Features.Tenancy;

public sealed class DeletionTests(LendingHouse shared, PostgresServer server) : IClassFixture<LendingHouse>
{
    [Theory, Requires(Need.PostgreSql)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Nothing_of_a_deleted_organization_is_left_or_stored_again_while_another_works(bool isPostgreSql)
    {
        await using var house = new LendingHouse { Database = isPostgreSql ? await server.NewDatabaseAsync() : null };
        var gate = house.Gate;
        var (id, remains) = (house.Organization, new Remains(house.DataFolder, house.Database));
        var canaries = await FillAndSettleAsync(house, gate);
        Assert.Empty(Filled.Except(remains.Tables(canaries)));
        Assert.Empty(FilledFiles.Except(remains.Files(canaries).Select(path => path.Split('/')[0])));

        var deleting = house.Operator.DeleteAsync(id, "Kisumu");
        for (var number = 0; !deleting.IsCompleted; number++)
            await house.Stranger.ProjectAsync($"Camels {number}");
        await deleting;
        await AssertNothingIsStoredAsync(house, gate);

        await house.Stranger.ProjectAsync("Afterwards");
        Assert.False(await house.Agent.IsInAsync());
        Assert.Equal(Codes.Duplicate, await house.Operator.CodeAsync(Create("Kisumu")));
        Assert.Empty(remains.Tables([.. canaries.SkipLast(1), "LateCanary"]));
        // The last one is the ID of an admin whom the operator has confirmed.
        Assert.Equal(["audit"], remains.Tables(canaries[^1]));
        // The operators' own audit log says what they did to it, and they need its last bill.
        await gate.Get<RequestCounter>().RunNowAsync(default);
        Assert.Equal(["audit", "growr_closed", "growr_deletion", "usage_counts"], remains.Tables(id));
        Assert.Empty(remains.Files([.. canaries.SkipLast(1)]));
    }

    [Fact]
    public async Task A_deletion_that_looks_like_a_mistake_is_refused()
    {
        var (borrower, person) = await shared.BorrowerAsync("+254726000001");
        await shared.PaidOutAsync(borrower, await shared.AppliedAsync(borrower, person));
        Assert.Contains("No such organization", await RefusalAsync("unknown", "Kisumu"));
        Assert.Contains("Only a suspended", await RefusalAsync(shared.Organization, "Kisumu"));
        await shared.Operator.SuspendAsync(shared.Organization);
        Assert.Contains("is not called", await RefusalAsync(shared.Organization, "Nakuru"));
        Assert.Contains("(open loans: 1, projects that owe capital: 1)",
            await RefusalAsync(shared.Organization, "Kisumu"));
        Assert.True(await borrower.IsInAsync());

        async Task<string> RefusalAsync(string id, string name) =>
            $"{await shared.Operator.AskAsync(Delete(id, name))}";
    }

    [Fact]
    public async Task A_sandbox_is_deleted_with_its_capital_and_a_repeat_gets_the_same_answer()
    {
        var (id, admin) = await shared.OrganizationAsync("Trial", isSandbox: true);
        await shared.ProjectAsync("Hens", by: admin);
        await shared.Operator.SuspendAsync(id);
        var command = Delete(id, "Trial");
        var first = await shared.Operator.DataAsync(command);
        shared.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal($"{first}", $"{await shared.Operator.DataAsync(command)}");
    }

    [Fact]
    public async Task A_deleted_issuer_vouches_for_no_credential()
    {
        var (id, _) = await shared.OrganizationAsync("Issuer");
        var (tenant, place) = (new TenantId(id), new Uri(shared.Public.Endpoint, $"/status-lists/{id}/1"));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync());
        await shared.Operator.DeleteAsync(id, "Issuer");
        // Made again from no events, its list would call every revoked credential valid.
        await shared.Node.StatusLists.RefreshAsync(tenant);
        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync());
        Assert.Null(((IStatusListSource)shared.Node.Verifiers).Find(shared.Node.StatusLists.UriOf(tenant)));
        Assert.Null(shared.Node.StatusLists.ListOf(tenant));

        async Task<HttpStatusCode> StatusAsync() =>
            (await shared.Public.SendAsync(null, method: HttpMethod.Get, to: place)).StatusCode;
    }

    [Fact]
    public async Task An_older_backup_opens_with_newer_keys_and_does_not_bring_the_organization_back()
    {
        using var folder = new TestFolder();
        var (id, _) = await shared.OrganizationAsync("Restored");
        var before = TestBackup.Of(shared.DataFolder);
        await shared.Operator.DeleteAsync(id, "Restored");
        var data = Path.Combine(folder.Path, "data");
        var newer = TestBackup.Of(shared.DataFolder).Keys;
        Assert.Contains(new TenantId(id), KeyRing.DestroyedIn(before.Keys.UpdatedBy(newer)));
        (before with { Keys = newer }).Restore(data);

        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = data });
        Assert.DoesNotContain(node.Organizations, one => one.Name == "Restored");
        await Wait.UntilAsync(() => node.Tenancy.Deletions.Find(new TenantId(id))!.FinishedAt is not null);
        Assert.Empty(new Remains(data, null).Tables($"{id}/"));
    }

    [Fact, Slow]
    public async Task Checkpoints_that_an_older_release_left_when_it_deleted_are_removed_at_the_next_start()
    {
        using var folder = new TestFolder();
        var (id, _) = await shared.OrganizationAsync("Left");
        await shared.Operator.DeleteAsync(id, "Left");
        var data = Path.Combine(folder.Path, "data");
        TestBackup.Of(shared.DataFolder).Restore(data);
        using var left = new CheckpointTables(new SqliteDatabase($"{data}/journal.db"));
        new ListTables(left, new(id), new([])).Open();

        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = data });
        await Wait.UntilAsync(() => node.Tenancy.Deletions.IsPurgedHere(new TenantId(id)));
        Assert.Null(ListSql.Read(left, new(id), ListTables.MarkIn).Mark);
    }

    /// <returns>Texts that only this organization has.</returns>
    private static async Task<string[]> FillAndSettleAsync(LendingHouse house, Gate gate)
    {
        var (borrower, person) = await house.BorrowerAsync("+254726000001");
        var loan = await house.AppliedAsync(borrower, person);
        await house.SignedAsync(borrower, loan);
        await house.Admin.DataAsync(Change("cancelLoan", $"key: \"{loan}\", reason: \"closing\""));
        await house.ConfirmFundingAsync(house.Project, await house.PayBackAsync(house.Project, null!, "1000000"));
        var kept = await (await house.KeptBorrowerAsync("+254726000002", "Akinyi")).IdAsync();
        var (admin, _, _) = await house.SecondAdmin.WithSecondFactorAsync(house.Clock);
        await Task.WhenAll(Enumerable.Range(0, RowPurge.RowsMax).Select(_ =>
            gate.Get<AuditLog>()
                .AppendAsync(new TenantId(house.Organization), new ActorId(kept), "x", null, AuditLog.Done)));
        var session = await gate.Get<AccountsStore>().DoAsync(db =>
        {
            db.SocialAccounts.Add(new() { Hash = "social", UserId = kept });
            db.Identities.Add(new() { Hash = "identity", UserId = kept });
            db.Dispatches.Add(new()
            {
                UserId = kept,
                Command = "c",
                FromTenant = "",
                Channel = default,
                DueAt = house.Clock.GetUtcNow().AddDays(1),
            });
            return db.Sessions.FirstAsync(row => row.UserId == kept);
        });
        return
        [
            "Kisumu", "Dairy goats", $"{house.Organization}/", loan, kept, session.Id, await borrower.IdAsync(),
            await admin.IdAsync(),
        ];
    }

    /// <summary>As requests would that were under way.</summary>
    private static async Task AssertNothingIsStoredAsync(LendingHouse house, Gate gate)
    {
        var (node, tenant, late) = (house.Node, new TenantId(house.Organization), new ActorId("LateCanary"));
        // Loaded first: many failures in a row must not close the journal for others.
        var issuers = Enumerable.Range(0, 20).Select(n => EntityId.Of(tenant, EntityKinds.Issuers, $"i{n}")).ToList();
        await Task.WhenAll(issuers.Select(issuer => node.Entities.HasDone(issuer, new CommandId("c"))));
        var replies = await Task.WhenAll(issuers.Select(issuer =>
            node.Entities.Send(new IssuerCommands.RotateKey(issuer, new CommandId("c"), late))));
        Assert.All(replies, reply => Assert.IsType<Replies.Refused>(reply));
        await gate.Get<AuditLog>().AppendAsync(tenant, late, "late", null, AuditLog.Done);
        await Assert.ThrowsAsync<DbUpdateException>(() => gate.Get<Subjects>().NoteAsync(tenant, "did", late));
        Assert.Throws<CryptographicException>(() => node.PersonKeys.Add(tenant, late));
        Assert.Throws<InvalidOperationException>(() =>
            node.Documents.Keep(tenant, new SignableDocument("Late", [1]), () => []));
    }

    private static readonly string[] FilledFiles = ["cores", "custody", "documents", "organizations.json"];

    private static readonly string[] Filled =
    [
        "audit", "dispatches", "identities", "journal", "recovery_codes", "refresh_tokens", "sessions",
        "social_accounts", "subjects", "users",
    ];
}
