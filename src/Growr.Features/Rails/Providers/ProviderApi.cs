using System.Globalization;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Growr.Actors.Rails;

namespace Growr.Features.Rails.Providers;

/// <summary>Sends requests with a bearer token, which it fetches, keeps and renews. Thread-safe.</summary>
/// <param name="account">Where to send them.</param>
/// <param name="tokenRequest">Makes the request for a token.</param>
/// <param name="isTokenRefused">Whether an answer means that the token was not accepted.</param>
internal sealed class ProviderApi(
    ProviderAccount account, Func<HttpRequestMessage> tokenRequest, Func<ProviderAnswer, bool> isTokenRefused)
{
    private readonly Lock _gate = new();
    private string? _token;
    private DateTimeOffset _renewAt;
    private Task<string?>? _fetching;

    public async Task<bool> SignInAsync(CancellationToken stop) => await TokenAsync(null, stop) is not null;

    /// <summary>Sends a request; a second time only if the token was refused, and then with a new one.</summary>
    public async Task<ProviderAnswer> SendAsync(Func<HttpRequestMessage> make, CancellationToken stop)
    {
        string? refused = null;
        while (await TokenAsync(refused, stop) is { } token)
        {
            stop.ThrowIfCancellationRequested();
            var answer = await AskAsync(() =>
            {
                var request = make();
                request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
                return request;
            }).WaitAsync(stop);
            if (!isTokenRefused(answer)) return answer;
            if (refused is not null) return answer with { IsUnauthorized = true };
            refused = token;
        }
        return new ProviderAnswer(0, default) { IsUnauthorized = true };
    }

    /// <summary>A body with a known length and a bare media type, which every gateway takes.</summary>
    public static HttpContent Json(object body) => new ByteArrayContent(JsonSerializer.SerializeToUtf8Bytes(body))
    {
        Headers = { ContentType = new MediaTypeHeaderValue("application/json") },
    };

    public static AuthenticationHeaderValue Basic(string user, string secret) =>
        new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes($"{user}:{secret}")));

    public static bool FitsHeader(string value) => value.All(letter => letter is > ' ' and <= '~');

    private async Task<string?> TokenAsync(string? refused, CancellationToken stop)
    {
        Task<string?> fetching;
        lock (_gate)
        {
            if (_token == refused) _token = null;
            if (_token is not null && account.Clock.GetUtcNow() < _renewAt) return _token;
            // One fetch for all callers: a new token may end the previous one.
            if (_fetching is null || _fetching.IsCompleted) _fetching = FetchAsync();
            fetching = _fetching;
        }
        return await fetching.WaitAsync(stop);
    }

    private async Task<string?> FetchAsync()
    {
        var askedAt = account.Clock.GetUtcNow();
        var answer = await AskAsync(tokenRequest);
        if (!answer.IsSuccess || answer.Body.TextOf("access_token") is not { } token || !FitsHeader(token)) return null;
        _ = int.TryParse(answer.Body.TextOf("expires_in"), CultureInfo.InvariantCulture, out var seconds);
        var renewAt = askedAt.AddSeconds(Math.Clamp(seconds, 0, TokenSecondsMax) - TokenMarginSeconds);
        lock (_gate)
        {
            _token = token;
            _renewAt = renewAt;
        }
        return token;
    }

    private async Task<ProviderAnswer> AskAsync(Func<HttpRequestMessage> make)
    {
        // A redirected GET is made again: the other place gets no credentials, and its answer does not count.
        var made = 0;
        var answer = await account.Web.AskAsync(
            () => ++made == 1 ? make() : new HttpRequestMessage(HttpMethod.Get, account.Url), BytesMax, Within);
        return answer is null || made > 1
            ? new ProviderAnswer(0, default)
            : new ProviderAnswer((int)answer.Status, ProviderJson.Parse(answer.Text));
    }

    private const int BytesMax = 2 * 1024 * 1024;
    private const int TokenSecondsMax = 3600;
    private const int TokenMarginSeconds = 60;
    private static readonly TimeSpan Within = TimeSpan.FromSeconds(20);
}

/// <summary>What a provider answered.</summary>
/// <param name="Status">Of HTTP; 0 if there was no answer.</param>
/// <param name="Body">Undefined if it is not JSON.</param>
internal sealed record ProviderAnswer(int Status, JsonElement Body)
{
    /// <summary>There was no token, or a new one was refused as well.</summary>
    public bool IsUnauthorized { get; init; }

    public bool IsSuccess => Status is >= 200 and < 300;

    /// <summary>What it means for an order that the answer does not accept.</summary>
    /// <param name="code">The provider's.</param>
    /// <param name="cause">Of a code that is known as a refusal, whichever status it comes with.</param>
    public RailNews NotAccepted(string? code, RefusalCause? cause = null)
    {
        cause = IsUnauthorized ? RefusalCause.Keys
            : Status == 429 ? RefusalCause.TooMany
            : cause ?? (Status is >= 400 and < 500 and not 408 ? RefusalCause.Other : null);
        var outcome = cause switch
        {
            null => RailOutcome.Unknown,
            RefusalCause.Keys or RefusalCause.TooMany => RailOutcome.NotSent,
            _ => RailOutcome.Refused,
        };
        return new RailNews(outcome) { Why = Why(code), Cause = cause };
    }

    /// <summary>The provider's code, or else one for the kind of answer.</summary>
    public string Why(string? code) => ProviderJson.CodeOf(code)
        ?? (IsUnauthorized ? "UNAUTHORIZED"
            : Status == 0 ? "NO_ANSWER"
            : "HTTP_" + Status.ToString(CultureInfo.InvariantCulture));

    public override string ToString() => Why(null);
}
