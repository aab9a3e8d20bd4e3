using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.OpenId;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Status;

namespace Growr.Features.Credentials;

/// <summary>A credential that your organization issues to one of its borrowers.</summary>
internal sealed record NewCredential
{
    /// <summary>One of the nine kinds, such as kyc. `getOffer` lists the claims of each.</summary>
    public required string Category { get; init; }

    /// <summary>The claims of the credential, as the schema of its category defines them.</summary>
    public required JsonObject Claims { get; init; }

    /// <summary>ID of the borrower's account.</summary>
    public required ActorId BorrowerId { get; init; }

    /// <summary>
    /// The number of the ID (kyc) or of the asset's papers (ownership). The node does not store it, and adds its keyed
    /// hash to the claims.
    /// </summary>
    public string? DocumentNumber { get; init; }

    /// <summary>How many months the credential is valid; by default as usual for its category.</summary>
    public int? ValidityMonths { get; init; }

    public override string ToString() => $"new {Category}";
}

/// <summary>One of your credentials, without its claims.</summary>
/// <param name="Id">ID of the credential in your record.</param>
/// <param name="Category">Its kind, such as kyc.</param>
/// <param name="Type">Type of the credential (vct).</param>
/// <param name="Issuer">DID of the issuer.</param>
/// <param name="IssuedAt">When it was issued.</param>
/// <param name="ExpiresAt">When it expires.</param>
/// <param name="LocalStatus">Whether it counts, as far as this node knows.</param>
internal sealed record CredentialView(string Id, string Category, string Type, string Issuer, DateTimeOffset IssuedAt, DateTimeOffset ExpiresAt, LocalStatus LocalStatus)
{
    public static CredentialView Of(HeldCredential held, Call call, NodeVerifiers? known = null) =>
        new(held.Id, held.Category, held.Content.Type, held.Content.Issuer, held.Content.IssuedAt,
            held.Content.ExpiresAt, StatusOf(held.Content, known ?? call.Node.Verifiers.For(call.Tenant), call.Now));

    private static LocalStatus StatusOf(PresentedCredential credential, NodeVerifiers known, DateTimeOffset now) =>
        now >= credential.ExpiresAt ? LocalStatus.Expired : known.StatusOf(credential, now) switch
        {
            null => LocalStatus.Unknown,
            CredentialStatus.Valid => LocalStatus.Valid,
            CredentialStatus.Suspended => LocalStatus.Suspended,
            _ => LocalStatus.Revoked,
        };
}

/// <summary>Whether a credential counts, as far as this node knows.</summary>
[JsonConverter(typeof(CodeEnumConverter<LocalStatus>))]
internal enum LocalStatus
{
    /// <summary>It counts.</summary>
    Valid,

    /// <summary>Its issuer has suspended it. It does not count until it is resumed.</summary>
    Suspended,

    /// <summary>Its issuer has revoked or replaced it.</summary>
    Revoked,

    /// <summary>It has expired.</summary>
    Expired,

    /// <summary>Its issuer's status list has not been read yet, or cannot be fetched.</summary>
    Unknown,
}

/// <summary>One of your credentials, with its claims.</summary>
/// <param name="Credential">The credential.</param>
/// <param name="Claims">Its claims.</param>
internal sealed record CredentialDetails(CredentialView Credential, JsonObject Claims)
{
    public override string ToString() => $"details of {Credential.Id}";
}

/// <summary>Your credit record: who keeps it, who may use it, and who has used it.</summary>
/// <param name="Did">Your did:key as the holder of the credentials.</param>
/// <param name="Custodian">Who keeps the key and the credentials.</param>
/// <param name="Consents">All consents that you have given, also those that have ended.</param>
/// <param name="Uses">What was shown, and to whom, oldest first.</param>
internal sealed record RecordOverview(string Did, Custodian Custodian, ImmutableArray<Consent> Consents, ImmutableArray<RecordUse> Uses)
{
    /// <summary>True if this CUSTODIAL record is linked to a wallet or a keeper elsewhere.</summary>
    public bool IsLinked { get; private init; }

    public static RecordOverview Of(CreditRecordView record) =>
        new(record.Did, record.Custodian, record.Consents, record.Uses)
        {
            IsLinked = record is { Custodian: Custodian.Custodial, Wallet: not null },
        };
}

/// <summary>A consent to give.</summary>
internal sealed record NewConsent
{
    /// <summary>DID of the organization or person who may see the credentials.</summary>
    public required string Audience { get; init; }

    /// <summary>The purpose, up to 120 characters, such as loan application.</summary>
    public required string Purpose { get; init; }

    /// <summary>Kinds of credentials that may be shown, such as kyc.</summary>
    public required ImmutableArray<string> Types { get; init; }

    /// <summary>When the consent ends.</summary>
    public required DateTimeOffset Until { get; init; }

    /// <summary>True if the consent ends after one use; by default true.</summary>
    public bool IsOnce { get; init; } = true;
}

/// <summary>What a borrower must show for a loan.</summary>
/// <param name="Id">ID of the request, to send as `requestId` with the answer.</param>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Nonce">The wallet signs this nonce with its answer.</param>
/// <param name="Audience">The wallet names this audience in its signed answer.</param>
/// <param name="DcqlQuery">The credentials that are asked for, as a DCQL query (OpenID4VP 1.0).</param>
/// <param name="ExpiresAt">When the request expires. It can be answered once.</param>
internal sealed record PresentationRequestView(string Id, ProjectKey ProjectKey, string Nonce, string Audience, JsonObject DcqlQuery, DateTimeOffset ExpiresAt);

/// <summary>What was shown of your record for a request.</summary>
/// <param name="RequestId">ID of the request; for a verifier outside this node, the nonce of its request.</param>
/// <param name="Presentations">The credentials that were shown.</param>
/// <param name="RedirectUri">Where a verifier outside this node wants the person to continue; null if it named no
/// address.</param>
internal sealed record VCPresentation(string RequestId, ImmutableArray<Presentation> Presentations, string? RedirectUri = null)
{
    public override string ToString() => $"presentation for {RequestId}";
}

/// <summary>A request from a verifier outside this node.</summary>
/// <param name="Verifier">DID of the verifier, proven by its signature.</param>
/// <param name="Credentials">All credentials that may be shown. If the verifier offers alternatives, the one that your
/// record can meet.</param>
/// <param name="Digest">Digest of the request, to send with `createVCPresentation`.</param>
internal sealed record ForeignRequestView(string Verifier, ImmutableArray<AskedCredential> Credentials, string Digest)
{
    public static ForeignRequestView Of(ForeignRequest request)
    {
        ImmutableArray<AskedCredential> asked = [.. request.Wanted.Credentials.Select(one => new AskedCredential(one.Types, [.. one.Alternatives.Prepend(one).SelectMany(way => RequestedClaims.Of(request.Wanted, way)).Select(path => path.ToString()).Distinct()], one.IsMultiple))];
        return new ForeignRequestView(request.Verifier, asked, Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(new { request.Verifier, asked }))));
    }
}

/// <summary>A credential that a verifier outside this node asks for.</summary>
/// <param name="Types">Types of credentials that fit. One of them is enough.</param>
/// <param name="Claims">Claims that would be shown; if the verifier leaves a choice, at most these.</param>
/// <param name="IsMultiple">True if all credentials that fit are shown, not just one.</param>
internal sealed record AskedCredential(ImmutableArray<string> Types, ImmutableArray<string> Claims, bool IsMultiple);

/// <summary>Credentials to check for a borrower's loan.</summary>
internal sealed record VCToValidate
{
    /// <summary>ID of the presentation request that is answered.</summary>
    public required string RequestId { get; init; }

    /// <summary>What the borrower showed. Leave it out with `consentId`.</summary>
    public ImmutableArray<Presentation> Presentations { get; init; } = [];

    /// <summary>ID of the borrower's consent, with which the node shows what the request asks for.</summary>
    public string? ConsentId { get; init; }

    /// <summary>ID of the borrower's account.</summary>
    public required ActorId BorrowerId { get; init; }

    /// <summary>The loan, as the project's rules see it.</summary>
    public required LoanFacts Loan { get; init; }

    public override string ToString() => $"presentations for {RequestId}";
}
