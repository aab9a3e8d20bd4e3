using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>
/// Whoever resets the access of an admin or an investor could use the account. So it waits a day before it approves,
/// signs or redirects money or data, in which its owner can notice the reset.
/// </summary>
public static class ResetHold
{
    /// <returns>FORBIDDEN until the day is over; null afterwards, and for an account that was never reset.</returns>
    public static Refusal? RefusalOf(DateTimeOffset? resetAt, DateTimeOffset now) =>
        resetAt + PayoutHold.Length is { } end && now < end
            ? new(Codes.Forbidden, $"Somebody else has reset the access to your account, so it cannot approve, sign "
                + $"or change where money or data goes for a day. Try again after {end:yyyy-MM-dd HH:mm} UTC.")
            : null;
}
