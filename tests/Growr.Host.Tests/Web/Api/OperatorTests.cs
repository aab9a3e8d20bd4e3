using System.Net;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Web.Api;

public sealed class OperatorTests : IAsyncLifetime
{
    private readonly TestFolder _folder = new();
    private GrowrNode _node = null!;
    private ApiServer _api = null!;
    private ApiClient _public = null!;
    private ApiClient _first = null!;

    public async ValueTask InitializeAsync()
    {
        var at = new IPEndPoint(IPAddress.Loopback, 0);
        _node = await OwnNode.StartAsync(new NodeSettings { DataFolder = _folder.Path, Http = at });
        _api = await ApiServer.StartAsync(_node, at);
        _public = new ApiClient(_api.Endpoint);
        _first = await _public.SignedInAsync("registerOperator", With(_api.SetupCode!, "first@node.example"));
    }

    public async ValueTask DisposeAsync()
    {
        await _api.DisposeAsync();
        await _node.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Operators_invite_and_block_one_another_but_nobody_himself()
    {
        var (id, otp) = await ApiNode.InviteAsync(_first, "NODE_OPERATOR", "second@node.example", null);
        Assert.Equal("OTP_INVALID", await RegisterCodeAsync(Guess.Wrong(otp), "second@node.example"));
        var second = await _public.SignedInAsync("registerOperator", With(otp, "second@node.example"));
        Assert.Equal("NODE_OPERATOR", (await second.DataAsync("{ me { type } }")).GetProperty("me").GetProperty("type").GetString());
        Assert.Equal("ILLEGAL_STATE", await second.CodeAsync($$"""mutation { blockUser(commandId: "b1", userId: "{{id}}", reason: "A test") { status } }"""));
        await _first.DataAsync($$"""mutation { blockUser(commandId: "b1", userId: "{{id}}", reason: "A test") { status } }""");
        Assert.False(await second.IsInAsync());
    }

    [Fact]
    public async Task Who_lost_password_and_authenticator_comes_back_by_the_data_folder()
    {
        var (before, secret, _) = await _first.WithSecondFactorAsync(TimeProvider.System);
        Assert.Equal("OTP_INVALID", await RegisterCodeAsync(_api.SetupCode + "x", "first@node.example"));
        var wrong = ApiClient.WrongSecondFactor(secret, TimeProvider.System);
        for (var i = 0; i < LockPolicy.Password.TriesMax; i++)
            await before.CodeAsync($$"""mutation { beginSecondFactor(secondFactor: "{{wrong}}") { secret } }""");
        var code = await RecoveryCodeAsync();
        Assert.Equal("VALIDATION", await _public.CodeAsync($$"""mutation { registerOperator(setupCode: "{{code}}", name: "x", email: "first@node.example", password: "short") { accessToken } }"""));
        var back = await _public.SignedInAsync("registerOperator", With(code, "first@node.example", "eleven hens on the roof"));
        Assert.Equal((false, true), (await before.IsInAsync(), await back.IsInAsync()));
        Assert.Equal("OTP_INVALID", await RegisterCodeAsync(code, "third@node.example"));
        Assert.Equal("UNAUTHENTICATED", await _public.CodeAsync($$"""mutation { loginByEmail(email: "first@node.example", password: "{{ApiClient.Password}}") { accessToken } }"""));
        await _public.SignedInAsync("loginByEmail", """email: "first@node.example", password: "eleven hens on the roof" """);
        await back.WithSecondFactorAsync(TimeProvider.System);
        // Somebody else, while nobody knows where the first one is.
        var other = await _public.SignedInAsync("registerOperator", With(await RecoveryCodeAsync(), "fourth@node.example"));
        await other.DataAsync("{ organizations { edges { cursor } } }");
    }

    [Fact]
    public async Task A_recovery_code_that_the_node_cannot_read_keeps_nobody_else_out()
    {
        var code = await RecoveryCodeAsync();
        var (_, otp) = await ApiNode.InviteAsync(_first, "NODE_OPERATOR", "second@node.example", null);
        using (new FileStream(Path.Combine(_folder.Path, RecoveryCode.FileName), FileMode.Open, FileAccess.Read, FileShare.None))
        {
            Assert.Equal("OTP_INVALID", await RegisterCodeAsync(code, "third@node.example"));
            await _public.SignedInAsync("registerOperator", With(otp, "second@node.example"));
        }
        await _public.SignedInAsync("registerOperator", With(code, "third@node.example"));
    }

    [Fact]
    public async Task A_folder_of_no_node_gets_no_code()
    {
        using var empty = new TestFolder();
        var refused = await InProcess.RunAsync("operator", "recover", "--data", empty.Path);
        Assert.Contains("is not the data folder of a node", refused.Error(UserError.Failure), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(empty.Path));
    }

    private async Task<string> RecoveryCodeAsync() => (await InProcess.RunAsync("operator", "recover", "--data", _folder.Path, "--json")).Json.GetProperty("setupCode").GetString()!;

    private Task<string> RegisterCodeAsync(string code, string email) => _public.CodeAsync($"mutation {{ registerOperator({With(code, email)}) {{ accessToken }} }}");

    private static string With(string code, string email, string password = ApiClient.Password) => $"""setupCode: "{code}", name: "Operator", email: "{email}", password: "{password}" """;
}
