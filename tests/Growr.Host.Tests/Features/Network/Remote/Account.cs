using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Network.Remote;

/// <summary>A person who signs in again whenever the node has restarted or the clock has leapt.</summary>
internal sealed class Account(Func<ApiClient> node, string email, TimeProvider clock)
{
    private ApiClient? _client;
    private byte[]? _secret;
    private Queue<string> _recoveryCodes = [];
    private long _usedStep;

    public string Email => email;

    public string Id { get; private set; } = "";

    public async Task<Account> RegisterAsync(string way, string otp)
    {
        _client = await node().SignedInAsync(way, $"{Credentials}, otp: \"{otp}\"");
        Id = (await AskAsync("me { id }")).Text("id")!;
        return way == "registerOriginator" ? await SecureAsync(_client) : this;
    }

    /// <summary>Takes the authenticator of a recorded person.</summary>
    public Account WithAuthenticator(string secret)
    {
        _secret = Totp.Secret(secret);
        return this;
    }

    /// <summary>Sets up an authenticator in the person's first session.</summary>
    public async Task<Account> SecureAsync(ApiClient first)
    {
        (_client, _secret, var codes) = await first.WithSecondFactorAsync(clock);
        _recoveryCodes = new(codes);
        _usedStep = Totp.StepAt(clock.GetUtcNow());
        return this;
    }

    /// <summary>The argument of a command that asks for the second factor.</summary>
    public string SecondFactor() => $"secondFactor: \"{_recoveryCodes.Dequeue()}\"";

    /// <summary>An authenticator's code counts once, so on a real clock a second sign-in must wait.</summary>
    public Task NextCodeAsync() => Wait.UntilAsync(() => Totp.StepAt(clock.GetUtcNow()) > _usedStep);

    public async Task<ApiClient> ClientAsync()
    {
        if (_client?.Endpoint == node().Endpoint && await _client.IsInAsync())
            return _client;
        _usedStep = Totp.StepAt(clock.GetUtcNow());
        var code = _secret is null ? "null" : $"\"{Totp.Code(_secret, _usedStep)}\"";
        return _client = await node().SignedInAsync("loginByEmail", $"{Credentials}, secondFactor: {code}");
    }

    /// <summary>The value of one field.</summary>
    public async Task<JsonElement> AskAsync(string field) =>
        (await (await ClientAsync()).DataAsync($"{{ {field} }}")).EnumerateObject().Single().Value;

    public async Task<List<JsonElement>> ListAsync(string list, string fields) =>
        [.. (await AskAsync($"{list} {{ edges {{ node {{ {fields} }} }} }}")).Nodes()];

    public async Task<JsonElement> DoAsync(
        string name, string arguments, string fields = "{ __typename }", string? command = null) =>
        (await (await ClientAsync()).DataAsync(Mutation(name, arguments, fields, command))).GetProperty(name);

    /// <summary>The code of a command that must be refused.</summary>
    public async Task<string> RefusalAsync(string name, string arguments) =>
        await (await ClientAsync()).CodeAsync(Mutation(name, arguments, "{ __typename }", null));

    public static string Mutation(string name, string arguments, string fields, string? command = null) =>
        $"mutation {{ {name}(commandId: \"{command ?? Ids.NewRandom()}\", {arguments}) {fields} }}";

    private string Credentials => $"email: \"{email}\", password: \"{ApiClient.Password}\"";
}
