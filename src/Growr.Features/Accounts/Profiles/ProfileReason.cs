using System.Text.Json.Serialization;

namespace Growr.Features.Accounts;

/// <summary>Why somebody looks at a borrower's profile or file.</summary>
[JsonConverter(typeof(CodeEnumConverter<ProfileReason>))]
internal enum ProfileReason
{
    /// <summary>The borrower applies for a loan.</summary>
    LoanApplication,

    /// <summary>Somebody visits the borrower.</summary>
    Visit,

    /// <summary>The borrower is late with a payment.</summary>
    Collection,

    /// <summary>Something in the record has to be corrected.</summary>
    Correction,

    /// <summary>The borrower has complained.</summary>
    Complaint,

    /// <summary>The law or a court requires it.</summary>
    Legal,

    /// <summary>Somebody checks who the borrower is, or issues the identity credential.</summary>
    IdentityCheck,
}
