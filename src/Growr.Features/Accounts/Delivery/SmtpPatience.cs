namespace Growr.Features.Accounts.Delivery;

/// <summary>How long a mail server is waited for. Who gives up too early sends again what was taken, and the person gets it several times (RFC 5321, 4.5.3.2).</summary>
/// <param name="Connection">Until one of its addresses answers.</param>
/// <param name="Answer">For each answer until the letter is sent: some servers keep senders waiting on purpose.</param>
/// <param name="Taken">Until it says that it has the letter, which it may look through before.</param>
/// <param name="Farewell">For the answer to the farewell, which changes nothing.</param>
internal sealed record SmtpPatience(TimeSpan Connection, TimeSpan Answer, TimeSpan Taken, TimeSpan Farewell)
{
    public static readonly SmtpPatience Usual = new(
        TimeSpan.FromMinutes(1),
        TimeSpan.FromMinutes(5),
        TimeSpan.FromMinutes(10),
        TimeSpan.FromSeconds(5)
    );
}
