using System.Net;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Record;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Erasures;
using Growr.Features.Investing;
using Growr.Features.Loans;
using Growr.Features.Operating;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Custody;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Backup;

/// <summary>An old backup opens with the newest keys, and those who were erased in between stay erased.</summary>
public sealed class NewerKeysTests
{
    [Theory, Slow]
    [InlineData(false), InlineData(true)]
    public async Task Erased_people_stay_erased_and_their_loans_can_be_repaid_again(bool hasOwnKeys)
    {
        await using var house = new LendingHouse();
        var tenant = new TenantId(house.Organization);
        var (erased, person) = await house.BorrowerAsync("+254746000001");
        var loan = await house.AppliedAsync(erased, person);
        await house.PaidOutAsync(erased, loan);
        var renewed = await BorrowerAsync("+254746000002");
        var (rotated, other) = await house.BorrowerAsync("+254746000003");
        await house.AppliedAsync(rotated, other);
        var ids = await Task.WhenAll(new[] { erased, renewed, rotated, house.SecondAdmin }.Select(async client =>
            new ActorId(LendingHouse.TextOf(await client.DataAsync("{ me { id } }"), "me", "id"))));
        var guest = await house.Node.Get<GuestAccounts>().KeepAsync(tenant, new("did:key:z6Mk", "Far Away"));
        var before = await ContentAsync(house.Node, tenant, ids[2]);
        var old = TestBackup.Of(house.DataFolder);

        var later = await BorrowerAsync("+254746000004");
        await DoAsync(later, "eraseUser", $"secret: \"{ApiClient.Pin}\"", "{ userId }");
        await SettleAsync(house.Admin, loan);
        await RefundAsync(house, erased, loan);
        await house.Admin.EraseEarlyAsync(ids[0].Value, house.SecondAdmin);
        await DoAsync(renewed, "eraseRecord");
        await DoAsync(renewed, "createWallet", "", "{ did }");
        await DoAsync(rotated, "rotateRecordKey", "", "{ did }");
        await DoAsync(house.Admin, "removeMember", $"userId: \"{ids[3]}\"", "{ id }");
        await DoAsync(house.Admin, "eraseUser", $"userId: \"{ids[3]}\"", "{ userId }");
        await DoAsync(house.Operator, "rotateMasterKey");
        await house.Node.Get<GuestAccounts>().EraseAsync(guest);
        var newest = TestBackup.Of(house.DataFolder);
        Assert.Empty(newest.Note.Damage);

        using var folder = new TestFolder();
        var keys = hasOwnKeys ? old.Keys.UpdatedBy(newest.Keys) : newest.Keys;
        var said = (old with { Keys = keys }).Restore(folder.Path);
        await using var node = await OwnNode.StartAsync(house.Node.Settings with { DataFolder = folder.Path });
        await using var api = await ApiServer.StartAsync(node, new IPEndPoint(IPAddress.Loopback, 0));

        Assert.Empty(said);
        var users = await Task.WhenAll(ids.Select(node.Get<UserAccounts>().FindAsync));
        Assert.Equal([true, false, false, true], users.Select(user => user is { Status: UserStatus.Erased, Name: "" }));
        var records = await Task.WhenAll(ids[..3].Select(id => node.Wallets.Find(WalletGateway.IdOf(tenant, id))));
        Assert.Equal([true, true, false], records.Select(record => record!.IsErased));
        Assert.Equal(before, await ContentAsync(node, tenant, ids[2]));
        Assert.Empty(RepeatedMoves.In(node.PersonKeys.Custody));
        Assert.Null((await node.Get<GuestAccounts>().FindAsync(guest))!.Name);
        Assert.Empty(RepeatedErasures.In(node.PersonKeys.Custody));
        await node.BooksOf(tenant).WholeAsync();
        var admin = await new ApiClient(api.Endpoint).SignedInAsync(
            "loginByEmail", $"email: \"admin@kisumu.example\", password: \"{ApiClient.Password}\"");
        await SettleAsync((await admin.WithSecondFactorAsync(house.Clock)).Client, loan);
        var next = TestBackup.Of(folder.Path);
        Assert.Empty(next.Note.Damage);
        Assert.Equal(3, next.Keys.Erasures.Count(one => one.Part == ErasedPart.Account));

        Task<ApiClient> BorrowerAsync(string phone) => house.MemberAsync("BORROWER", phone);
    }

    [Fact, Slow]
    public async Task A_backup_by_hand_is_restored_with_the_newest_keys_of_its_folder()
    {
        await using var host = new TestHost();
        var lender = await Lender.FoundAsync(await host.StartAsync(), hasProject: false);
        var member = await lender.BorrowerAsync();
        using var folder = new TestFolder();
        string[] passphrase = ["--passphrase-file", folder.Write("passphrase", "four random words here")];
        var old = await BackUpAsync("growr-20260101-000000.tar.gz");
        await lender.DoAsync(new EraseUser(member.Id));
        await BackUpAsync("growr-20260102-000000.tar.gz");
        await BackUpAsync($"growr-20260103-000000-{lender.Tenant}.tar.gz", "--organization", lender.Tenant.Value);
        var restored = Path.Combine(folder.Path, "restored");

        Assert.Equal(0, (await InProcess.RunAsync(["restore", old, "--data", restored, .. passphrase])).ExitCode);

        var keys = new CustodyFolder(Path.Combine(restored, "custody"));
        Assert.Contains(RepeatedErasures.In(keys), erasure => erasure.Person == member.Id);

        async Task<string> BackUpAsync(string name, params string[] more)
        {
            await host.Node.IdleAsync();
            var file = Path.Combine(folder.Path, name);
            string[] backup = ["backup", "--data", host.Place.Folder, "--to", file, .. more, .. passphrase];
            Assert.Equal(0, (await InProcess.RunAsync(backup)).ExitCode);
            return file;
        }
    }

    private static async Task<string[]> ContentAsync(GrowrNode node, TenantId tenant, ActorId person)
    {
        using var record = await node.Wallets.OpenAsync(WalletGateway.IdOf(tenant, person));
        var loan = Assert.Single(await node.Get<LoanLookup>().LoansOfAsync(tenant, person));
        return [loan.Key.Value, .. record!.Credentials.Select(one => one.Id)];
    }

    private static async Task SettleAsync(ApiClient admin, string loan)
    {
        var query = $$"""{ loan(key: "{{loan}}") { status outstandingAmount { amount } } }""";
        var owed = LendingHouse.TextOf(await admin.DataAsync(query), "loan", "outstandingAmount", "amount");
        await DoAsync(admin, "addRepayment",
            $$"""loanKey: "{{loan}}", rail: BANK, amount: { amount: "{{owed}}", currency: "KES" }, proof: "LAST1" """
            + "isUnusual: true",
            "{ key }");
        Assert.Equal("REPAID", LendingHouse.TextOf(await admin.DataAsync(query), "loan", "status"));
    }

    private static async Task RefundAsync(LendingHouse house, ApiClient borrower, string loan)
    {
        var due = await house.Admin.DataAsync($$"""{ loan(key: "{{loan}}") { creditBalance { amount } } }""");
        var key = LendingHouse.TextOf(await DoAsync(house.Admin, "addReturn", $$"""
            loanKey: "{{loan}}", direction: REFUND,
            amount: { amount: "{{LendingHouse.TextOf(due, "loan", "creditBalance", "amount")}}", currency: "KES" }
            """, "{ key }"), "addReturn", "key");
        var code = await LendingHouse.CodeAsync(borrower, key);
        await DoAsync(house.SecondAdmin, "confirmReturn", $"key: \"{key}\", code: \"{code}\"", "{ key }");
    }

    private static Task<JsonElement> DoAsync(
        ApiClient by, string command, string arguments = "", string selection = "") =>
        by.DataAsync(
            $$"""mutation { {{command}}(commandId: "{{Ids.NewRandom()}}" {{arguments}}) {{selection}} }""");
}
