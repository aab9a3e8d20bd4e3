using System.Text.Json.Nodes;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Schemas;

namespace Growr.Actors.Identity.OpenId;

/// <summary>What an organization publishes as a credential issuer (OpenID4VCI 1.0) and as the authorization server of its own offers (RFC 8414).</summary>
/// <param name="Issuer">Its identifier, which all its places begin with.</param>
/// <param name="Name">As people know it.</param>
public sealed record IssuerMetadata(string Issuer, string Name)
{
    public const string PreAuthorized = "urn:ietf:params:oauth:grant-type:pre-authorized_code";

    public JsonObject AsIssuer() => new()
    {
        ["credential_issuer"] = Issuer,
        ["credential_endpoint"] = $"{Issuer}/credential",
        ["nonce_endpoint"] = $"{Issuer}/nonce",
        ["display"] = new JsonArray(new JsonObject { ["name"] = Name }),
        ["credential_configurations_supported"] = new JsonObject(CredentialCategory.Offered.Select(category =>
            KeyValuePair.Create<string, JsonNode?>(category.Name, Configuration(category)))),
    };

    public JsonObject AsAuthorizationServer() => new()
    {
        ["issuer"] = Issuer,
        ["token_endpoint"] = $"{Issuer}/token",
        ["grant_types_supported"] = new JsonArray(PreAuthorized),
        ["response_types_supported"] = new JsonArray(),
        ["token_endpoint_auth_methods_supported"] = new JsonArray("none"),
        ["pre-authorized_grant_anonymous_access_supported"] = true,
    };

    /// <summary>The offer as wallets read it.</summary>
    public JsonObject Offer(OfferTerms terms) => new()
    {
        ["credential_issuer"] = Issuer,
        ["credential_configuration_ids"] = new JsonArray(terms.Category),
        ["grants"] = new JsonObject
        {
            [PreAuthorized] = new JsonObject
            {
                ["pre-authorized_code"] = terms.Code,
                ["tx_code"] = new JsonObject { ["input_mode"] = "numeric", ["length"] = terms.TransactionCode.Length },
            },
        },
    };

    private static JsonObject Configuration(CredentialCategory category) => new()
    {
        ["format"] = "dc+sd-jwt",
        ["vct"] = category.Vct,
        ["cryptographic_binding_methods_supported"] = new JsonArray("jwk", "did:key"),
        ["credential_signing_alg_values_supported"] = new JsonArray(Algorithms.EdDsa),
        ["proof_types_supported"] = new JsonObject
        {
            ["jwt"] = new JsonObject { ["proof_signing_alg_values_supported"] = new JsonArray(Algorithms.EdDsa, Algorithms.Ed25519, Algorithms.Es256) },
        },
        ["credential_metadata"] = new JsonObject { ["display"] = new JsonArray(new JsonObject { ["name"] = category.Name.Replace('-', ' ') }) },
    };
}
