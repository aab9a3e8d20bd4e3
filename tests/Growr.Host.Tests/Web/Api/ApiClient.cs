using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;

namespace Growr.Host.Tests.Web.Api;

/// <summary>A client over real HTTP, with a token or without.</summary>
internal sealed partial class ApiClient(Uri endpoint, string? token = null, string? refresh = null)
{
    public const string Password = "nine goats under the tree";
    public const string Pin = "4829";
    public const string SignedIn = "{ accessToken refreshToken user { id } }";

    private static readonly HttpClient Http = new();

    public Uri Endpoint => endpoint;

    public string Token => token!;

    public string? TokenOrNull => token;

    public string Refresh => refresh!;

    /// <summary>Sent as Accept-Language.</summary>
    public string? Language { get; init; }

    public ApiClient With(string? other) => new(endpoint, other);

    /// <summary>Sends a document and gives the whole answer. Ways in and out that say no id of their command get a new one.</summary>
    public async Task<JsonElement> AskAsync(string query, object? variables = null)
    {
        using var answer = await SendAsync(JsonContent.Create(new { query = WithCommand(query), variables }));
        return JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement;
    }

    /// <summary>The data of a document that must succeed.</summary>
    public async Task<JsonElement> DataAsync(string query, object? variables = null)
    {
        var answer = await AskAsync(query, variables);
        Assert.False(answer.TryGetProperty("errors", out var errors), errors.ValueKind == JsonValueKind.Undefined ? "" : errors.ToString());
        return answer.TryGetProperty("data", out var data) ? data : throw new InvalidOperationException($"{answer}");
    }

    /// <summary>The code of the one error of a document that must fail.</summary>
    public async Task<string> CodeAsync(string query, object? variables = null) => CodeOf(await AskAsync(query, variables));

    public static string CodeOf(JsonElement answer) =>
        Assert.Single(answer.GetProperty("errors").EnumerateArray()).GetProperty("extensions").GetProperty("code").GetString()!;

    public async Task<HttpResponseMessage> SendAsync(HttpContent? content, string? accept = null, HttpMethod? method = null, Uri? to = null)
    {
        using var request = new HttpRequestMessage(method ?? HttpMethod.Post, to ?? endpoint) { Content = content };
        if (token is not null) request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        if (Language is not null) request.Headers.TryAddWithoutValidation("Accept-Language", Language);
        if (accept is not null) request.Headers.TryAddWithoutValidation("Accept", accept);
        return await Http.SendAsync(request);
    }

    /// <summary>Comes in by one of the ways in.</summary>
    public async Task<ApiClient> SignedInAsync(string way, string arguments)
    {
        var signedIn = (await DataAsync($"mutation {{ {way}({arguments}) {SignedIn} }}")).GetProperty(way);
        return new ApiClient(endpoint, signedIn.GetProperty("accessToken").GetString(), signedIn.GetProperty("refreshToken").GetString());
    }

    /// <summary>Sets up an authenticator, which takes over from this session.</summary>
    public async Task<(ApiClient Client, byte[] Secret, string[] RecoveryCodes)> WithSecondFactorAsync(TimeProvider clock)
    {
        var secret = Totp.Secret((await DataAsync("mutation { beginSecondFactor { secret } }")).GetProperty("beginSecondFactor").GetProperty("secret").GetString()!);
        var confirmed = (await DataAsync($$"""mutation { confirmSecondFactor(code: "{{Totp.Code(secret, Totp.StepAt(clock.GetUtcNow()))}}") { recoveryCodes signedIn {{SignedIn}} } }""")).GetProperty("confirmSecondFactor");
        var signedIn = confirmed.GetProperty("signedIn");
        return (new ApiClient(endpoint, signedIn.GetProperty("accessToken").GetString(), signedIn.GetProperty("refreshToken").GetString()), secret,
            [.. confirmed.GetProperty("recoveryCodes").EnumerateArray().Select(code => code.GetString()!)]);
    }

    /// <summary>A code that the authenticator with this secret does not show at about this time.</summary>
    public static string WrongSecondFactor(byte[] secret, TimeProvider clock) => Guess.Wrong(
        [.. Enumerable.Range(-2, 5).Select(steps => Totp.Code(secret, Totp.StepAt(clock.GetUtcNow()) + steps))]);

    public static string WithCommand(string query) =>
        WithoutCommand().Replace(query, field => $"{field.Groups["name"].Value}(commandId: \"{Ids.NewRandom()}\"{(field.Groups["open"].Success ? ", " : ")")}");

    [GeneratedRegex(@"(?<=[{\s])(?<name>beginSecondFactor|beginSocialLogin|confirmSecondFactor|getOTP|loginBy\w+|logout|refreshToken|register(Borrower|Investor|Operator|Originator)|revokeSession|setPassword|setPIN)(?:(?<open>\()(?!\s*commandId)|(?=\s+[{}]))")]
    private static partial Regex WithoutCommand();

    /// <summary>Whether the token opens the door.</summary>
    public async Task<bool> IsInAsync()
    {
        using var answer = await SendAsync(JsonContent.Create(new { query = "{ me { id } }" }));
        return answer.IsSuccessStatusCode;
    }
}
