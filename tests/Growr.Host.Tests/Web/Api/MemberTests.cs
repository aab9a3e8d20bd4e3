using System.Text.Json;
using Growr.Actors.Tenancy;

namespace Growr.Host.Tests.Web.Api;

public sealed class MemberTests(ApiNode node) : MemberStories(node);

[Collection(typeof(PostgreSqlNodes))]
public sealed class PostgreSqlMemberTests(PostgreSqlApiNode node) : MemberStories(node);

public abstract class MemberStories(ApiNode node)
{
    [Fact]
    public async Task All_five_kinds_of_user_register_and_sign_in_again()
    {
        await node.MemberAsync("BORROWER", "+254729000101");
        await node.MemberAsync("ORIGINATOR_AGENT", "+254729000102");
        var investor = await node.InvestorAsync("investor@funds.example");
        Assert.Equal(JsonValueKind.Null, (await investor.DataAsync("{ me { organizationId } }")).GetProperty("me").GetProperty("organizationId").ValueKind);
        foreach (var (type, way, who) in (ValueTuple<string, string, string>[])
            [
                ("NODE_OPERATOR", "loginByEmail", Email("operator@node.example")), ("ORIGINATOR_ADMIN", "loginByEmail", Email("admin@ahero.example")),
                ("INVESTOR", "loginByEmail", Email("investor@funds.example")),
                ("ORIGINATOR_AGENT", "loginByPhone", Phone("+254729000102")), ("BORROWER", "loginByPhone", Phone("+254729000101")),
            ])
        {
            var again = await node.Public.SignedInAsync(way, who);
            Assert.Equal(type, (await again.DataAsync("{ me { type } }")).GetProperty("me").GetProperty("type").GetString());
        }
    }

    [Fact]
    public async Task An_investor_is_suspended_by_the_operator_and_by_no_organization()
    {
        var investor = await node.InvestorAsync("suspended@funds.example");
        var id = (await investor.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString();
        Assert.Equal("NOT_FOUND", await node.Admin.CodeAsync(Block(id)));
        Assert.True(await investor.IsInAsync());
        await node.Operator.DataAsync(Block(id));
        Assert.False(await investor.IsInAsync());
    }

    [Theory]
    [InlineData("NODE_OPERATOR", "registerOperator(name: \"Some One\", setupCode: ")]
    [InlineData("ORIGINATOR_ADMIN", "registerOriginator(otp: ")]
    [InlineData("INVESTOR", "registerInvestor(otp: ")]
    public async Task Who_may_block_somebody_takes_an_invitation_back(string type, string register)
    {
        var (email, place) = ($"mistyped.{type}@ahero.example", type == "ORIGINATOR_ADMIN" ? node.Organization : null);
        var (id, otp) = await ApiNode.InviteAsync(node.Operator, type, email, place);
        var remove = $$"""mutation { removeMember(commandId: "back-{{type}}", userId: "{{id}}") { status } }""";
        Assert.Equal("NOT_FOUND", await node.Stranger.CodeAsync(remove));
        for (var i = 0; i < 2; i++) Assert.Equal("LEFT", (await node.Operator.DataAsync(remove)).GetProperty("removeMember").GetProperty("status").GetString());
        Assert.Equal("OTP_INVALID", await node.Public.CodeAsync($"mutation {{ {register}\"{otp}\", {Email(email)}) {{ accessToken }} }}"));
    }

    [Fact]
    public async Task An_operator_finds_the_investor_he_is_to_help_and_gets_no_list_of_them()
    {
        await node.InvestorAsync("wanted@funds.example");
        Assert.Equal("VALIDATION", await node.Operator.CodeAsync("{ members(type: INVESTOR) { edges { cursor } } }"));
        foreach (var (by, count) in new[] { (node.Operator, 1), (node.Admin, 0) })
            Assert.Equal(count, (await by.DataAsync("""{ members(type: INVESTOR, contact: "wanted@funds.example") { edges { node { id email } } } }""")).GetProperty("members").GetProperty("edges").GetArrayLength());
    }

    [Fact]
    public async Task Who_has_registered_is_no_invitation_any_more()
    {
        var id = (await (await node.InvestorAsync("stays@funds.example")).DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString();
        Assert.Equal("ILLEGAL_STATE", await node.Operator.CodeAsync($$"""mutation { removeMember(commandId: "stays", userId: "{{id}}") { status } }"""));
    }

    [Fact]
    public async Task Why_somebody_is_blocked_or_let_in_again_is_said_and_kept_for_her_organization()
    {
        var id = (await (await node.MemberAsync("BORROWER", "+254729000111")).DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString();
        Assert.Equal("VALIDATION", await node.Admin.CodeAsync($$"""mutation { blockUser(commandId: "why-0", userId: "{{id}}", reason: " ") { status } }"""));
        foreach (var (step, why) in new[] { ("blockUser", "Lost her phone"), ("unblockUser", "Found it") })
        {
            await node.Admin.DataAsync($$"""mutation { {{step}}(commandId: "{{step}}-why", userId: "{{id}}", reason: "{{why}}") { status } }""");
            Assert.Equal(why, (await node.Admin.DataAsync($$"""{ user(id: "{{id}}") { statusReason } }""")).GetProperty("user").GetProperty("statusReason").GetString());
        }
    }

    [Fact]
    public async Task An_agent_gets_no_code_of_anothers_borrower()
    {
        var (agent, other) = (await node.MemberAsync("ORIGINATOR_AGENT", "+254729000131"), await node.MemberAsync("ORIGINATOR_AGENT", "+254729000132"));
        var (id, _) = await ApiNode.InviteAsync(agent, "BORROWER", "+254729000133", null);
        var resend = $$"""mutation { resendInvitation(commandId: "whose", userId: "{{id}}") { otp } }""";
        Assert.Equal("NOT_FOUND", await other.CodeAsync(resend));
        await agent.DataAsync(resend);
    }

    [Fact]
    public async Task An_investor_says_as_whom_he_signs()
    {
        var (_, otp) = await node.InviteAsync("INVESTOR", "profile@funds.example");
        string With(string country) => $$"""email: "profile@funds.example", otp: "{{otp}}", password: "{{ApiClient.Password}}", profile: { legalName: "Lake Funds Ltd", country: "{{country}}" }""";
        Assert.Equal("VALIDATION", await node.Public.CodeAsync($"mutation {{ registerInvestor({With("Kenya")}) {{ accessToken }} }}"));
        var investor = await node.Public.SignedInAsync("registerInvestor", With("KE"));
        Assert.Equal("Lake Funds Ltd", (await investor.DataAsync("{ me { investorProfile { legalName country } } }")).GetProperty("me").GetProperty("investorProfile").GetProperty("legalName").GetString());
    }

    [Fact]
    public async Task Who_erases_an_agent_leaves_his_borrowers_to_others()
    {
        var agent = await node.MemberAsync("ORIGINATOR_AGENT", "+254729000121");
        var client = await node.MemberAsync("BORROWER", "+254729000122", by: agent);
        var borrower = (await client.DataAsync("{ me { id agentId } }")).GetProperty("me");
        Assert.Equal(JsonValueKind.String, borrower.GetProperty("agentId").ValueKind);
        Assert.Equal("+254729000121", (await client.DataAsync("{ myAgent { name phone } }")).GetProperty("myAgent").GetProperty("phone").GetString());
        await agent.DataAsync($$"""mutation { eraseUser(commandId: "erase-agent", secret: "{{ApiClient.Pin}}") { userId } }""");
        Assert.Equal(JsonValueKind.Null, (await node.Admin.DataAsync($$"""{ user(id: "{{borrower.GetProperty("id")}}") { agentId } }""")).GetProperty("user").GetProperty("agentId").ValueKind);
        Assert.Equal(JsonValueKind.Null, (await client.DataAsync("{ myAgent { name phone } }")).GetProperty("myAgent").ValueKind);
    }

    [Fact]
    public async Task Who_lost_the_authenticator_gets_in_again_by_the_operator_if_he_belongs_to_no_organization()
    {
        var (investor, secret, _) = await (await node.InvestorAsync("lost@funds.example")).WithSecondFactorAsync(node.Clock);
        var id = (await investor.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString();
        var reset = $$"""mutation { resetSecondFactor(commandId: "lost-factor", userId: "{{id}}") { id } }""";
        Assert.Equal("NOT_FOUND", await node.Admin.CodeAsync(reset));
        Assert.Equal("UNAUTHENTICATED", await node.Public.CodeAsync($$"""mutation { loginByEmail({{Email("lost@funds.example")}}) { accessToken } }"""));
        var wrong = ApiClient.WrongSecondFactor(secret, node.Clock);
        for (var i = 0; i < LockPolicy.Password.TriesMax; i++)
            await investor.CodeAsync($$"""mutation { beginSecondFactor(secondFactor: "{{wrong}}") { secret } }""");
        await node.Operator.DataAsync(reset);
        Assert.False(await investor.IsInAsync());
        var (again, _, _) = await (await node.Public.SignedInAsync("loginByEmail", Email("lost@funds.example"))).WithSecondFactorAsync(node.Clock);
        // A repeat takes no other one away.
        await node.Operator.DataAsync(reset);
        Assert.True(await again.IsInAsync());
    }

    [Theory]
    [InlineData("", "FORBIDDEN")]
    [InlineData("organizationId: \"elsewhere\", ", "NOT_FOUND")]
    public async Task An_admin_is_invited_to_an_organization_there_is(string organization, string code) => Assert.Equal(code, await node.Operator.CodeAsync(
        $$"""mutation { addMember(commandId: "nowhere", member: { type: ORIGINATOR_ADMIN, {{organization}}name: "Some One", email: "nowhere@ahero.example" }) { user { id } } }"""));

    private static string Block(string? id) => $$"""mutation { blockUser(commandId: "block-investor", userId: "{{id}}", reason: "A test") { status } }""";

    private static string Email(string address) => $"""email: "{address}", password: "{ApiClient.Password}" """;

    private static string Phone(string number) => $"""phone: "{number}", pin: "{ApiClient.Pin}" """;
}
