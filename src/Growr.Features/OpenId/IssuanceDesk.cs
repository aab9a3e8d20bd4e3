using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.OpenId;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Schemas;
using Growr.Features.Credentials;

namespace Growr.Features.OpenId;

/// <summary>
/// Offers credentials to wallets that are not the node's and issues what they take up (OpenID4VCI 1.0). Offers live in this process until
/// they are used: what they would say is nowhere else, and after a restart the issuer offers again.
/// </summary>
/// <param name="node">Whose organizations issue.</param>
/// <param name="origin">Where wallets reach this node, without a slash at the end.</param>
internal sealed class IssuanceDesk(GrowrNode node, string origin)
{
    private readonly Lock _turn = new();
    private readonly OfferBook _offers = new();
    private readonly ProofNonces _nonces = new(RandomNumberGenerator.GetBytes(32));

    private DateTimeOffset Now => node.Settings.Clock.GetUtcNow();

    /// <summary>Offers a credential; the same again changes nothing.</summary>
    /// <returns>What opens a wallet, and the end of the offer.</returns>
    /// <exception cref="RefusedError">VALIDATION names the claims that do not fit the category.</exception>
    public (string Link, DateTimeOffset ExpiresAt) Offer(OfferTerms terms)
    {
        if (CredentialCategory.Named(terms.Category) is not { } category)
            throw RefusedError.Invalid("credential.category",
                $"{TypedText.Quoted(terms.Category)} is not a category. Use one of the nine kinds, such as kyc.");
        var faults = category.FaultsOfComplete(JsonSerializer.SerializeToElement(terms.Claims));
        if (!faults.IsEmpty)
            throw new RefusedError(Decision.Refuse(Codes.Validation,
                "The claims do not fit the category. `reasons` lists the problems.", [.. faults]));
        lock (_turn)
        {
            if (_offers.Keep(terms, Now) is { } refusal) throw new RefusedError(refusal);
            return ($"openid-credential-offer://?credential_offer_uri={Uri.EscapeDataString($"{IssuerOf(terms.Tenant)}/offers/{terms.OfferId}")}", _offers.EndOf(terms.Tenant, terms.OfferId));
        }
    }

    /// <summary>Takes back all that a person was offered.</summary>
    public void ForgetPerson(TenantId tenant, ActorId person)
    {
        lock (_turn) _offers.ForgetPerson(tenant, person);
    }

    public IssuerMetadata MetadataOf(TenantId tenant) => node.Has(tenant) && !node.IsSandbox(tenant)
        ? new IssuerMetadata(IssuerOf(tenant), node.Organizations.First(one => one.Id == tenant).Name)
        : throw NoIssuer;

    /// <summary>The offer as a wallet reads it.</summary>
    /// <exception cref="OAuthProblem">There is none, it was taken up, or it is over.</exception>
    public JsonObject OfferOf(TenantId tenant, string offerId)
    {
        lock (_turn)
            return _offers.Find(tenant, offerId, Now) is { } terms
                ? MetadataOf(tenant).Offer(terms)
                : throw OAuthProblem.NotFound("There is no such offer, or it has expired.");
    }

    /// <summary>A token for the codes of an offer.</summary>
    /// <exception cref="OAuthProblem">Not for these.</exception>
    public JsonObject Token(TenantId tenant, IReadOnlyDictionary<string, string> form)
    {
        if (!form.TryGetValue("grant_type", out var grant)) throw OAuthProblem.BadRequest(OAuthFault.InvalidRequest("grant_type is missing."));
        if (grant != IssuerMetadata.PreAuthorized)
            throw OAuthProblem.BadRequest(new OAuthFault("unsupported_grant_type",
                $"The only grant type here is {IssuerMetadata.PreAuthorized}."));
        if (!form.TryGetValue("pre-authorized_code", out var code)) throw OAuthProblem.BadRequest(OAuthFault.InvalidRequest("pre-authorized_code is missing."));
        var token = Base64UrlText.Encode(RandomNumberGenerator.GetBytes(32));
        lock (_turn)
            if (_offers.Exchange(tenant, code, form.GetValueOrDefault("tx_code"), token, Now) is { } fault) throw OAuthProblem.BadRequest(fault);
        return new JsonObject { ["access_token"] = token, ["token_type"] = "Bearer", ["expires_in"] = (long)OpenIdLimits.TokenLifetime.TotalSeconds };
    }

    public JsonObject Nonce() => new() { ["c_nonce"] = _nonces.Make(RandomNumberGenerator.GetBytes(ProofNonces.RandomBytes), Now) };

    /// <summary>The key that a wallet proves to have, as it would for a credential of this organization.</summary>
    /// <exception cref="RefusedError">VALIDATION says what is wrong with the proof.</exception>
    public VerificationKey ProvenKey(TenantId tenant, string text)
    {
        if (!KeyProof.TryVerify(text, IssuerOf(tenant), Now, out var proof, out var fault)) throw RefusedError.Invalid("proof", fault.Description);
        lock (_turn)
            if (!_nonces.Use(proof.Nonce, Now))
                throw RefusedError.Invalid("proof",
                    "This nonce is unknown, has expired or was already used. Ask for a new one.");
        return proof.Holder;
    }

    /// <summary>Which offer a bearer token opens.</summary>
    /// <exception cref="OAuthProblem">401: none.</exception>
    public OfferTerms Authorize(TenantId tenant, string token)
    {
        lock (_turn) return _offers.FindByToken(tenant, token, Now) ?? throw Unauthorized;
    }

    /// <summary>Issues what a token is for, to the key that is proven, once.</summary>
    /// <exception cref="OAuthProblem">The request or its proof is not good; the offer may then still be taken up.</exception>
    public async Task<JsonObject> IssueAsync(TenantId tenant, string token, JsonElement body)
    {
        var terms = Authorize(tenant, token);
        if (!CredentialRequest.TryParse(body, out var request, out var fault)) throw OAuthProblem.BadRequest(fault);
        if (request.ConfigurationId != terms.Category) throw OAuthProblem.BadRequest(new OAuthFault("unknown_credential_configuration", "This token is for another credential."));
        if (!KeyProof.TryVerify(request.Proof, IssuerOf(tenant), Now, out var proof, out fault)) throw OAuthProblem.BadRequest(fault);
        lock (_turn)
        {
            if (!_nonces.Use(proof.Nonce, Now))
                throw OAuthProblem.BadRequest(new OAuthFault("invalid_nonce",
                    "This nonce is unknown, has expired or was already used. Ask for a new one."));
            if (!_offers.Take(tenant, token, Now)) throw Unauthorized;
        }
        var isSettled = false;
        try
        {
            var order = new IssueOrder
            {
                Tenant = tenant, CommandId = terms.CommandId, By = terms.By, CredentialId = terms.CredentialId, Category = terms.Category, Claims = terms.Claims,
                Person = terms.Person, Holder = proof.Holder, ValidityMonths = terms.ValidityMonths,
            };
            var (record, did) = (WalletGateway.IdOf(tenant, terms.Person), DidKey.Format(proof.Holder));
            // What is bound to a key that she may not show would end what she has, and be worth nothing.
            if (await node.Wallets.Find(record) is not { IsErased: false } kept) throw OAuthProblem.BadRequest(NotIssued);
            if (!kept.MayShow(did, besideCredentials: true)) throw OAuthProblem.BadRequest(AnotherWallet);
            // From now on this key is hers: whoever lets somebody else take up his offer gives him nothing to borrow with.
            if (await node.Holders.ClaimAsync(record, terms.By, did) is { } taken) throw taken.Code == Codes.HolderMismatch ? OAuthProblem.BadRequest(OthersWallet) : new RefusedError(taken);
            var outcome = await node.Issuing.IssueAsync(order);
            if (outcome is IssueOutcome.Issued) await RecordIssuance.EndFormerAsync(node, record, order);
            isSettled = true;
            return outcome is IssueOutcome.Issued issued
                ? new JsonObject { ["credentials"] = new JsonArray(new JsonObject { ["credential"] = issued.Text }) }
                : throw OAuthProblem.BadRequest(NotIssued);
        }
        finally
        {
            if (!isSettled)
                lock (_turn) _offers.GiveBack(tenant, token);
        }
    }

    private string IssuerOf(TenantId tenant) => $"{origin}/openid4vci/{tenant}";

    private static readonly OAuthFault NotIssued = new("credential_request_denied",
        "The issuer no longer issues this credential. Ask for a new offer.");

    private static readonly OAuthFault OthersWallet = new("invalid_proof",
        "This wallet belongs to another person. Accept the offer with a wallet of your own.");

    private static readonly OAuthFault AnotherWallet = new("invalid_proof", "You have registered another wallet. "
        + "Accept the offer with that one; if it is lost, ask the office to reset it.");

    private static OAuthProblem NoIssuer => OAuthProblem.NotFound("There is no such issuer.");

    private static OAuthProblem Unauthorized => new(HttpStatusCode.Unauthorized, OAuthFault.InvalidToken);
}
