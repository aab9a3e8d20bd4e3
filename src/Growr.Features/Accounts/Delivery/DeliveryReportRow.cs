using System.Security.Cryptography;
using System.Text;

namespace Growr.Features.Accounts.Delivery;

/// <summary>
/// How a text message has ended, as its gateway reports. It is stored apart from the <see cref="SentRow"/>, because it
/// can come before the answer that names the message, and to another cluster member.
/// </summary>
internal sealed class DeliveryReportRow
{
    /// <summary>See <see cref="IdOf"/>.</summary>
    public required string Id { get; init; }

    /// <summary>Null for a message that has reached its phone.</summary>
    public MessageProblem? Problem { get; set; }
    public required DateTimeOffset At { get; init; }

    /// <summary>A hash, because the gateway shows the number and the text for its own ID of a message.</summary>
    public static string IdOf(string gatewayId) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(gatewayId)), 0, 16);
}
