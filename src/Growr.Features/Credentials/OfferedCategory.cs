using System.Collections.Immutable;
using Growr.Actors.Identity.Schemas;

namespace Growr.Features.Credentials;

/// <summary>A kind of credential that an organization issues.</summary>
/// <param name="Category">One of the nine kinds, such as kyc.</param>
/// <param name="Type">Type of its credentials (vct).</param>
/// <param name="Issuer">DID of the issuer.</param>
/// <param name="Price">What a borrower pays the organization for one; null if it is free.</param>
/// <param name="ValidityMonths">How many months a credential is valid by default.</param>
/// <param name="Claims">All claims that a credential can have.</param>
/// <param name="RequiredClaims">The claims that every credential must have.</param>
/// <param name="Fields">The fields of a form for these claims, in their order.</param>
internal sealed record OfferedCategory(string Category, string Type, string Issuer, Money? Price, int ValidityMonths,
    ImmutableArray<string> Claims, ImmutableArray<string> RequiredClaims, ImmutableArray<ClaimField> Fields)
{
    public static OfferedCategory Of(CredentialCategory category, string issuer, Money? price) =>
        new(category.Name, category.Vct, issuer, price, category.ValidityMonths, category.Claims,
            category.RequiredClaims, category.Fields);
}
