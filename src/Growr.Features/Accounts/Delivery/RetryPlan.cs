namespace Growr.Features.Accounts.Delivery;

/// <summary>
/// When what was not delivered is tried again, and when that ends: after five days, as RFC 5321 (4.5.4.1) asks for mail, since a server may be away for a weekend. A code that is worth nothing
/// any more is dropped before.
/// </summary>
internal static class RetryPlan
{
    public const int TriesMax = 35;

    /// <summary>From this try on, an unclear answer is the last: each one may be a message that is paid for.</summary>
    public const int UnconfirmedTriesMax = 3;

    /// <param name="tries">Tries made so far, all in vain.</param>
    /// <param name="notBefore">How long the other side wants to be left alone; null when it did not say.</param>
    /// <returns>How long to wait; null when it is given up.</returns>
    public static TimeSpan? After(int tries, TimeSpan? notBefore = null)
    {
        if (tries >= TriesMax) return null;
        var wait = tries <= Waits.Length ? Waits[tries - 1] : Later;
        return notBefore > wait ? notBefore < WaitMax ? notBefore : WaitMax : wait;
    }

    private static readonly TimeSpan[] Waits = [TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(5), TimeSpan.FromMinutes(30), TimeSpan.FromHours(2)];
    private static readonly TimeSpan Later = TimeSpan.FromHours(4);
    private static readonly TimeSpan WaitMax = TimeSpan.FromDays(1);
}
