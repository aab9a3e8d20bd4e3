using Growr.Actors.Common;

namespace Growr.Actors.Identity.Credentials;

/// <summary>Everything that can be wrong with a presentation by itself, one value for each cause.</summary>
public enum CredentialFault
{
    Malformed,
    TypeNotAllowed,
    AlgorithmNotAllowed,
    IssuerUnresolved,
    IssuerIsNotSigner,
    IssuerSignature,
    DisclosureMalformed,
    DisclosureUnreferenced,
    DisclosureRepeated,
    DigestRepeated,
    DisclosureNameForbidden,
    DisclosureOverwritesClaim,
    Expired,
    NotYetValid,
    UnknownCredentialType,
    ClaimsOutsideSchema,
    KeyBindingMissing,
    KeyBindingMalformed,
    KeyBindingSignature,
    KeyBindingAudience,
    KeyBindingNonce,
    KeyBindingTime,
    KeyBindingOtherPresentation,

    /// <summary>A sandbox issued it to try things out, and is not the one who asks.</summary>
    Sandbox,

    /// <summary>Its issuer has moved, and the register at its present host does not have it.</summary>
    NotIssued,
}

/// <summary>A fault, and for claims outside the schema the path at fault. Never holds a claim's value.</summary>
public sealed record CredentialFailure(CredentialFault Fault, string? Path = null)
{
    /// <summary>Which of <see cref="Checks"/> has failed.</summary>
    public int Check => Fault switch
    {
        CredentialFault.KeyBindingAudience or CredentialFault.KeyBindingNonce or CredentialFault.KeyBindingTime =>
            Checks.Request,
        CredentialFault.Malformed or CredentialFault.TypeNotAllowed or CredentialFault.AlgorithmNotAllowed
            or CredentialFault.UnknownCredentialType or CredentialFault.ClaimsOutsideSchema => Checks.Form,
        CredentialFault.KeyBindingMissing or CredentialFault.KeyBindingMalformed or CredentialFault.KeyBindingSignature
            or CredentialFault.KeyBindingOtherPresentation => Checks.Holder,
        CredentialFault.Expired or CredentialFault.NotYetValid => Checks.Age,
        _ => Checks.Signature,
    };

    /// <summary>The code the caller sees.</summary>
    public string Code => Check switch
    {
        Checks.Holder => Codes.HolderMismatch,
        Checks.Age => Codes.VcExpired,
        _ => Codes.VcInvalid,
    };

    /// <summary>The fault by name, and the path where there is one.</summary>
    public string Reason => Path is null ? Fault.ToString() : $"{Fault}:{Path}";
}
