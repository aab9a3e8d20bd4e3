using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Projects;
using Growr.Host.Tests.Web.Api;
using Growr.Hypercore.Crypto;

namespace Growr.Host.Tests.Web.OpenId;

/// <summary>A wallet that is not the node's: a key of its own, and real HTTP to the places a link names.</summary>
internal sealed class TestWallet : IDisposable
{
    /// <summary>Where the node says it is; the wallet finds it on its port.</summary>
    private const string PublicUrl = "https://localhost";

    private static readonly HttpClient Http = new();
    private readonly Uri _at;
    private readonly TimeProvider _clock;
    private readonly KeyPair? _keys;

    /// <summary>With a key that somebody else keeps.</summary>
    public TestWallet(Uri at, TimeProvider clock, ISigner signer) => (_at, _clock, Signer) = (at, clock, signer);

    public TestWallet(ApiNode node, byte seed)
    {
        (_at, _clock) = (node.Public.Endpoint, node.Clock);
        _keys = KeyPair.FromSeed([.. Enumerable.Repeat(seed, KeyPair.SeedBytes)]);
        Signer = new Ed25519Signer(_keys);
    }

    public ISigner Signer { get; }

    public DateTimeOffset Now => _clock.GetUtcNow();

    /// <summary>A credential the node's organization issued to this wallet's key.</summary>
    public async Task<string> GetKycAsync(ApiNode node, string id)
    {
        var outcome = await node.Node.Issuing.IssueAsync(new IssueOrder
        {
            Tenant = new TenantId(node.Organization), CommandId = new CommandId(id), By = new ActorId("admin"), CredentialId = id, Category = "kyc", Person = new ActorId(id), Holder = Signer.Key, Claims = Kyc(),
        });
        return ((IssueOutcome.Issued)outcome).Text;
    }

    public static JsonObject Kyc() => new()
    {
        ["given_name"] = "Amina", ["family_name"] = "Wanjiru", ["birthdate"] = "1990-05-01", ["kyc_level"] = "STANDARD", ["aml_clear"] = true, ["checked_at"] = "2026-01-10",
        ["address"] = new JsonObject { ["country"] = "KE" },
    };

    /// <summary>Follows a link to the request object and reads it.</summary>
    public async Task<JsonElement> ReadAsync(string link)
    {
        using var answer = await GetAsync(Field(link, "request_uri"));
        Assert.Equal("application/oauth-authz-req+jwt", answer.Content.Headers.ContentType?.MediaType);
        Assert.True(Jws.TryParse(await answer.Content.ReadAsStringAsync(), 64 * 1024, out var request));
        Assert.Equal(Field(link, "client_id"), request.Payload.GetProperty("client_id").GetString());
        return request.Payload;
    }

    /// <summary>A presentation of everything, bound as told.</summary>
    public string Present(string credential, string audience, string nonce, ISigner? holder = null, DateTimeOffset? at = null)
    {
        Assert.True(SdJwtPresenter.TryPresent(credential, [ClaimPath.Whole], new PresentationTerms(audience, nonce, at ?? Now), holder ?? Signer, out var text));
        return text;
    }

    /// <summary>A presentation made as the request asks.</summary>
    public string Present(string credential, JsonElement request) => Present(credential, Text(request, "client_id"), Text(request, "nonce"));

    public Task<HttpResponseMessage> AnswerAsync(JsonElement request, string presentation) =>
        PostAsync(Text(request, "response_uri"), ("state", Text(request, "state")), ("vp_token", new JsonObject { ["kyc"] = new JsonArray(presentation) }.ToJsonString()));

    public Task<HttpResponseMessage> PostAsync(string place, params (string, string)[] fields) =>
        Http.PostAsync(Here(place), new FormUrlEncodedContent(fields.Select(field => KeyValuePair.Create(field.Item1, field.Item2))));

    public Task<HttpResponseMessage> SendAsync(HttpMethod method, string place, HttpContent? content, string? token = null)
    {
        var request = new HttpRequestMessage(method, Here(place)) { Content = content };
        if (token is not null) request.Headers.TryAddWithoutValidation("Authorization", token);
        return Http.SendAsync(request);
    }

    public Task<HttpResponseMessage> GetAsync(string place) => Http.GetAsync(Here(place));

    /// <summary>A parameter of a link.</summary>
    public static string Field(string link, string name) =>
        Microsoft.AspNetCore.WebUtilities.QueryHelpers.ParseQuery(link[link.IndexOf('?', StringComparison.Ordinal)..])[name].ToString();

    public static string Text(JsonElement json, string name) => json.GetProperty(name).GetString()!;

    /// <summary>The error of an answer that must be one, in the form of OAuth.</summary>
    public static async Task<string> ErrorAsync(HttpResponseMessage answer)
    {
        using var _ = answer;
        Assert.False(answer.IsSuccessStatusCode);
        Assert.Equal("application/json", answer.Content.Headers.ContentType?.MediaType);
        var body = JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement;
        Assert.Equal(["error", "error_description"], body.EnumerateObject().Select(field => field.Name));
        return $"{(int)answer.StatusCode} {Text(body, "error")}: {Text(body, "error_description")}";
    }

    public void Dispose() => _keys?.Dispose();

    private Uri Here(string place)
    {
        Assert.StartsWith(PublicUrl, place, StringComparison.Ordinal);
        return new Uri(_at, place[PublicUrl.Length..]);
    }
}
