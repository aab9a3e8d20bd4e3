using System.Text.Json.Nodes;

namespace Growr.Features.Funding;

/// <summary>The result of checking a receipt.</summary>
/// <param name="IsValid">True if the organization that it names has signed it, and is not known to have taken it back.
/// </param>
/// <param name="Reason">What is wrong with the receipt; null if it is valid.</param>
/// <param name="Organization">Name of the organization that signed it; null if it is not on this node.</param>
/// <param name="Content">Content of the receipt; null if it is not valid.</param>
internal sealed record ReceiptCheck(bool IsValid, string? Reason, string? Organization, JsonObject? Content)
{
    public static ReceiptCheck No(string reason) => new(false, reason, null, null);
}
