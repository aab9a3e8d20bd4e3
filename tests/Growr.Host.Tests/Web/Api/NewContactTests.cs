using System.Text.Json;

namespace Growr.Host.Tests.Web.Api;

public sealed class NewContactTests(ApiNode node)
{
    [Fact]
    public async Task Who_lost_her_number_comes_in_by_another_one_and_nobody_by_the_old_one()
    {
        var before = await node.MemberAsync("BORROWER", "+254728500001");
        var id = await IdAsync(before);
        var code = await AskedAsync(node.Admin, id, "+254728500002");
        Assert.True(await before.IsInAsync());
        Assert.Equal("OTP_INVALID", await node.Admin.CodeAsync(Change(id, "+254728500002", Guess.Wrong(code))));
        await node.Admin.DataAsync(Change(id, "+254728500002", code));
        Assert.False(await before.IsInAsync());
        Assert.Equal("PIN_INVALID", await node.Public.CodeAsync($$"""mutation { loginByPhone(phone: "+254728500001", pin: "{{ApiClient.Pin}}") { accessToken } }"""));
        var after = await node.Public.SignedInAsync("loginByPhone", $"""phone: "+254728500002", pin: "{ApiClient.Pin}" """);
        await node.Admin.DataAsync(Change(id, "+254728500002", code));        // a repeat ends no session of hers
        Assert.Equal("+254728500002", (await after.DataAsync("{ me { phone } }")).GetProperty("me").GetProperty("phone").GetString());
        Assert.Equal("ILLEGAL_STATE", await after.CodeAsync("""
            mutation { applyForLoan(commandId: "held", application: { projectKey: "p1", amount: { amount: "1000", currency: "KES" }, duration: 3, requestId: "r1", payoutTo: { rail: BITCOIN, target: "x" } }) { key } }
            """));
    }

    [Fact]
    public async Task Only_who_may_block_somebody_else_gives_him_another_contact()
    {
        var (investor, agent) = (await IdAsync(await node.InvestorAsync("former@funds.example")), await node.MemberAsync("ORIGINATOR_AGENT", "+254728500011"));
        var borrower = await IdAsync(await node.MemberAsync("BORROWER", "+254728500012", by: agent));
        foreach (var (by, whom, contact, code) in new[]
                 {
                     (node.Admin, investor, "new@funds.example", "NOT_FOUND"), (node.Stranger, borrower, "+254728500013", "NOT_FOUND"), (agent, borrower, "+254728500013", "NOT_FOUND"), (node.Operator, borrower, "+254728500013", "NOT_FOUND"),
                     (node.Admin, await IdAsync(node.Admin), "new@ahero.example", "ILLEGAL_STATE"), (node.Admin, borrower, "new@ahero.example", "VALIDATION"),
                 })
            Assert.Equal((whom, code), (whom, await by.CodeAsync(Ask(whom, contact))));
        await node.Operator.DataAsync(Change(investor, "new@funds.example", await AskedAsync(node.Operator, investor, "new@funds.example")));
        await node.Public.SignedInAsync("loginByEmail", $"""email: "new@funds.example", password: "{ApiClient.Password}" """);
    }

    [Fact]
    public async Task A_contact_of_another_member_is_not_taken()
    {
        var id = await IdAsync(await node.MemberAsync("BORROWER", "+254728500021"));
        await node.MemberAsync("BORROWER", "+254728500022");
        Assert.Equal("DUPLICATE", await node.Admin.CodeAsync(Change(id, "+254728500022", await AskedAsync(node.Admin, id, "+254728500022"))));
    }

    [Fact]
    public async Task An_organization_reads_who_is_about_to_give_its_admin_another_address()
    {
        var (_, admin) = await node.OrganizationAsync("Moving");
        await AskedAsync(node.Operator, await IdAsync(admin), "new@moving.example");
        Assert.Contains("requestContactChange", (await admin.DataAsync("{ auditLog { edges { node { action } } } }")).ToString(), StringComparison.Ordinal);
    }

    private static async Task<string> IdAsync(ApiClient client) => (await client.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString()!;

    private static async Task<string> AskedAsync(ApiClient by, string id, string contact)
    {
        var asked = (await by.DataAsync(Ask(id, contact))).GetProperty("requestContactChange");
        Assert.Equal(JsonValueKind.Null, asked.GetProperty("sentBy").ValueKind);
        return asked.GetProperty("otp").GetString()!;
    }

    private static string Ask(string id, string contact) => $$"""mutation { requestContactChange(commandId: "ask-{{id}}", userId: "{{id}}", contact: "{{contact}}") { otp sentBy expiresAt } }""";

    private static string Change(string id, string contact, string otp) => $$"""mutation { changeContact(commandId: "change-{{id}}", userId: "{{id}}", contact: "{{contact}}", otp: "{{otp}}") { id } }""";
}
