using System.Net;
using System.Text.Json;
using Growr.Node.Outbound;

namespace Growr.Features.Accounts.Delivery;

/// <summary>Gets access tokens for Microsoft 365 by the grant of client credentials (RFC 6749, 4.4).</summary>
internal sealed class SmtpTokens(SmtpOAuth application, string secret) : IDisposable
{
    private readonly HttpClient _http = OperatorHttp.To(application.TokenUrl, within: TimeSpan.FromSeconds(20));
    private volatile Token? _last;

    /// <exception cref="UndeliveredException">There is none now.</exception>
    public async Task<string> GetAsync(CancellationToken stop)
    {
        if (_last is { } last && TimeProvider.System.GetUtcNow() < last.RenewAt)
            return last.Value;
        try { return (_last = await AskAsync(stop)).Value; }
        catch (Exception fault) when (fault is HttpRequestException or JsonException
            || (fault is OperationCanceledException && !stop.IsCancellationRequested))
        {
            throw new UndeliveredException(
                $"--smtp-token-url does not answer as a token service ({fault.GetType().Name})", isFinal: false, fault);
        }
    }

    /// <summary>A permission that is granted later is only in a new token.</summary>
    public void Forget() => _last = null;

    public void Dispose() => _http.Dispose();

    private async Task<Token> AskAsync(CancellationToken stop)
    {
        using var request = new FormUrlEncodedContent(new Dictionary<string, string>
        {
            ["grant_type"] = "client_credentials",
            ["client_id"] = application.ClientId,
            ["client_secret"] = secret,
            ["scope"] = Scope,
        });
        using var response = await _http.PostAsync(application.TokenUrl, request, stop);
        if (response.StatusCode >= HttpStatusCode.InternalServerError)
            throw new UndeliveredException($"the token service has failed ({response.StatusCode:D})", isFinal: false);
        var answer = JsonSerializer.Deserialize<Answer>(await response.Content.ReadAsByteArrayAsync(stop), Names);
        if (answer is { AccessToken: { Length: > 0 } token })
            return new(token, TimeProvider.System.GetUtcNow() + TimeSpan.FromSeconds(answer.ExpiresIn) - Margin);
        var code = answer?.ErrorCodes is [var first, ..] ? $"AADSTS{first}" : $"{(int)response.StatusCode}";
        throw new UndeliveredException(
            $"the token service answered {code}; check the tenant in --smtp-token-url, --smtp-client-id, and whether "
                + "the client secret has expired",
            isFinal: false);
    }

    private sealed record Token(string Value, DateTimeOffset RenewAt)
    {
        public override string ToString() => "access token";
    }

    private sealed record Answer(string? AccessToken, int ExpiresIn, long[]? ErrorCodes);

    // Exchange refuses a token for Microsoft Graph, and this grant takes no single permission as its scope.
    private const string Scope = "https://outlook.office365.com/.default";

    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(5);

    private static readonly JsonSerializerOptions Names =
        new(JsonSerializerDefaults.Web) { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };
}
