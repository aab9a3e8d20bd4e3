namespace Growr.Actors.Identity.Eligibility;

/// <summary>One thing that is known of who a borrower is. Its text is personal data: store only a keyed hash.</summary>
public sealed record IdentityKey(IdentityKind Kind, string Text)
{
    public override string ToString() => $"{Kind} of a person";
}

/// <summary>What it means if two accounts have the same key.</summary>
public enum IdentityKind
{
    /// <summary>The kind and number of a document: they are one person.</summary>
    Document,

    /// <summary>A name with a birth date, or a number of any document: they may be one person.</summary>
    Likeness,

    /// <summary>The name in a credential that also shows a birth date. It is compared with account names.</summary>
    ProvenName,

    /// <summary>The name of an account that no credential has identified.</summary>
    AccountName,

    /// <summary>A name without one of its parts, with the birth date. It is compared with whole names.</summary>
    ShortName,
}
