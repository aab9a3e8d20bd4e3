using Growr.Actors.Identity.Jose;

namespace Growr.Actors.Identity.Credentials;

/// <summary>
/// The text of a credential, parsed once for all who look at it during a request. It proves nothing yet. It contains
/// personal data, and is not thread-safe.
/// </summary>
public sealed class ParsedCredential
{
    private ParsedCredential(string text, SdJwtText parts, Jws issuerJwt) =>
        (Text, Parts, IssuerJwt) = (text, parts, issuerJwt);

    /// <summary>What it says; null if it lacks a claim that every credential has.</summary>
    public PresentedCredential? Content =>
        field ??= CredentialReader.TryReadWithAnyHolder(IssuerJwt, Disclosed.Claims, out var read) ? read : null;

    public Jws IssuerJwt { get; }

    internal string Text { get; }

    internal SdJwtText Parts { get; }

    internal DisclosedPayload Disclosed => field ??= DisclosedPayload.Rebuild(IssuerJwt.Payload, Parts.Disclosures);

    /// <summary>Null for a text that is not an SD-JWT.</summary>
    public static ParsedCredential? Of(string text) => SdJwtText.TrySplit(text, out var parts)
        && Jws.TryParse(parts.IssuerJwt, IdentityLimits.PresentationCharsMax, out var jws, takesSandbox: true)
            ? new ParsedCredential(text, parts, jws)
            : null;
}
