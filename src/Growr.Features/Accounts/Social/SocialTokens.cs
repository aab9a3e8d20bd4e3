using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Growr.Node.Outbound;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;

namespace Growr.Features.Accounts.Social;

/// <summary>Talks to one provider: exchanges codes for ID tokens and believes those only that it signed for this node and this sign-in.</summary>
internal sealed class SocialTokens(SocialProvider provider, TimeProvider clock) : IDisposable
{
    /// <summary>Public keys alone: what a shared secret signs anybody who has it could have signed.</summary>
    private static readonly string[] Algorithms = [SecurityAlgorithms.RsaSha256, SecurityAlgorithms.RsaSsaPssSha256, SecurityAlgorithms.EcdsaSha256];

    private readonly HttpClient _http = OperatorHttp.To(provider.Issuer, within: TimeSpan.FromSeconds(10));
    private readonly SemaphoreSlim _reading = new(1);
    private OpenIdConnectConfiguration? _known;
    private DateTimeOffset _freshUntil, _usableUntil;

    public SocialProvider Provider => provider;

    /// <summary>What the provider says of itself, with its keys.</summary>
    /// <param name="outdated">What does not suffice any more: it is read again.</param>
    /// <exception cref="SocialException">It is not reached, or calls itself otherwise.</exception>
    public async Task<OpenIdConnectConfiguration> KnownAsync(OpenIdConnectConfiguration? outdated = null)
    {
        await _reading.WaitAsync();
        try
        {
            if (clock.GetUtcNow() >= _freshUntil || _known is not null && _known == outdated)
            {
                var (read, now) = (await ReadAsync(), clock.GetUtcNow());
                _freshUntil = now + (read is null ? RetriedAfter : Fresh);
                if (read is not null) _usableUntil = now + Usable;
                _known = read ?? (now < _usableUntil ? _known : null);
            }
        }
        finally { _reading.Release(); }
        var known = _known ?? throw new SocialException("The sign-in provider cannot be reached. Try again later.",
            isOurs: true);
        var isSame = WithoutSlash(known.Issuer) == WithoutSlash(provider.Issuer.OriginalString) && IsSafe(known.AuthorizationEndpoint) && IsSafe(known.TokenEndpoint);
        return isSame ? known : throw new SocialException("The sign-in provider publishes another issuer than this "
            + "node expects, or an address without TLS. Tell the node's operator.", isOurs: true);
    }

    /// <summary>Who came back with a code.</summary>
    /// <exception cref="SocialException">The code, or the token it was exchanged for, is not to be believed.</exception>
    public async Task<SocialPerson> ExchangeAsync(string code, string redirectUri, string verifier, string nonce)
    {
        var known = await KnownAsync();
        var (token, access) = await TokensAsync(known, code, redirectUri, verifier);
        var read = await ValidAsync(token, known);
        // Providers change their keys whenever they like; a signature of a new one is the only sign of it (OpenID Connect Core 10.1.1).
        if (read.Exception is SecurityTokenInvalidSignatureException) read = await ValidAsync(token, await KnownAsync(outdated: known));
        if (!read.IsValid) throw new SocialException("The provider's ID token is not valid for this node.");
        var claims = (JsonWebToken)read.SecurityToken;
        if (Text(claims, "nonce") != nonce) throw new SocialException("The ID token belongs to another sign-in.");
        if (claims.Audiences.Count() != 1 || Text(claims, "azp") is { } authorized && authorized != provider.ClientId)
            throw new SocialException("The ID token is also meant for another client.");
        if (Text(claims, "sub") is not { Length: > 0 and <= 255 } subject)
            throw new SocialException("The ID token does not name an account.");
        return new SocialPerson(provider.Issuer.OriginalString, subject, VerifiedEmail(JsonElement.Parse(Base64UrlEncoder.Decode(claims.EncodedPayload))), access);
    }

    /// <summary>The address of a person whose ID token has none: by default providers tell it here alone (OpenID Connect Core 5.4).</summary>
    /// <returns>Null when the provider knows no address, or has not verified it.</returns>
    /// <exception cref="SocialException">The provider is not reached, or speaks of somebody else.</exception>
    public async Task<Contact?> AskForEmailAsync(SocialPerson person)
    {
        if (person.AccessToken is null || (await KnownAsync()).UserInfoEndpoint is not { } endpoint || !IsSafe(endpoint)) return null;
        using var request = new HttpRequestMessage(HttpMethod.Get, endpoint);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", person.AccessToken);
        var told = await AskAsync(request, "The provider did not say whose account this is.");
        return told.Text("sub") == person.Subject ? VerifiedEmail(told)
            : throw new SocialException("The provider answered about another account.");
    }

    public void Dispose()
    {
        _http.Dispose();
        _reading.Dispose();
    }

    private async Task<OpenIdConnectConfiguration?> ReadAsync()
    {
        try
        {
            return await OpenIdConnectConfigurationRetriever.GetAsync($"{WithoutSlash(provider.Issuer.ToString())}/.well-known/openid-configuration",
                new HttpDocumentRetriever(_http) { RequireHttps = provider.Issuer.Scheme == "https" }, default);
        }
        // Whoever needs it says that the provider is not reached.
        catch (Exception fault) when (fault is IOException or HttpRequestException or OperationCanceledException or JsonException or ArgumentException or InvalidOperationException) { return null; }
    }

    private async Task<(string IdToken, string? AccessToken)> TokensAsync(OpenIdConnectConfiguration known, string code, string redirectUri, string verifier)
    {
        var fields = new Dictionary<string, string> { ["grant_type"] = "authorization_code", ["code"] = code, ["redirect_uri"] = redirectUri, ["code_verifier"] = verifier };
        // A provider that names no method takes the secret in the header (RFC 8414, 2).
        var isInForm = known.TokenEndpointAuthMethodsSupported is { Count: > 0 } methods && !methods.Contains("client_secret_basic") && methods.Contains("client_secret_post");
        if (isInForm) (fields["client_id"], fields["client_secret"]) = (provider.ClientId, provider.ClientSecret);
        using var request = new HttpRequestMessage(HttpMethod.Post, known.TokenEndpoint) { Content = new FormUrlEncodedContent(fields) };
        if (!isInForm) request.Headers.Authorization = new AuthenticationHeaderValue("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes($"{Uri.EscapeDataString(provider.ClientId)}:{Uri.EscapeDataString(provider.ClientSecret)}")));
        var told = await AskAsync(request, "The provider refused the code. Start again.");
        return (told.Text("id_token") ?? throw new SocialException("The provider sent no ID token."),
            told.Text("access_token"));
    }

    /// <summary>Asks for a JSON object.</summary>
    private async Task<JsonElement> AskAsync(HttpRequestMessage request, string refused)
    {
        try
        {
            using var answer = await _http.SendAsync(request);
            if (!answer.IsSuccessStatusCode) throw new SocialException(refused, isOurs: (int)answer.StatusCode is >= 500 or 429);
            return JsonElement.Parse(await answer.Content.ReadAsByteArrayAsync());
        }
        catch (Exception fault) when (fault is HttpRequestException or JsonException or OperationCanceledException)
        {
            throw new SocialException("The sign-in provider cannot be reached. Try again later.", isOurs: true, fault);
        }
    }

    private Task<TokenValidationResult> ValidAsync(string token, OpenIdConnectConfiguration known) => new JsonWebTokenHandler { MaximumTokenSizeInBytes = 64 * 1024 }.ValidateTokenAsync(token, new TokenValidationParameters
    {
        ValidIssuer = known.Issuer,
        ValidAudience = provider.ClientId,
        ValidAlgorithms = Algorithms,
        RequireSignedTokens = true,
        RequireExpirationTime = true,
        TryAllIssuerSigningKeys = false,
        // A provider with one key need not name it, neither in its list nor in what it signs (OpenID Connect Core 10.1).
        IssuerSigningKeyResolver = (_, _, name, _) => known.SigningKeys.Where(key => string.IsNullOrEmpty(name) || string.IsNullOrEmpty(key.KeyId) || key.KeyId == name),
        // What a token does not say comes as null, or as the earliest time there is.
        LifetimeValidator = (notBefore, expires, _, _) => clock.GetUtcNow().UtcDateTime is var now && now - Skew < expires && (notBefore is null || now + Skew > notBefore),
    });

    /// <summary>The address, if the provider says that it is the person's; Microsoft Entra says it as xms_edov.</summary>
    private static Contact? VerifiedEmail(JsonElement claims) =>
        claims.Text("email") is { } email && IsTrue(claims.Member("email_verified") ?? claims.Member("xms_edov")) ? Contact.Email(email) : null;

    // Some providers write it as text or as a number.
    private static bool IsTrue(JsonElement? said) => said is { ValueKind: JsonValueKind.True } || said?.ToString() is "true" or "1";

    private static string? Text(JsonWebToken token, string name) => token.TryGetPayloadValue<string>(name, out var value) ? value : null;

    private static bool IsSafe(string at) => Uri.TryCreate(at, UriKind.Absolute, out var uri) && SocialProvider.IsSafe(uri);

    // Identifiers are the same text, but people copy them with the slash at the end and without.
    private static string WithoutSlash(string issuer) => issuer.TrimEnd('/');

    private static readonly TimeSpan Skew = TimeSpan.FromMinutes(2);

    // Keys that a provider has given up count no longer than the first; while it is away what it said last counts for the second.
    private static readonly TimeSpan Fresh = TimeSpan.FromHours(1);
    private static readonly TimeSpan Usable = TimeSpan.FromDays(1);

    // So that people who come while it is away do not wait for one another.
    private static readonly TimeSpan RetriedAfter = TimeSpan.FromSeconds(5);
}

/// <summary>Somebody as a provider knows him.</summary>
/// <param name="Issuer">The provider.</param>
/// <param name="Subject">Who it is there, for ever.</param>
/// <param name="Email">Only when the ID token has it, and the provider has verified it.</param>
/// <param name="AccessToken">With which the provider is asked for more; null when it gave none.</param>
internal sealed record SocialPerson(string Issuer, string Subject, Contact? Email, string? AccessToken)
{
    public override string ToString() => "person of a provider";
}

/// <summary>Why a sign-in by a provider came to nothing; in words that name nobody.</summary>
internal sealed class SocialException(string why, bool isOurs = false, Exception? cause = null) : Exception(why, cause)
{
    /// <summary>Whether it may work later.</summary>
    public bool IsOurs => isOurs;
}
