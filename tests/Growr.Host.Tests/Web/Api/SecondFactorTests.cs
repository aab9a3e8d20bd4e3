using System.Net;
using Growr.Actors.Tenancy;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Api;

public sealed class SecondFactorTests() : SecondFactorStories(() => Task.FromResult<string?>(null));

[Requires(Need.PostgreSql)]
public sealed class PostgreSqlSecondFactorTests(PostgresServer server) : SecondFactorStories(async () => await server.NewDatabaseAsync());

public abstract class SecondFactorStories(Func<Task<string?>> database) : IAsyncLifetime
{
    private const string Email = "operator@node.example";

    private readonly TestFolder _folder = new();
    private readonly DemoClock _clock = new(new DateTimeOffset(2026, 1, 12, 9, 0, 0, TimeSpan.Zero));
    private GrowrNode _node = null!;
    private ApiServer _api = null!;
    private ApiClient _public = null!;
    private ApiClient _registered = null!;
    private string _registration = null!;

    public async ValueTask InitializeAsync()
    {
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        _node = await OwnNode.StartAsync(new NodeSettings { DataFolder = _folder.Path, Http = at, Clock = _clock, Database = await database() });
        _api = await ApiServer.StartAsync(_node, at);
        _public = new ApiClient(_api.Endpoint);
        _registration = $"""commandId: "first", setupCode: "{_api.SetupCode}", name: "Operator", email: "{Email}", password: "{ApiClient.Password}" """;
        _registered = await _public.SignedInAsync("registerOperator", _registration);
    }

    public async ValueTask DisposeAsync()
    {
        await _api.DisposeAsync();
        await _node.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Without_a_second_factor_an_operator_comes_back_to_nothing_but_setting_one_up()
    {
        await _registered.DataAsync("{ organizations { edges { cursor } } }");
        Assert.Equal("UNAUTHENTICATED", await _public.CodeAsync($$"""mutation { refreshToken(refreshToken: "{{_registered.Refresh}}") {{ApiClient.SignedIn}} }"""));
        var limited = await _public.SignedInAsync("loginByEmail", Credentials());
        Assert.Equal("FORBIDDEN", await limited.CodeAsync("{ organizations { edges { cursor } } }"));
        Assert.Equal("UNAUTHENTICATED", await _public.CodeAsync($$"""mutation { refreshToken(refreshToken: "{{limited.Refresh}}") {{ApiClient.SignedIn}} }"""));
        var (full, _, _) = await limited.WithSecondFactorAsync(_clock);
        await full.DataAsync("{ organizations { edges { cursor } } }");
    }

    [Fact]
    public async Task Setting_it_up_ends_every_session_there_was()
    {
        var limited = await _public.SignedInAsync("loginByEmail", Credentials());
        var (full, _, _) = await _registered.WithSecondFactorAsync(_clock);
        Assert.Equal((false, false, true), (await _registered.IsInAsync(), await limited.IsInAsync(), await full.IsInAsync()));
        Assert.Equal("UNAUTHENTICATED", await _public.CodeAsync($$"""mutation { refreshToken(refreshToken: "{{limited.Refresh}}") {{ApiClient.SignedIn}} }"""));
    }

    [Fact]
    public async Task A_code_is_asked_for_once_the_password_is_right_and_is_taken_once()
    {
        var (_, secret, _) = await _registered.WithSecondFactorAsync(_clock);
        var missing = (await _public.AskAsync(Login())).GetProperty("errors")[0].GetProperty("extensions");
        Assert.Equal(("UNAUTHENTICATED", "secondFactor"), (missing.GetProperty("code").GetString(), missing.GetProperty("field").GetString()));
        Assert.Equal("UNAUTHENTICATED", await _public.CodeAsync(Login(Code(secret))));     // it confirmed the authenticator
        _clock.Advance(Totp.StepLength);
        await (await _public.SignedInAsync("loginByEmail", Credentials(Code(secret)))).DataAsync("{ organizations { edges { cursor } } }");
        Assert.Equal("UNAUTHENTICATED", await _public.CodeAsync(Login(Code(secret))));
    }

    [Fact]
    public async Task Two_sign_ins_with_one_code_at_the_same_moment_are_one()
    {
        var (_, secret, _) = await _registered.WithSecondFactorAsync(_clock);
        _clock.Advance(Totp.StepLength);
        var code = Code(secret);
        var answers = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => _public.AskAsync(Login(code))));
        Assert.Single(answers, answer => !answer.TryGetProperty("errors", out _));
    }

    [Fact]
    public async Task A_right_password_does_not_open_the_door_to_guessing_codes()
    {
        var (_, secret, _) = await _registered.WithSecondFactorAsync(_clock);
        _clock.Advance(Totp.StepLength);
        var codes = new List<string>();
        for (var i = 0; i < 6; i++) codes.Add(await _public.CodeAsync(Login(Wrong(secret))));
        Assert.Equal(["UNAUTHENTICATED", "UNAUTHENTICATED", "UNAUTHENTICATED", "UNAUTHENTICATED", "RATE_LIMITED", "RATE_LIMITED"], codes);
        Assert.Equal("RATE_LIMITED", await _public.CodeAsync(Login(Code(secret))));
        _clock.Advance(TimeSpan.FromMinutes(15));
        await _public.SignedInAsync("loginByEmail", Credentials(Code(secret)));
    }

    [Fact]
    public async Task Ten_recovery_codes_are_good_once_each_however_they_are_written()
    {
        var (_, _, recovery) = await _registered.WithSecondFactorAsync(_clock);
        Assert.Equal(10, recovery.Distinct().Count());
        await (await _public.SignedInAsync("loginByEmail", Credentials(recovery[0].ToLowerInvariant().Replace('-', ' ')))).DataAsync("{ organizations { edges { cursor } } }");
        Assert.Equal("UNAUTHENTICATED", await _public.CodeAsync(Login(recovery[0])));
        await _public.SignedInAsync("loginByEmail", Credentials(recovery[9]));
    }

    [Fact]
    public async Task Another_authenticator_takes_a_code_of_the_one_there_is_and_makes_its_recovery_codes_worthless()
    {
        var (first, secret, recovery) = await _registered.WithSecondFactorAsync(_clock);
        Assert.Equal("OTP_INVALID", await first.CodeAsync("mutation { beginSecondFactor { secret } }"));
        _clock.Advance(Totp.StepLength);
        var next = (await first.DataAsync($$"""mutation { beginSecondFactor(secondFactor: "{{Code(secret)}}") { secret } }""")).GetProperty("beginSecondFactor").GetProperty("secret").GetString()!;
        Assert.Equal("OTP_INVALID", await first.CodeAsync(ConfirmWrongly(next)));
        await first.DataAsync($$"""mutation { confirmSecondFactor(code: "{{Code(Totp.Secret(next))}}") { recoveryCodes } }""");
        Assert.Equal("UNAUTHENTICATED", await _public.CodeAsync(Login(recovery[1])));
        Assert.Equal("UNAUTHENTICATED", await _public.CodeAsync(Login(Code(secret))));
    }

    [Fact]
    public async Task Wrong_passwords_of_strangers_keep_nobody_from_another_authenticator()
    {
        var (first, secret, _) = await _registered.WithSecondFactorAsync(_clock);
        _clock.Advance(Totp.StepLength);
        for (var i = 0; i < LockPolicy.Password.TriesMax; i++) await _public.CodeAsync(Login().Replace(ApiClient.Password, "seven goats under a tree", StringComparison.Ordinal));
        await first.DataAsync($$"""mutation { beginSecondFactor(secondFactor: "{{Code(secret)}}") { secret } }""");
    }

    [Fact]
    public async Task Who_is_signed_in_cannot_guess_codes_either()
    {
        var (first, secret, _) = await _registered.WithSecondFactorAsync(_clock);
        _clock.Advance(Totp.StepLength);
        var codes = new List<string>();
        var guess = $$"""mutation { beginSecondFactor(secondFactor: "{{Wrong(secret)}}") { secret } }""";
        for (var i = 0; i < 6; i++) codes.Add(await first.CodeAsync(guess));
        Assert.Equal("OTP_INVALID", codes[0]);
        Assert.Equal("RATE_LIMITED", codes[^1]);
        Assert.Equal("RATE_LIMITED", await first.CodeAsync($$"""mutation { beginSecondFactor(secondFactor: "{{Code(secret)}}") { secret } }"""));
    }

    [Fact]
    public async Task Who_recorded_the_first_operators_registration_comes_in_by_it_for_two_minutes_at_most()
    {
        _clock.Advance(TimeSpan.FromMinutes(2) - TimeSpan.FromTicks(1));
        await _public.SignedInAsync("registerOperator", _registration);
        _clock.Advance(TimeSpan.FromTicks(1));
        Assert.Equal("ILLEGAL_STATE", await _public.CodeAsync($"mutation {{ registerOperator({_registration}) {ApiClient.SignedIn} }}"));
    }

    [Fact]
    public async Task Codes_that_are_to_confirm_an_authenticator_are_counted_too()
    {
        var secret = (await _registered.DataAsync("mutation { beginSecondFactor { secret } }"))
            .GetProperty("beginSecondFactor").GetProperty("secret").GetString()!;
        var codes = new List<string>();
        for (var i = 0; i < 6; i++) codes.Add(await _registered.CodeAsync(ConfirmWrongly(secret)));
        Assert.Equal(("OTP_INVALID", "RATE_LIMITED"), (codes[0], codes[^1]));
        Assert.Equal("UNAUTHENTICATED", await _public.CodeAsync(Login().Replace(ApiClient.Password, "seven goats under a tree", StringComparison.Ordinal)));
    }

    private string Code(byte[] secret) => Totp.Code(secret, Totp.StepAt(_clock.GetUtcNow()));

    private string Wrong(byte[] secret) => ApiClient.WrongSecondFactor(secret, _clock);

    private string ConfirmWrongly(string secret) =>
        $$"""mutation { confirmSecondFactor(code: "{{Wrong(Totp.Secret(secret))}}") { recoveryCodes } }""";

    private static string Login(string? code = null) => $$"""mutation { loginByEmail({{Credentials(code)}}) {{ApiClient.SignedIn}} }""";

    private static string Credentials(string? code = null) =>
        $"""email: "{Email}", password: "{ApiClient.Password}" {(code is null ? "" : $", secondFactor: \"{code}\"")}""";
}
