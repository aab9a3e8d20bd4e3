using System.Net;
using System.Text.RegularExpressions;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Api;

public sealed partial class NewPasswordTests
{
    private const string Email = "operator@node.example";
    private const string Next = "eleven hens on the roof";

    [Fact]
    public async Task Who_forgot_the_password_comes_back_by_mail_through_a_door_that_others_shut_and_still_shows_the_second_factor()
    {
        using var folder = new TestFolder();
        await using var inbox = new MailInbox();
        var (at, clock) = (new IPEndPoint(IPAddress.Loopback, 0), new DemoClock(new DateTimeOffset(2026, 1, 12, 9, 0, 0, TimeSpan.Zero)));
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Http = at, Clock = clock }.With(new DeliverySettings(inbox.Settings, null)));
        await using var api = await ApiServer.StartAsync(node, at);
        var anybody = new ApiClient(api.Endpoint);
        var (before, secret, _) = await (await anybody.SignedInAsync("registerOperator", $"""setupCode: "{api.SetupCode}", name: "Operator", email: "{Email}", password: "{ApiClient.Password}" """)).WithSecondFactorAsync(clock);
        for (var i = 0; i < LockPolicy.Password.TriesMax; i++) await anybody.CodeAsync(Login("seven goats under a tree"));
        Assert.Equal("RATE_LIMITED", await anybody.CodeAsync(Login(ApiClient.Password)));

        Assert.Equal("""{"getOTP":true}""", (await anybody.DataAsync($$"""mutation { getOTP(email: "{{Email}}") }""")).ToString());
        var code = Code().Match(await inbox.NextAsync()).Value;
        Assert.True(await before.IsInAsync());
        Assert.Equal("VALIDATION", await anybody.CodeAsync(Choose("c0", code, "short")));
        foreach (var _ in (int[])[1, 2]) Assert.Equal("""{"setPassword":true}""", (await anybody.DataAsync(Choose("c1", code, Next))).ToString());
        Assert.Equal("OTP_INVALID", await anybody.CodeAsync(Choose("c2", code, "thirteen cows by the lake")));
        Assert.False(await before.IsInAsync());

        var missing = (await anybody.AskAsync(Login(Next))).GetProperty("errors")[0].GetProperty("extensions");
        Assert.Equal("secondFactor", missing.GetProperty("field").GetString());
        clock.Advance(Totp.StepLength);
        var after = await anybody.SignedInAsync("loginByEmail", $"""email: "{Email}", password: "{Next}", secondFactor: "{Totp.Code(secret, Totp.StepAt(clock.GetUtcNow()))}" """);
        Assert.Contains("setPassword", (await after.DataAsync("{ auditLog(first: 100) { edges { node { action } } } }")).ToString(), StringComparison.Ordinal);
    }

    private static string Login(string password) => $$"""mutation { loginByEmail(email: "{{Email}}", password: "{{password}}") {{ApiClient.SignedIn}} }""";

    private static string Choose(string command, string code, string password) => $$"""mutation { setPassword(commandId: "{{command}}", email: "{{Email}}", otp: "{{code}}", password: "{{password}}") }""";

    [GeneratedRegex("\\b[0-9a-f]{20}\\b")]
    private static partial Regex Code();
}
