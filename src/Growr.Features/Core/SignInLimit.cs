namespace Growr.Features.Core;

/// <summary>
/// The room before the ways in that take a PIN, a password or a code: each has a secret derived, and leaves a row about its door. So many come in a second from one address, so
/// many at once from all; who is one too many is sent back before anything counts against him. Who has left still takes his place until his work has ended.
/// </summary>
/// <param name="requestsPerSecond">Of any kind, from one address; 0 for no limit.</param>
internal sealed class SignInLimit(int requestsPerSecond)
{
    /// <summary>The last of them waits two seconds for a machine with two cores.</summary>
    public const int AtOnceMax = 100;

    private readonly RateLimit _addresses = new((requestsPerSecond + Share - 1) / Share);
    private int _atOnce;

    /// <param name="from">The client's address; null for one that many clients share.</param>
    /// <param name="answer">What is behind.</param>
    /// <exception cref="RefusedError">RATE_LIMITED.</exception>
    public async Task<object?> ThroughAsync(string? from, Func<Task<object?>> answer)
    {
        if (from is not null && !_addresses.TryTake(from))
            throw Busy("Too many people are signing in from your address. Wait a second, then send the same request "
                + "again.");
        try
        {
            return Interlocked.Increment(ref _atOnce) <= AtOnceMax ? await answer()
                : throw Busy("Too many people are signing in. Wait a second, then send the same request again.");
        }
        finally { Interlocked.Decrement(ref _atOnce); }
    }

    private static RefusedError Busy(string message) => new(new Refusal(Codes.RateLimited, message) { Retryable = true });

    // Five a second where fifty requests are allowed: a tenth of what two cores derive.
    private const int Share = 10;
}
