using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;

namespace Growr.Actors.Identity.Credentials;

/// <summary>
/// Issues credentials in which every claim can be shown alone: members of nested objects and elements of the lists that tell
/// something one by one, too. Decoys hide how many claims there are.
/// </summary>
public sealed class SdJwtIssuer
{
    private readonly ISaltSource _salts;
    private readonly List<Disclosure> _disclosures = [];

    private SdJwtIssuer(ISaltSource salts) => _salts = salts;

    /// <summary>Issues, or says with code VALIDATION which claims do not fit the category.</summary>
    public static bool TryIssue(CredentialOrder order, ISigner issuer, ISaltSource salts, out string credential, out Refusal refusal)
    {
        credential = "";
        refusal = null!;
        var faults = FaultsOf(order);
        if (!faults.IsEmpty)
            refusal = Decision.Refuse(Codes.Validation, "These claims do not fit the category. Fix the problems "
                + "listed under reasons.", [.. faults]);
        else credential = new SdJwtIssuer(salts).Issue(order, issuer);
        return faults.IsEmpty;
    }

    /// <summary>A hash of hidden claims, which can be checked however few of them are shown.</summary>
    public static string DigestOf(JsonObject claims, ISaltSource salts) =>
        DigestOf(new SdJwtIssuer(salts).WithHidden([], claims));

    /// <summary>The same for a signed payload. It covers any claim that was added in the clear.</summary>
    internal static string DigestOf(JsonElement payload)
    {
        var claims = JsonObject.Create(payload)!;
        foreach (var name in (string[])["iss", "iat", "nbf", "exp", "vct", "cnf", "status"]) claims.Remove(name);
        return DigestOf(claims);
    }

    private static string DigestOf(JsonObject hidden) =>
        Base64UrlText.Encode(SHA256.HashData(Encoding.UTF8.GetBytes(Jws.Compact(hidden))));

    private static ImmutableArray<string> FaultsOf(CredentialOrder order)
    {
        var faults = order.Category.FaultsOfComplete(JsonSerializer.SerializeToElement(order.Claims));
        return order.ExpiresAt > order.IssuedAt ? faults : faults.Add("exp");
    }

    private string Issue(CredentialOrder order, ISigner issuer)
    {
        var header = new JsonObject { ["alg"] = issuer.Algorithm, ["typ"] = "dc+sd-jwt", ["kid"] = issuer.KeyId };
        if (order.IsSandbox) SandboxMark.Put(header);
        var payload = new JsonObject
        {
            ["iss"] = issuer.Did(),
            ["iat"] = order.IssuedAt.ToUnixTimeSeconds(),
            ["nbf"] = order.IssuedAt.ToUnixTimeSeconds(),
            ["exp"] = order.ExpiresAt.ToUnixTimeSeconds(),
            ["vct"] = order.Category.Vct,
            ["cnf"] = new JsonObject { ["jwk"] = order.Holder.ToJwk() },
        };
        if (order.Status is { } status)
            payload["status"] = new JsonObject { ["status_list"] = new JsonObject { ["idx"] = status.Index, ["uri"] = status.Uri } };
        var signed = Jws.Sign(header, WithHidden(payload, order.Claims), issuer);
        return new SdJwtText(signed, [.. _disclosures.Select(d => d.Encoded)], "").ToString();
    }

    private JsonObject WithHidden(JsonObject payload, JsonObject claims)
    {
        var digests = Hide(claims);
        while (digests.Count < claims.Count + DecoysMin || digests.Count % DigestsMultiple != 0) digests.Add(Decoy());
        payload["_sd"] = Sorted(digests);
        payload["_sd_alg"] = "sha-256";
        return payload;
    }

    private List<string> Hide(JsonObject claims) => [.. claims.Select(claim => Add(Disclosure.OfClaim(NextSalt(), claim.Key, Inner(claim.Key, claim.Value!))))];

    private JsonNode Inner(string name, JsonNode value) => value switch
    {
        JsonObject members => new JsonObject { ["_sd"] = Sorted(Hide(members)) },
        JsonArray elements when ShownOneByOne.Contains(name) => new JsonArray([.. elements.Select(element =>
            new JsonObject { ["..."] = Add(Disclosure.OfElement(NextSalt(), element!)) })]),
        _ => value,
    };

    private string Add(Disclosure disclosure)
    {
        _disclosures.Add(disclosure);
        return disclosure.Digest;
    }

    private string NextSalt() => Base64UrlText.Encode(_salts.NextSalt());

    private string Decoy() => Base64UrlText.Encode(SHA256.HashData(Encoding.ASCII.GetBytes(NextSalt())));

    private static JsonArray Sorted(List<string> digests) =>
        new([.. digests.Order(StringComparer.Ordinal).Select(digest => JsonValue.Create(digest))]);

    private static readonly string[] ShownOneByOne = ["products", "peak_months"];
    private const int DecoysMin = 3;
    private const int DigestsMultiple = 8;
}
