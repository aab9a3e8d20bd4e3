using Microsoft.Extensions.Logging;

namespace Growr.Features.Accounts.Delivery;

/// <summary>
/// When what was not delivered is tried again, and when that ends: after five days, as RFC 5321 (4.5.4.1) asks for mail, since a server may be away for a weekend. A code that is worth nothing
/// any more is dropped before.
/// </summary>
internal static class RetryPlan
{
    public static readonly Backoff Pauses = Backoff.OfSeconds(60, 300, 1800, 2 * 3600, 4 * 3600) with { TriesMax = 35 };

    /// <summary>From this try on, an unclear answer is the last: each one may be a message that is paid for.</summary>
    public const int UnconfirmedTriesMax = 3;

    public static void LogUndelivered(this ILogger log, string user, UndeliveredException fault, TimeSpan? pause) =>
        log.LogWarning("the message to user {User} was not delivered, {Reason}; {Next}", user, fault.Message,
            pause is { } again ? $"trying again in {again.TotalMinutes:0} min" : "given up");
}
