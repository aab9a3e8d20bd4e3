using Growr.Actors.Common;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Schemas;

namespace Growr.Actors.Identity.Credentials;

/// <summary>
/// Verifies a presentation: the issuer's signature, every disclosure, the times, the schema and the holder's key binding, in that
/// order, and collects everything that fails. Status and trust follow, with what this returns. Takes any text without throwing.
/// </summary>
public static class SdJwtVerifier
{
    public static CredentialVerification Verify(string text, PresentationTerms terms, IDidResolver resolver) =>
        Verify(ParsedCredential.Of(text), terms, resolver);

    internal static CredentialVerification Verify(
        ParsedCredential? shown, PresentationTerms terms, IDidResolver resolver)
    {
        if (shown is not { Parts: var parts, IssuerJwt: var issuerJwt })
            return new CredentialVerification([new CredentialFailure(CredentialFault.Malformed)], null);
        var failures = new List<CredentialFailure>();
        void Require(bool condition, CredentialFault fault, string? path = null)
        {
            if (!condition) failures.Add(new CredentialFailure(fault, path));
        }

        Require(issuerJwt.Type is "dc+sd-jwt" or "vc+sd-jwt", CredentialFault.TypeNotAllowed);
        Require(Algorithms.IsAllowed(issuerJwt.Algorithm), CredentialFault.AlgorithmNotAllowed);
        if (IssuerFaultOf(issuerJwt, resolver) is { } fault) Require(false, fault);
        failures.AddRange(shown.Disclosed.Failures);
        var binding = Jws.TryParse(parts.KeyBinding, IdentityLimits.JwsCharsMax, out var parsed) ? parsed : null;
        var credential = shown.Content;
        var isBound = credential is not null && binding?.IsSignedBy(credential.Holder) == true;
        if (credential is null || !(isBound || credential.Holder.IsPoint))
        {
            Require(false, CredentialFault.Malformed);
            return new CredentialVerification([.. failures], null);
        }
        Require(!issuerJwt.IsSandbox || resolver.AreOne(credential.Issuer, terms.Audience), CredentialFault.Sandbox);
        CheckTimes(credential, terms.Now, Require);
        CheckSchema(credential, Require);
        CheckKeyBinding(parts, binding, isBound, terms, Require);
        var isAuthentic = failures.All(failure => failure.Check == Checks.Age);
        return new CredentialVerification([.. failures], isAuthentic ? credential : null);
    }

    /// <summary>Why a credential is not signed by the issuer it names; null when it is.</summary>
    internal static CredentialFault? IssuerFaultOf(Jws jws, IDidResolver resolver)
    {
        if (jws.Payload.Text("iss") is not { Length: <= IdentityLimits.DidCharsMax } issuer || jws.KeyOf(issuer) is not { } keyId) return CredentialFault.IssuerIsNotSigner;
        if (resolver.RegisterOf(jws) is { } register) return register.FaultOf(jws);
        // A key that was retired later still vouches for what it signed before.
        // Without a time of its own only a key that has no end does.
        var signedAt = CredentialReader.TryTime(jws.Payload, "iat", out var time) || CredentialReader.TryTime(jws.Payload, "nbf", out time) ? time : DateTimeOffset.MaxValue;
        if (resolver.Resolve(issuer)?.AssertionKey(keyId, signedAt) is not { } key) return CredentialFault.IssuerUnresolved;
        return jws.IsSignedBy(key) ? null : CredentialFault.IssuerSignature;
    }

    private static void CheckTimes(PresentedCredential credential, DateTimeOffset now, Action<bool, CredentialFault, string?> require)
    {
        var start = credential.NotBefore is { } notBefore && notBefore > credential.IssuedAt ? notBefore : credential.IssuedAt;
        require(now - IdentityLimits.ClockSkew < credential.ExpiresAt, CredentialFault.Expired, null);
        require(now + IdentityLimits.ClockSkew >= start, CredentialFault.NotYetValid, null);
    }

    private static void CheckSchema(PresentedCredential credential, Action<bool, CredentialFault, string?> require)
    {
        var category = CredentialCategory.OfType(credential.Type);
        require(category is not null, CredentialFault.UnknownCredentialType, null);
        if (category is null) return;
        var claims = credential.ShownClaims();
        foreach (var path in category.FaultsOfShown(claims)) require(false, CredentialFault.ClaimsOutsideSchema, path);
    }

    private static void CheckKeyBinding(
        SdJwtText parts, Jws? binding, bool isBound, PresentationTerms terms,
        Action<bool, CredentialFault, string?> require)
    {
        if (parts.KeyBinding.Length == 0)
        {
            require(false, CredentialFault.KeyBindingMissing, null);
            return;
        }
        if (binding?.Type != "kb+jwt")
        {
            require(false, CredentialFault.KeyBindingMalformed, null);
            return;
        }
        require(Algorithms.IsAllowed(binding.Algorithm), CredentialFault.AlgorithmNotAllowed, null);
        require(isBound, CredentialFault.KeyBindingSignature, null);
        require(binding.Payload.Text("aud") == terms.Audience, CredentialFault.KeyBindingAudience, null);
        require(binding.Payload.Text("nonce") == terms.Nonce, CredentialFault.KeyBindingNonce, null);
        require(CredentialReader.TryTime(binding.Payload, "iat", out var madeAt)
            && (terms.Now - madeAt).Duration() <= IdentityLimits.KeyBindingAgeMax, CredentialFault.KeyBindingTime, null);
        require(binding.Payload.Text("sd_hash") == KeyBinding.HashOf(parts), CredentialFault.KeyBindingOtherPresentation, null);
    }
}
