using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;

namespace Growr.Actors.Marketplace;

/// <summary>The organizations of a node. Their manifests have no time, and count while they are in this set.</summary>
/// <param name="Count">The number of manifests.</param>
/// <param name="Digest">SHA-256 of their texts, sorted by issuer and joined by line feeds, in hex.</param>
public sealed record OrganizationSet(int Count, string Digest)
{
    public const int CountMax = 1_000;

    public static OrganizationSet Empty { get; } = Of([]);

    /// <summary>The texts need not be genuine, so that a bad one hides no other.</summary>
    public static OrganizationSet Of(IReadOnlyCollection<string> texts)
    {
        var joined = string.Join('\n', texts.OrderBy(IssuerOf, StringComparer.Ordinal));
        return new(texts.Count, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(joined))));
    }

    private static string? IssuerOf(string text) =>
        Jws.TryParse(text, OrganizationManifest.CharsMax, out var jws) ? jws.Payload.Text("iss") : null;
}
