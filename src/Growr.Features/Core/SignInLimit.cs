using Growr.Node.Tenancy;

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

    /// <summary>With the shares of all organizations that come while the room is full.</summary>
    public const int Ceiling = 4 * AtOnceMax;

    private readonly RateLimit _addresses = new((requestsPerSecond + Share - 1) / Share);
    private readonly FairQueue _room = new(AtOnceMax, TimeProvider.System, isScarce: true, ceiling: Ceiling);

    /// <param name="caller">
    /// Has the share of the organization of its host name or session. All others are one public, because a share that
    /// followed the contact would show whether it has an account.
    /// </param>
    /// <param name="answer">What is behind.</param>
    /// <exception cref="RefusedError">RATE_LIMITED.</exception>
    public async Task<object?> ThroughAsync(Caller caller, Func<Task<object?>> answer)
    {
        if (caller.From is { } from && !_addresses.TryTake(from))
            throw Busy("Too many people are signing in from your address. Wait a second, then send the same request "
                + "again.");
        using var turn = _room.TryEnter(caller.Site ?? caller.Tenant)
            ?? throw Busy("Too many people are signing in. Wait a second, then send the same request again.");
        return await answer();
    }

    private static RefusedError Busy(string message) => new(new Refusal(Codes.RateLimited, message) { Retryable = true });

    // Five a second where fifty requests are allowed: a tenth of what two cores derive.
    private const int Share = 10;
}
