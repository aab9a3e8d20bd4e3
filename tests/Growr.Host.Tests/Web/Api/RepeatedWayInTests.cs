namespace Growr.Host.Tests.Web.Api;

/// <summary>An answer that got lost on the way is had again by the same request, and by no other.</summary>
public sealed class RepeatedWayInTests(ApiNode node)
{
    [Fact]
    public async Task Refreshing_again_with_the_same_command_gives_the_same_tokens_until_they_are_used()
    {
        var first = await node.MemberAsync("BORROWER", "+254728000001");
        var lost = await RefreshAsync(first.Refresh, "r1");
        var again = await RefreshAsync(first.Refresh, "r1");
        Assert.Equal((lost.Token, lost.Refresh), (again.Token, again.Refresh));
        Assert.True(await again.IsInAsync());
        var next = await RefreshAsync(again.Refresh, "r2");
        Assert.Equal("UNAUTHENTICATED", await RefreshCodeAsync(first.Refresh, "r1"));
        Assert.False(await next.IsInAsync());
    }

    [Fact]
    public async Task Who_shows_an_old_refresh_token_with_another_command_ends_the_session()
    {
        var first = await node.MemberAsync("BORROWER", "+254728000002");
        var renewed = await RefreshAsync(first.Refresh, "r1");
        Assert.Equal("UNAUTHENTICATED", await RefreshCodeAsync(first.Refresh, "r2"));
        Assert.False(await renewed.IsInAsync());
        Assert.Equal("UNAUTHENTICATED", await RefreshCodeAsync(first.Refresh, "r1"));
    }

    [Fact]
    public async Task Signing_in_again_with_the_same_command_begins_no_second_session()
    {
        var registered = await node.MemberAsync("BORROWER", "+254728000003");
        var login = $"""commandId: "l1", phone: "+254728000003", pin: "{ApiClient.Pin}" """;
        var (first, second) = (await node.Public.SignedInAsync("loginByPhone", login), await node.Public.SignedInAsync("loginByPhone", login));
        Assert.Equal((first.Token, first.Refresh), (second.Token, second.Refresh));
        Assert.Equal(2, (await registered.DataAsync("{ sessions { id } }")).GetProperty("sessions").GetArrayLength());
        // A client that never takes another id still gets a session once this one went on, or ended.
        await RefreshAsync(first.Refresh, "r1");
        Assert.NotEqual(first.Token, (await node.Public.SignedInAsync("loginByPhone", login)).Token);
    }

    [Fact]
    public async Task The_id_of_a_command_lets_nobody_in_who_does_not_know_the_secret()
    {
        await node.MemberAsync("BORROWER", "+254728000004");
        await node.Public.SignedInAsync("loginByPhone", $"""commandId: "l1", phone: "+254728000004", pin: "{ApiClient.Pin}" """);
        foreach (var code in (string[])["PIN_INVALID", "PIN_INVALID", "PIN_LOCKED"])
            Assert.Equal(code, await node.Public.CodeAsync($$"""mutation { loginByPhone(commandId: "l1", phone: "+254728000004", pin: "7391") {{ApiClient.SignedIn}} }"""));
    }

    [Fact]
    public async Task Registering_again_with_the_same_command_gives_the_same_session_although_the_code_was_used()
    {
        var (_, otp) = await node.InviteAsync("BORROWER", "+254728000005");
        var register = $"""commandId: "r1", phone: "+254728000005", otp: "{otp}", pin: "{ApiClient.Pin}" """;
        var first = await node.Public.SignedInAsync("registerBorrower", register);
        Assert.Equal(first.Token, (await node.Public.SignedInAsync("registerBorrower", register)).Token);
        foreach (var other in (string[])[register.Replace("r1", "r2", StringComparison.Ordinal), register.Replace(ApiClient.Pin, "5937", StringComparison.Ordinal)])
            Assert.Equal("OTP_INVALID", await node.Public.CodeAsync($"mutation {{ registerBorrower({other}) {ApiClient.SignedIn} }}"));
    }

    [Theory]
    [InlineData("renewed", "+254728000006")]
    [InlineData("signed out", "+254728000007")]
    public async Task A_late_copy_of_a_registration_begins_no_second_session(string since, string phone)
    {
        var (_, otp) = await node.InviteAsync("BORROWER", phone);
        var register = $"""commandId: "r1", phone: "{phone}", otp: "{otp}", pin: "{ApiClient.Pin}" """;
        var first = await node.Public.SignedInAsync("registerBorrower", register);
        var renewed = since == "renewed" ? await RefreshAsync(first.Refresh, "r2") : null;
        if (renewed is null)
            await first.DataAsync("mutation { logout }");

        Assert.Equal("OTP_INVALID", await CodeAsync("registerBorrower", register));

        var now = renewed ?? await node.Public.SignedInAsync(
            "loginByPhone", $"""phone: "{phone}", pin: "{ApiClient.Pin}" """);
        Assert.Single((await now.DataAsync("{ sessions { id } }")).GetProperty("sessions").EnumerateArray());
    }

    [Fact]
    public async Task A_late_copy_of_a_registration_does_not_pass_the_second_factor_that_was_set_up_since()
    {
        var (_, otp) = await node.InviteAsync("ORIGINATOR_ADMIN", "late@coop.example");
        var register = $"""
            commandId: "r1", email: "late@coop.example", otp: "{otp}", password: "{ApiClient.Password}"
            """;
        var first = await node.Public.SignedInAsync("registerOriginator", register);
        await first.WithSecondFactorAsync(node.Clock);

        Assert.Equal("OTP_INVALID", await CodeAsync("registerOriginator", register));
    }

    [Fact]
    public async Task A_late_copy_of_a_new_pin_begins_no_second_session()
    {
        await node.MemberAsync("BORROWER", "+254728000008");
        var asked = await node.Admin.DataAsync(
            """mutation { resetPIN(commandId: "late-pin", phone: "+254728000008") { otp } }""");
        var otp = asked.GetProperty("resetPIN").GetProperty("otp").GetString();
        var choose = $"""commandId: "p1", phone: "+254728000008", otp: "{otp}", pin: "5937" """;
        var first = await node.Public.SignedInAsync("setPIN", choose);
        Assert.Equal(first.Token, (await node.Public.SignedInAsync("setPIN", choose)).Token);
        var renewed = await RefreshAsync(first.Refresh, "r1");

        Assert.Equal("OTP_INVALID", await CodeAsync("setPIN", choose));

        Assert.Single((await renewed.DataAsync("{ sessions { id } }")).GetProperty("sessions").EnumerateArray());
    }

    private Task<string> CodeAsync(string way, string arguments) =>
        node.Public.CodeAsync($"mutation {{ {way}({arguments}) {ApiClient.SignedIn} }}");

    private Task<ApiClient> RefreshAsync(string token, string command) => node.Public.SignedInAsync("refreshToken", $"""commandId: "{command}", refreshToken: "{token}" """);

    private Task<string> RefreshCodeAsync(string token, string command) =>
        node.Public.CodeAsync($$"""mutation { refreshToken(commandId: "{{command}}", refreshToken: "{{token}}") {{ApiClient.SignedIn}} }""");
}
