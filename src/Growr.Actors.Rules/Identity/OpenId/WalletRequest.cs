using System.Text.Json.Nodes;
using Growr.Actors.Identity.Jose;

namespace Growr.Actors.Identity.OpenId;

/// <summary>
/// What a foreign wallet is asked, as OpenID4VP 1.0 has it: a signed request object that the wallet fetches. The verifier is named by its
/// DID, so the wallet knows by the signature alone whom it shows its credentials to.
/// </summary>
/// <param name="VerifierDid">Who asks and signs.</param>
/// <param name="ResponseUri">Where the answer is posted.</param>
/// <param name="Nonce">For the key binding.</param>
/// <param name="State">Comes back with the answer; whoever has not read the request does not know it.</param>
/// <param name="Query">DCQL.</param>
public sealed record WalletRequest(string VerifierDid, string ResponseUri, string Nonce, string State, JsonObject Query)
{
    public const string MediaType = "application/oauth-authz-req+jwt";

    /// <summary>The name that a wallet shows its holder.</summary>
    public string? VerifierName { get; init; }

    /// <summary>Whether the wallet is also asked for a consent to ask partners for debts.</summary>
    public bool AsksPartners { get; init; }

    /// <summary>Whether name and birth date are asked for to find other accounts, so that a wallet can say so.
    /// </summary>
    public bool ComparesIdentity { get; init; }

    /// <summary>How a verifier is named to wallets, which is also what they make presentations for.</summary>
    public static string ClientIdOf(string did) => $"decentralized_identifier:{did}";

    /// <summary>What is shown as a QR code or a link, and opens a wallet.</summary>
    public static string LinkTo(string verifierDid, string requestUri) =>
        $"openid4vp://?client_id={Uri.EscapeDataString(ClientIdOf(verifierDid))}&request_uri={Uri.EscapeDataString(requestUri)}";

    /// <summary>The request object, signed.</summary>
    public string Sign(DateTimeOffset now, DateTimeOffset expiresAt, ISigner verifier)
    {
        var header = new JsonObject { ["alg"] = verifier.Algorithm, ["typ"] = "oauth-authz-req+jwt", ["kid"] = verifier.KeyId };
        var payload = new JsonObject
        {
            ["aud"] = "https://self-issued.me/v2",
            ["iat"] = now.ToUnixTimeSeconds(),
            ["exp"] = expiresAt.ToUnixTimeSeconds(),
            ["client_id"] = ClientIdOf(VerifierDid),
            ["response_type"] = "vp_token",
            ["response_mode"] = "direct_post",
            ["response_uri"] = ResponseUri,
            ["nonce"] = Nonce,
            ["state"] = State,
            ["dcql_query"] = Query.DeepClone(),
            ["client_metadata"] = new JsonObject { ["vp_formats_supported"] = new JsonObject { ["dc+sd-jwt"] = new JsonObject { ["sd-jwt_alg_values"] = Allowed(), ["kb-jwt_alg_values"] = Allowed() } } },
        };
        if (VerifierName is not null) payload["client_metadata"]!["client_name"] = VerifierName;
        if (AsksPartners) payload["growr_debts"] = true;
        if (ComparesIdentity) payload["growr_identity"] = true;
        return Jws.Sign(header, payload, verifier);
    }

    private static JsonArray Allowed() => [Algorithms.EdDsa, Algorithms.Ed25519, Algorithms.Es256];
}
