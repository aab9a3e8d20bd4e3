using Growr.Host.Tests.Web.Http.Forwarding;

namespace Growr.Host.Tests.Web.Api;

public sealed class SessionTests(ApiNode node) : SessionStories(node);

[Collection(typeof(PostgreSqlNodes))]
public sealed class PostgreSqlSessionTests(PostgreSqlApiNode node) : SessionStories(node);

[Collection(typeof(PassedOnNodes))]
public sealed class PassedOnSessionTests(PassedOnApiNode node) : SessionStories(node);

public abstract class SessionStories(ApiNode node)
{
    [Fact]
    public async Task Signing_out_ends_the_session_and_no_other()
    {
        var first = await node.MemberAsync("BORROWER", "+254710000001");
        var second = await AgainAsync("+254710000001");
        await first.DataAsync("mutation { logout }");
        Assert.False(await first.IsInAsync());
        Assert.True(await second.IsInAsync());
        Assert.Equal("UNAUTHENTICATED", await RefreshCodeAsync(first.Refresh));
    }

    [Fact]
    public async Task One_sees_ones_sessions_and_revokes_them_but_not_those_of_others()
    {
        var first = await node.MemberAsync("BORROWER", "+254710000002");
        var second = await AgainAsync("+254710000002");
        var seen = (await second.DataAsync("{ sessions { id isThis } }")).GetProperty("sessions").EnumerateArray().ToList();
        Assert.Equal([false, true], seen.Select(session => session.GetProperty("isThis").GetBoolean()));
        var revoke = $$"""mutation { revokeSession(id: "{{seen[0].GetProperty("id")}}") }""";
        Assert.Equal("NOT_FOUND", await node.Admin.CodeAsync(revoke));
        await second.DataAsync(revoke);
        Assert.False(await first.IsInAsync());
        Assert.Single((await second.DataAsync("{ sessions { id } }")).GetProperty("sessions").EnumerateArray());
    }

    [Fact]
    public async Task A_refresh_token_is_good_once_and_the_second_time_ends_the_session_for_everybody()
    {
        var first = await node.MemberAsync("BORROWER", "+254710000003");
        var renewed = await first.SignedInAsync("refreshToken", $"refreshToken: \"{first.Refresh}\"");
        Assert.False(await first.IsInAsync());
        Assert.True(await renewed.IsInAsync());
        Assert.Equal("UNAUTHENTICATED", await RefreshCodeAsync(first.Refresh));
        Assert.False(await renewed.IsInAsync());
        Assert.Equal("UNAUTHENTICATED", await RefreshCodeAsync(renewed.Refresh));
    }

    [Fact]
    public async Task A_refresh_token_is_good_in_its_own_organization_alone()
    {
        var borrower = await node.MemberAsync("BORROWER", "+254710000013");
        var elsewhere = "x" + borrower.Refresh[borrower.Refresh.IndexOf('~', StringComparison.Ordinal)..];
        Assert.Equal("UNAUTHENTICATED", await RefreshCodeAsync(elsewhere));
        await borrower.SignedInAsync("refreshToken", $"refreshToken: \"{borrower.Refresh}\"");
    }

    [Fact]
    public async Task A_token_is_no_refresh_token_and_the_other_way_round()
    {
        var borrower = await node.MemberAsync("BORROWER", "+254710000004");
        Assert.Equal("UNAUTHENTICATED", await RefreshCodeAsync(borrower.Token));
        Assert.False(await borrower.With(borrower.Refresh).IsInAsync());
        Assert.True(await borrower.IsInAsync());
    }

    [Fact]
    public async Task Whoever_is_blocked_is_out_at_once_and_comes_in_again_when_let()
    {
        var borrower = await node.MemberAsync("BORROWER", "+254710000005");
        var id = (await borrower.DataAsync("{ me { id } }")).GetProperty("me").GetProperty("id").GetString();
        Assert.Equal("NOT_FOUND", await node.Stranger.CodeAsync(Block("b1")));
        Assert.Equal("BLOCKED", (await node.Admin.DataAsync(Block("b1"))).GetProperty("blockUser").GetProperty("status").GetString());
        Assert.False(await borrower.IsInAsync());
        Assert.Equal("UNAUTHENTICATED", await RefreshCodeAsync(borrower.Refresh));
        Assert.Equal("USER_BLOCKED", await node.Public.CodeAsync($$"""mutation { loginByPhone(phone: "+254710000005", pin: "{{ApiClient.Pin}}") {{ApiClient.SignedIn}} }"""));
        Assert.Equal("BLOCKED", (await node.Admin.DataAsync(Block("b1"))).GetProperty("blockUser").GetProperty("status").GetString());
        Assert.Equal("ILLEGAL_STATE", await node.Admin.CodeAsync(Block("b2")));
        await node.Admin.DataAsync($$"""mutation { unblockUser(commandId: "u1", userId: "{{id}}", reason: "A test") { status } }""");
        var again = await AgainAsync("+254710000005");
        Assert.Equal("ACTIVE", (await node.Admin.DataAsync(Block("b1"))).GetProperty("blockUser").GetProperty("status").GetString());        // done before, and over
        Assert.True(await again.IsInAsync());
        Assert.Equal("CONFLICT", await node.Admin.CodeAsync($$"""mutation { unblockUser(commandId: "b1", userId: "{{id}}", reason: "A test") { status } }"""));

        string Block(string command) => $$"""mutation { blockUser(commandId: "{{command}}", userId: "{{id}}", reason: "A test") { status } }""";
    }

    private Task<ApiClient> AgainAsync(string phone) => node.Public.SignedInAsync("loginByPhone", $"""phone: "{phone}", pin: "{ApiClient.Pin}" """);

    private Task<string> RefreshCodeAsync(string token) =>
        node.Public.CodeAsync($$"""mutation { refreshToken(refreshToken: "{{token}}") {{ApiClient.SignedIn}} }""");
}
