using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Record;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

public sealed class EraseUserTests(LendingHouse house)
{
    [Fact]
    public async Task With_an_open_loan_nothing_is_erased_and_nothing_new_begins()
    {
        var (borrower, person) = await house.BorrowerAsync("+254724000001");
        await house.AppliedAsync(borrower, person);
        var application = await house.ApplicationAsync(borrower, person, house.Project);
        Assert.Equal("ILLEGAL_STATE", await borrower.CodeAsync(Erase("e1", null, ApiClient.Pin)));
        var me = (await borrower.DataAsync("{ me { id name phone isRestricted } }")).GetProperty("me");
        Assert.Equal(("Some One", "+254724000001", true), (LendingHouse.TextOf(me, "name"), LendingHouse.TextOf(me, "phone"), me.GetProperty("isRestricted").GetBoolean()));
        Assert.Equal("ILLEGAL_STATE", await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }));
        Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync(Erase("e2", LendingHouse.TextOf(me, "id"), null)));
    }

    [Fact]
    public async Task A_request_that_an_open_loan_stopped_is_taken_back_by_the_borrower_or_an_admin()
    {
        var (borrower, person) = await house.BorrowerAsync("+254724000051");
        var loan = await house.AppliedAsync(borrower, person);
        var id = await IdAsync(borrower);
        foreach (var client in new[] { borrower, house.Admin })
        {
            Assert.Equal("ILLEGAL_STATE", await borrower.CodeAsync(Erase(house.NewCommand(), null, ApiClient.Pin)));
            Assert.Equal("NOT_FOUND", await house.Stranger.CodeAsync(Keep(id)));
            Assert.Equal("NOT_FOUND", await house.Agent.CodeAsync(Keep(id)));
            foreach (var _ in (int[])[1, 2])
                Assert.False((await client.DataAsync(Keep(id))).GetProperty("withdrawErasure").GetProperty("isRestricted").GetBoolean());
        }
        await borrower.DataAsync($$"""mutation { cancelLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}", reason: "another sum") { status } }""");
        await house.AppliedAsync(borrower, person);

        string Keep(string user) => $$"""mutation { withdrawErasure(commandId: "{{house.NewCommand()}}", userId: "{{user}}") { isRestricted } }""";
    }

    [Fact]
    public async Task What_was_erased_stays_erased()
    {
        var borrower = await house.MemberAsync("BORROWER", "+254724000052");
        var id = await IdAsync(borrower);
        await borrower.DataAsync(Erase("e12", null, ApiClient.Pin));
        Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync($$"""mutation { withdrawErasure(commandId: "e13", userId: "{{id}}") { isRestricted } }"""));
    }

    [Fact]
    public async Task Who_is_erased_is_out_and_nothing_tells_who_it_was()
    {
        var (borrower, person) = await house.BorrowerAsync("+254724000011");
        var id = await IdAsync(borrower);
        var loan = await house.AppliedAsync(borrower, person);
        await borrower.DataAsync($$"""mutation { cancelLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}", reason: "changed my mind") { status } }""");
        Assert.Equal("VALIDATION", await borrower.CodeAsync(Erase("e3", null, null)));
        Assert.Equal("PIN_INVALID", await borrower.CodeAsync(Erase("e3", null, "9999")));
        var receipt = (await borrower.DataAsync(Erase("e3", null, ApiClient.Pin))).GetProperty("eraseUser");
        Assert.Equal((id, 5, 4), (LendingHouse.TextOf(receipt, "userId"), receipt.GetProperty("erased").GetArrayLength(), receipt.GetProperty("kept").GetArrayLength()));
        Assert.False(await borrower.IsInAsync());
        Assert.Equal("PIN_INVALID", await house.Public.CodeAsync($$"""mutation { loginByPhone(phone: "+254724000011", pin: "{{ApiClient.Pin}}") {{ApiClient.SignedIn}} }"""));
        var left = (await house.Admin.DataAsync($$"""{ user(id: "{{id}}") { name phone email locale status agentId } }""")).GetProperty("user");
        Assert.Equal("""{"name":"","phone":null,"email":null,"locale":"","status":"ERASED","agentId":null}""", left.GetRawText());
        Assert.Equal(JsonValueKind.Null, (await house.Agent.DataAsync($$"""{ loan(key: "{{loan}}") { key } }""")).GetProperty("loan").ValueKind);
        Assert.True((await house.Node.Wallets.Find(WalletGateway.IdOf(new TenantId(house.Organization), new ActorId(id))))!.IsErased);
        Assert.Equal("CANCELLED", LendingHouse.TextOf(await house.Admin.DataAsync($$"""{ loan(key: "{{loan}}") { status } }"""), "loan", "status"));
        foreach (var (step, why) in new[] { ("blockUser", ", reason: \"A test\""), ("unblockUser", ", reason: \"A test\""), ("removeMember", "") })
            Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync($$"""mutation { {{step}}(commandId: "after-{{step}}", userId: "{{id}}"{{why}}) { status } }"""));
        Assert.NotEqual(id, await IdAsync(await house.MemberAsync("BORROWER", "+254724000011")));        // the number is free again
    }

    [Fact]
    public async Task A_key_that_a_cut_erasure_left_behind_is_destroyed_before_the_receipt()
    {
        var borrower = await house.KeptBorrowerAsync("+254724000041", "Cut");
        var id = await IdAsync(borrower);
        var record = WalletGateway.IdOf(new TenantId(house.Organization), new ActorId(id));
        Assert.IsType<Replies.Done>(await house.Node.Wallets.Send(new CreditRecordCommands.EraseRecord(record, new CommandId("cut"), new ActorId(id))));
        var left = Assert.Single((await house.Node.Wallets.Find(record))!.KeysToDestroy);
        await borrower.DataAsync(Erase("e10", null, ApiClient.Pin));
        Assert.Empty((await house.Node.Wallets.Find(record))!.KeysToDestroy);
        Assert.Null(house.Node.PersonKeys.Find(record.Tenant, new ActorId(id), left));
    }

    [Fact]
    public async Task An_admin_erases_people_of_the_own_organization_and_a_repeat_gets_the_same_receipt()
    {
        var agent = await house.MemberAsync("ORIGINATOR_AGENT", "+254724000021");
        var id = await IdAsync(agent);
        Assert.Equal("NOT_FOUND", await house.Stranger.CodeAsync(Erase("e4", id, null)));
        Assert.Equal("NOT_FOUND", await house.Operator.CodeAsync(Erase("e4", id, null)));
        Assert.Equal("NOT_FOUND", await house.Agent.CodeAsync(Erase("e4", id, null)));
        var first = (await house.Admin.DataAsync(Erase("e4", id, null))).GetRawText();
        Assert.Equal(first, (await house.Admin.DataAsync(Erase("e4", id, null))).GetRawText());
        Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync(Erase("e5", id, null)));
        Assert.False(await agent.IsInAsync());
        var gone = await IdAsync(await house.MemberAsync("ORIGINATOR_AGENT", "+254724000022"));
        await house.Admin.DataAsync($$"""mutation { removeMember(commandId: "e8", userId: "{{gone}}") { status } }""");
        await house.Admin.DataAsync(Erase("e9", gone, null));        // who has left had only the name here
        Assert.Equal("ILLEGAL_STATE", await house.Stranger.CodeAsync(Erase("e6", null, ApiClient.Password)));        // the last admin
        Assert.Equal("ILLEGAL_STATE", await house.Operator.CodeAsync(Erase("e7", null, ApiClient.Password)));
        Assert.Equal("ILLEGAL_STATE", await house.SecondAdmin.CodeAsync(Erase("e11", null, ApiClient.Password)));    // who has not left
        Assert.True(await house.Stranger.IsInAsync());
    }

    [Fact]
    public async Task A_name_and_a_language_are_changed_by_oneself_and_the_admin_if_nobody_did_meanwhile()
    {
        var borrower = await house.MemberAsync("BORROWER", "+254724000031");
        var id = await IdAsync(borrower);
        foreach (var _ in (int[])[1, 2]) Assert.Equal("Achieng sw 2", Told(await borrower.DataAsync(Update("c1", null, 1, "name: \" Achieng \", locale: \"sw\""))));
        Assert.Equal("CONFLICT", await house.Admin.CodeAsync(Update("c2", id, 1, "locale: \"fr\"")));
        Assert.Equal("Achieng fr 3", Told(await house.Admin.DataAsync(Update("c2", id, 2, "locale: \"fr\""))));
        Assert.Equal("CONFLICT", await house.Admin.CodeAsync(Update("c2", id, 3, "locale: \"en\"")));
        Assert.Equal("VALIDATION", await borrower.CodeAsync(Update("c3", null, 3, "name: \" \"")));
        Assert.Equal("NOT_FOUND", await house.Agent.CodeAsync(Update("c4", id, 3, "locale: \"en\"")));
        Assert.Equal("NOT_FOUND", await house.Stranger.CodeAsync(Update("c5", id, 3, "locale: \"en\"")));
        await house.Public.SignedInAsync("loginByPhone", $"""phone: "+254724000031", pin: "{ApiClient.Pin}" """);        // signing in is no change
        Assert.Equal("Achieng en 4", Told(await borrower.DataAsync(Update("c6", id, 3, "locale: \"en\""))));
    }

    private static string Told(JsonElement data) =>
        $"{LendingHouse.TextOf(data, "updateUser", "name")} {LendingHouse.TextOf(data, "updateUser", "locale")} {data.GetProperty("updateUser").GetProperty("version").GetInt64()}";

    private static string Update(string command, string? id, int version, string changes) =>
        $$"""mutation { updateUser(commandId: "{{command}}"{{(id is null ? "" : $", userId: \"{id}\"")}}, expectedVersion: {{version}}, changes: { {{changes}} }) { name locale version } }""";

    private static string Erase(string command, string? id, string? secret) =>
        $$"""mutation { eraseUser(commandId: "{{command}}"{{(id is null ? "" : $", userId: \"{id}\"")}}{{(secret is null ? "" : $", secret: \"{secret}\"")}}) { userId erasedAt erased kept { what why } } }""";

    private static async Task<string> IdAsync(ApiClient client) => LendingHouse.TextOf(await client.DataAsync("{ me { id } }"), "me", "id");
}
