using System.Text.Json.Nodes;

namespace Growr.Features.Funding;

/// <summary>The result of checking a receipt.</summary>
/// <param name="IsValid">True if it was signed by the organization that it names.</param>
/// <param name="Reason">What is wrong with the receipt; null if it is valid.</param>
/// <param name="Organization">Name of the organization that signed it; null if it is not on this node.</param>
/// <param name="Content">Content of the receipt; null if it is not valid.</param>
internal sealed record ReceiptCheck(bool IsValid, string? Reason, string? Organization, JsonObject? Content)
{
    public static ReceiptCheck No(string reason) => new(false, reason, null, null);
}
