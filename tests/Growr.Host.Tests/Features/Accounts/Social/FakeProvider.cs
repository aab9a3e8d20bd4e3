using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Growr.Features.Accounts.Social;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Growr.Host.Tests.Features.Accounts.Social;

/// <summary>An OpenID Connect provider on loopback that does what the specification lets providers do.</summary>
internal sealed class FakeProvider : IAsyncDisposable
{
    public const string Nonce = "a nonce";

    private readonly WebApplication _app;
    private ECDsaSecurityKey _key = new(ECDsa.Create(ECCurve.NamedCurves.nistP256));

    private FakeProvider(WebApplication app) => _app = app;

    public SetClock Clock { get; } = new();

    /// <summary>How the signing key is called in the list of keys, and in what it signs; null for a key without a name.</summary>
    public string? KeyName { get; set; } = "k1";

    /// <summary>What the provider says of itself beside its places.</summary>
    public JsonObject More { get; } = [];

    /// <summary>What the ID token says beside what it must.</summary>
    public Dictionary<string, object> Claims { get; } = [];

    public JsonObject UserInfo { get; set; } = [];

    /// <summary>Whether nothing is answered that helps.</summary>
    public bool IsAway { get; set; }

    /// <summary>Whether bodies are compressed, whatever the client takes.</summary>
    public bool Compresses { get; set; }

    /// <summary>How the client last proved who it is.</summary>
    public (string? Header, string Form) LastClient { get; private set; }

    public string Issuer => _app.Urls.First();

    public static async Task<FakeProvider> OpenAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        var provider = new FakeProvider(builder.Build());
        provider._app.Urls.Add("http://127.0.0.1:0");
        provider._app.Run(provider.AnswerAsync);
        await provider._app.StartAsync();
        return provider;
    }

    /// <summary>This node as the provider's client.</summary>
    public SocialTokens Client(string? issuer = null) => new(Settings(issuer), Clock);

    public SocialProvider Settings(string? issuer = null) =>
        new()
        {
            Name = "fake",
            Issuer = new Uri(issuer ?? Issuer),
            ClientId = "growr",
            ClientSecret = "client secret",
            RedirectUris = ["http://127.0.0.1:9/signed-in"],
        };

    public void ChangeKey(string? name) =>
        (_key, KeyName) = (new ECDsaSecurityKey(ECDsa.Create(ECCurve.NamedCurves.nistP256)), name);

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task AnswerAsync(HttpContext http)
    {
        var said = http.Request.Path.Value switch
        {
            _ when IsAway => null,
            "/.well-known/openid-configuration" => Described(),
            "/keys" => Keys(),
            "/token" => await TokenAsync(http.Request),
            "/userinfo" when http.Request.Headers.Authorization == "Bearer access" => UserInfo.DeepClone(),
            _ => null,
        };
        if (said is null)
        {
            http.Response.StatusCode = StatusCodes.Status401Unauthorized;
            return;
        }
        http.Response.ContentType = "application/json";
        if (Compresses)
            http.Response.Headers.ContentEncoding = "gzip";
        await using var body = Compresses
            ? new GZipStream(http.Response.Body, CompressionLevel.Fastest)
            : http.Response.Body;
        await body.WriteAsync(Encoding.UTF8.GetBytes(said.ToJsonString()));
    }

    private JsonObject Described()
    {
        var described = new JsonObject
        {
            ["issuer"] = Issuer,
            ["authorization_endpoint"] = $"{Issuer}/auth",
            ["token_endpoint"] = $"{Issuer}/token",
            ["userinfo_endpoint"] = $"{Issuer}/userinfo",
            ["jwks_uri"] = $"{Issuer}/keys",
        };
        foreach (var (name, value) in More)
            described[name] = value?.DeepClone();
        return described;
    }

    private JsonObject Keys()
    {
        var point = _key.ECDsa.ExportParameters(false).Q;
        var key = new JsonObject
        {
            ["kty"] = "EC",
            ["crv"] = "P-256",
            ["x"] = Base64UrlEncoder.Encode(point.X),
            ["y"] = Base64UrlEncoder.Encode(point.Y),
        };
        if (KeyName is not null)
            key["kid"] = KeyName;
        return new JsonObject { ["keys"] = new JsonArray(key) };
    }

    private async Task<JsonObject> TokenAsync(HttpRequest request)
    {
        using var form = new StreamReader(request.Body);
        LastClient = (request.Headers.Authorization, await form.ReadToEndAsync());
        _key.KeyId = KeyName;
        var claims = new Dictionary<string, object>(Claims)
        {
            ["iss"] = Issuer,
            ["aud"] = "growr",
            ["sub"] = "s1",
            ["nonce"] = Claims.GetValueOrDefault("nonce", Nonce),
            ["iat"] = Clock.Now.ToUnixTimeSeconds(),
            ["exp"] = Clock.Now.AddMinutes(5).ToUnixTimeSeconds(),
        };
        var token = new JsonWebTokenHandler { SetDefaultTimesOnTokenCreation = false }.CreateToken(
            new SecurityTokenDescriptor
            {
                Claims = claims,
                SigningCredentials = new SigningCredentials(_key, SecurityAlgorithms.EcdsaSha256),
            }
        );
        return new JsonObject
        {
            ["access_token"] = "access",
            ["token_type"] = "Bearer",
            ["id_token"] = token,
        };
    }
}
