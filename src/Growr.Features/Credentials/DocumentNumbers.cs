using System.Buffers.Text;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Schemas;
using Growr.Features.Accounts;

namespace Growr.Features.Credentials;

/// <summary>
/// Turns the number of an ID or of an asset's papers into a claim. There are so few such numbers that a plain hash
/// would give them away, so it is keyed, and differs for each organization.
/// </summary>
internal static class DocumentNumbers
{
    /// <summary>The claims to issue: those that were sent, and the hash of the document's number.</summary>
    /// <exception cref="RefusedError">VALIDATION.</exception>
    public static JsonObject ClaimsOf(this Call call, NewCredential credential)
    {
        if (credential.DocumentNumber is not { } typed || CredentialCategory.Named(credential.Category) is not { } kind)
            return credential.Claims;
        if (kind.Claims.FirstOrDefault(name => kind.FormatOf(name) == "digest") is not { } claim
            || credential.Claims.ContainsKey(claim))
            throw RefusedError.Invalid(Field, "This credential has no place for the number of a document.");
        if (MemberImports.Canonical(typed) is not { Length: > 0 } number)
            throw RefusedError.Invalid(Field, "Write the number as the document has it.");
        var claims = credential.Claims.DeepClone().AsObject();
        claims[claim] = Base64Url.EncodeToString(
            Convert.FromHexString(call.Keys.Lookup(claim, $"{call.Tenant}\0{number}")));
        // Two accounts are known to be one person by kind and number together.
        if (claim == "national_id_digest")
            claims["national_id_type"] ??= "NATIONAL_ID";
        return claims;
    }

    private const string Field = "credential.documentNumber";
}
