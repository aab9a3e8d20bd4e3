using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Growr.Node.Outbound;

namespace Growr.Features.Integrations;

/// <summary>
/// Signs and sends one message as Standard Webhooks 1.0.0 has it, so that its libraries can check it.
/// </summary>
internal sealed class WebhookPost(OutsideWeb web, AccountKeys keys, TimeProvider clock)
{
    public static readonly TimeSpan AnswerWithin = TimeSpan.FromSeconds(10);

    /// <summary>Dates the signatures, which receivers compare with their own clocks.</summary>
    public TimeProvider SigningClock { get; set; } = clock;

    public string SecretOf(string secretId) => $"whsec_{Convert.ToBase64String(KeyOf(secretId))}";

    public string Sealed(string webhook, string url) => keys.SealAlike(webhook, UrlField, url);

    public string UrlOf(WebhookRow webhook) => keys.OpenAlike(webhook.Id, UrlField, webhook.SealedUrl);

    public bool MayAsk(Uri place) => web.MayAsk(place);

    /// <summary>Each try is signed with its own time, because receivers refuse old signatures.</summary>
    public async Task<WebhookAnswer> SendAsync(WebhookRow webhook, string id, string body, CancellationToken stop)
    {
        var now = SigningClock.GetUtcNow();
        var time = now.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        string?[] secrets = [webhook.SecretId, now < webhook.FormerSecretEndsAt ? webhook.FormerSecretId : null];
        var signatures = secrets.OfType<string>().Select(secret => "v1," + Convert.ToBase64String(
            HMACSHA256.HashData(KeyOf(secret), Encoding.UTF8.GetBytes($"{id}.{time}.{body}"))));
        using var request = new HttpRequestMessage(HttpMethod.Post, UrlOf(webhook))
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
            Headers =
            {
                { "webhook-id", id },
                { "webhook-timestamp", time },
                { "webhook-signature", string.Join(' ', signatures) },
            },
        };
        return await web.TellAsync(request, AnswerWithin, stop) is var (status, retry)
            ? new((int)status, retry?.Delta ?? retry?.Date - now)
            : new(null, null);
    }

    private byte[] KeyOf(string secret) => keys.TokenSecret("webhook", secret);

    private const string UrlField = "webhook-url";
}

/// <summary>What came of one try.</summary>
/// <param name="Status">Of HTTP; null without an answer.</param>
/// <param name="RetryAfter">How long the receiver wants to be left alone.</param>
internal sealed record WebhookAnswer(int? Status, TimeSpan? RetryAfter)
{
    public bool IsTaken => Status is >= 200 and < 300;

    /// <summary>The receiver wants no more messages.</summary>
    public bool IsGone => Status == 410;

    /// <summary>The receiver takes nothing at the moment, whatever the message is.</summary>
    public bool IsOverloaded => Status is null or 429 or 502 or 503 or 504;

    /// <summary>The pause before the next try.</summary>
    /// <param name="tries">Made so far, all in vain.</param>
    public TimeSpan PauseAfter(int tries) => Pauses.PauseAfter(tries, RetryAfter);

    private static readonly Backoff Pauses = Backoff.OfSeconds(5, 30, 120, 600, 1800, 3600, 2 * 3600, 4 * 3600);
}
