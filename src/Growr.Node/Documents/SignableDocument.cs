using System.Security.Cryptography;

namespace Growr.Node.Documents;

/// <summary>A document as its parties sign it: these bytes and no others.</summary>
internal sealed record SignableDocument(string Title, byte[] Content)
{
    public const string MediaType = "application/pdf";

    /// <summary>SHA-256 in lower hex: what books hold of it.</summary>
    public string Hash => HashOf(Content);

    public static string HashOf(ReadOnlySpan<byte> content) => Convert.ToHexStringLower(SHA256.HashData(content));
}
