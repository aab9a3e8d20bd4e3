using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Schemas;

namespace Growr.Actors.Identity.Record;

/// <summary>A credential as its holder has it, with every claim. Personal data: never a message, never logged.</summary>
/// <param name="Id">Its name in the record: a hash of what the issuer signed.</param>
/// <param name="Text">All of it.</param>
/// <param name="Content">What it says. Reading it proves nothing yet.</param>
public sealed record HeldCredential(string Id, string Text, PresentedCredential Content)
{
    /// <summary>The kind, or the type as it stands when it is none of the nine.</summary>
    public string Category => CredentialCategory.OfType(Content.Type)?.Name ?? Content.Type;

    /// <summary>Reads a credential without key binding; false when it is none or a disclosure does not belong to it.</summary>
    public static bool TryRead(string text, out HeldCredential held)
    {
        held = null!;
        if (!SdJwtText.TrySplit(text, out var parts) || parts.KeyBinding.Length > 0) return false;
        if (!Jws.TryParse(parts.IssuerJwt, IdentityLimits.PresentationCharsMax, out var jws, takesSandbox: true))
            return false;
        var rebuilt = DisclosedPayload.Rebuild(jws.Payload, parts.Disclosures);
        if (rebuilt.Failures.Count > 0 || !CredentialReader.TryRead(jws, rebuilt.Claims, out var content)) return false;
        held = new HeldCredential(Base64UrlText.Encode(SHA256.HashData(Encoding.ASCII.GetBytes(parts.IssuerJwt))), text, content);
        return true;
    }

    /// <summary>Whether the issuer it names has signed it. What comes in with a wallet's file may say anything.</summary>
    public bool IsIssued(IDidResolver resolver) =>
        SdJwtText.TrySplit(Text, out var parts) && Jws.TryParse(parts.IssuerJwt, IdentityLimits.PresentationCharsMax, out var jws, takesSandbox: true) && SdJwtVerifier.IssuerFaultOf(jws, resolver) is null;

    /// <summary>Its claims in the order in which they were issued, which is that of their disclosures.</summary>
    public JsonObject ClaimsAsIssued()
    {
        var parsed = ParsedCredential.Of(Text)!;
        var order = parsed.Disclosed.Places.OrderBy(one => parsed.Parts.Disclosures.IndexOf(one.Disclosure.Encoded))
            .Select(one => one.Path.Names).ToList();
        return Ordered(Content.CategoryClaims(), []);

        JsonObject Ordered(JsonObject claims, ImmutableArray<string?> above) => new(
            from claim in claims
            let path = above.Add(claim.Key)
            orderby order.FindIndex(names => names.SequenceEqual(path))
            select KeyValuePair.Create(
                claim.Key, claim.Value is JsonObject inner ? Ordered(inner, path) : claim.Value?.DeepClone()));
    }

    public override string ToString() => $"{Category} {Id}";
}
