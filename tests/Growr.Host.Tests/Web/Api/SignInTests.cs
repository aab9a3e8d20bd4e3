namespace Growr.Host.Tests.Web.Api;

public sealed class SignInTests(ApiNode node) : SignInStories(node);

[Collection(typeof(PostgreSqlNodes))]
public sealed class PostgreSqlSignInTests(PostgreSqlApiNode node) : SignInStories(node);

public abstract class SignInStories(ApiNode node)
{
    private const string Wrong = "seven goats under a tree";

    [Fact]
    public async Task Who_is_signed_in_is_who_signed_in()
    {
        var me = (await node.Admin.DataAsync("{ me { type status name email phone organizationId } }")).GetProperty("me");
        Assert.Equal(("ORIGINATOR_ADMIN", "ACTIVE", "admin@ahero.example", node.Organization),
            (me.GetProperty("type").GetString(), me.GetProperty("status").GetString(), me.GetProperty("email").GetString(), me.GetProperty("organizationId").GetString()));
        Assert.Equal(System.Text.Json.JsonValueKind.Null, me.GetProperty("phone").ValueKind);
    }

    [Fact]
    public async Task Nobody_is_signed_in_without_a_token() => Assert.Equal("UNAUTHENTICATED", await node.Public.CodeAsync("{ me { id } }"));

    [Theory]
    [InlineData("x")]
    [InlineData("node~00000000-0000-0000-0000-000000000000~AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")]
    public async Task A_token_that_opens_nothing_is_told_so(string token) => Assert.False(await node.Public.With(token).IsInAsync());

    [Fact]
    public async Task Unknown_addresses_and_wrong_passwords_are_told_alike_until_both_doors_are_shut()
    {
        await node.InviteAsync("ORIGINATOR_ADMIN", "invited@ahero.example");
        foreach (var email in (string[])["nobody@ahero.example", "invited@ahero.example"])
            Assert.Equal(["UNAUTHENTICATED", "UNAUTHENTICATED", "UNAUTHENTICATED", "UNAUTHENTICATED", "RATE_LIMITED", "RATE_LIMITED"],
                await CodesAsync(6, $$"""mutation { loginByEmail(email: "{{email}}", password: "{{Wrong}}") {{ApiClient.SignedIn}} }"""));
    }

    [Fact]
    public async Task A_shut_door_lets_nobody_in_even_with_the_right_pin()
    {
        await node.MemberAsync("BORROWER", "+254700000001");
        Assert.Equal(["PIN_INVALID", "PIN_INVALID", "PIN_LOCKED"], await CodesAsync(3, Login("+254700000001", "7391")));
        Assert.Equal("PIN_LOCKED", await node.Public.CodeAsync(Login("+254700000001", ApiClient.Pin)));
    }

    [Fact]
    public async Task Guesses_of_strangers_keep_nobody_from_proving_who_she_is_but_her_own_do()
    {
        var (one, other) = (await node.MemberAsync("BORROWER", "+254700000011"), await node.MemberAsync("BORROWER", "+254700000012"));
        await CodesAsync(3, Login("+254700000011", "7391"));
        await one.DataAsync(Erase(ApiClient.Pin));
        foreach (var (code, pin) in new[] { ("PIN_INVALID", "7391"), ("PIN_INVALID", "7391"), ("PIN_LOCKED", "7391"), ("PIN_LOCKED", ApiClient.Pin) }) Assert.Equal(code, await other.CodeAsync(Erase(pin)));

        static string Erase(string pin) => $$"""mutation { eraseUser(commandId: "proof", secret: "{{pin}}") { userId } }""";
    }

    [Fact]
    public async Task An_invitation_opens_the_door_that_wrong_codes_have_shut()
    {
        Assert.Equal("OTP_LOCKED", (await CodesAsync(3, Register("+254700000013", "000000", ApiClient.Pin)))[^1]);
        await node.MemberAsync("BORROWER", "+254700000013");
    }

    [Fact]
    public async Task Guesses_made_at_the_same_moment_all_count()
    {
        await node.MemberAsync("BORROWER", "+254700000002");
        var guesses = Enumerable.Range(0, 12).Select(i => node.Public.CodeAsync(Login("+254700000002", $"73{i + 20}")));
        Assert.InRange((await Task.WhenAll(guesses)).Count(code => code == "PIN_INVALID"), 0, 2);
    }

    [Fact]
    public async Task An_invitation_is_good_once_and_three_wrong_codes_shut_its_door()
    {
        var (_, otp) = await node.InviteAsync("BORROWER", "+254700000003");
        await node.Public.SignedInAsync("registerBorrower", $"""phone: "+254700000003", otp: "{otp}", pin: "{ApiClient.Pin}" """);
        Assert.Equal("OTP_INVALID", await node.Public.CodeAsync(Register("+254700000003", otp, ApiClient.Pin)));
        Assert.Equal(["OTP_INVALID", "OTP_INVALID", "OTP_LOCKED"], await CodesAsync(3, Register("+254711111111", "000000", ApiClient.Pin)));
    }

    [Fact]
    public async Task A_weak_pin_is_refused_and_costs_no_try()
    {
        var (_, otp) = await node.InviteAsync("BORROWER", "+254700000004");
        Assert.Equal("PIN_WEAK", await node.Public.CodeAsync(Register("+254700000004", otp, "1234")));
        Assert.True(await (await node.Public.SignedInAsync("registerBorrower", $"""phone: "+254700000004", otp: "{otp}", pin: "{ApiClient.Pin}" """)).IsInAsync());
    }

    [Fact]
    public async Task An_invited_agent_cannot_come_in_as_a_borrower()
    {
        var (_, otp) = await node.InviteAsync("ORIGINATOR_AGENT", "+254700000005");
        Assert.Equal("OTP_INVALID", await node.Public.CodeAsync(Register("+254700000005", otp, ApiClient.Pin)));
    }

    [Fact]
    public async Task The_setup_code_is_worth_nothing_once_there_is_an_operator() => Assert.Equal("OTP_INVALID", await node.Public.CodeAsync(
        $$"""mutation { registerOperator(setupCode: "guess", name: "x", email: "x@y.example", password: "{{ApiClient.Password}}") {{ApiClient.SignedIn}} }"""));

    private async Task<string[]> CodesAsync(int times, string document)
    {
        var codes = new List<string>();
        for (var i = 0; i < times; i++) codes.Add(await node.Public.CodeAsync(document));
        return [.. codes];
    }

    private static string Login(string phone, string pin) => $$"""mutation { loginByPhone(phone: "{{phone}}", pin: "{{pin}}") {{ApiClient.SignedIn}} }""";

    private static string Register(string phone, string otp, string pin) =>
        $$"""mutation { registerBorrower(phone: "{{phone}}", otp: "{{otp}}", pin: "{{pin}}") {{ApiClient.SignedIn}} }""";
}
