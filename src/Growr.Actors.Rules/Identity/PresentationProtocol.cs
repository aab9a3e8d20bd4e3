using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;

namespace Growr.Actors.Identity;

/// <summary>A credential that a person shows. It contains personal data and is never stored or logged.</summary>
/// <param name="CredentialId">ID of the credential in the presentation request that this one answers.</param>
/// <param name="Text">The credential as an SD-JWT, with the claims that are shown and the key binding.</param>
public sealed record Presentation(string CredentialId, string Text)
{
    private ParsedCredential? _parsed;

    /// <summary>Parses the text the first time; a copy with another text parses its own.</summary>
    public ParsedCredential? Read() => _parsed?.Text == Text ? _parsed : _parsed = ParsedCredential.Of(Text);

    public bool Equals(Presentation? other) => (CredentialId, Text) == (other?.CredentialId, other?.Text);

    public override int GetHashCode() => HashCode.Combine(CredentialId, Text);

    public override string ToString() => $"presentation of {CredentialId}";
}

/// <summary>A credential that was shown, by where its issuer says whether it still stands. Nothing of what it says.</summary>
/// <param name="CredentialId">The id of the credential in the criteria.</param>
/// <param name="Issuer">The issuer's DID.</param>
/// <param name="Status">Its place in the issuer's list.</param>
public sealed record ReliedOnCredential(string CredentialId, string Issuer, StatusReference Status);

/// <summary>The loan that the rules of a project are checked for.</summary>
/// <param name="Amount">Amount of the loan.</param>
/// <param name="Duration">Number of instalment periods.</param>
/// <param name="Instalment">The largest instalment of the plan, in the same currency.</param>
public sealed record LoanFacts(Money Amount, int Duration, Money Instalment);

/// <summary>The result of one eligibility check. It never contains the value of a claim.</summary>
/// <param name="Check">Number of the check among the 16 checks of an application: 2 to 10, 14 or 15.</param>
/// <param name="IsOk">True if the check was passed.</param>
/// <param name="CredentialId">ID of the credential that was checked, as in the project's criteria; null if the check is
/// not about one credential.</param>
/// <param name="Code">Code of the failure, such as VC_EXPIRED; null if the check was passed.</param>
/// <param name="Reason">What failed, such as FALSE:/and/1 for a part of the rule; null if the check was passed.
/// `explain` gives it in plain words. A passed check 14 has Complete or NotKnownElsewhere.</param>
public sealed record VerificationCheck(int Check, bool IsOk, string? CredentialId = null, string? Code = null, string? Reason = null);

/// <summary>
/// Whether a borrower can have a certain loan from a project. It never contains the value of a claim.
/// </summary>
/// <param name="ResultId">ID of the result, to send with `explain`.</param>
/// <param name="Project">Key of the project.</param>
/// <param name="CriteriaVersion">Version of the project's criteria that was checked.</param>
/// <param name="SubjectDid">The borrower's DID in this project. It is used nowhere else.</param>
/// <param name="VerifierDid">DID of the organization that made the checks and signed the result.</param>
/// <param name="Loan">The loan that was checked. The result does not hold for a larger one.</param>
/// <param name="IsEligible">True if every check was passed.</param>
/// <param name="Checks">Every check that was made, in order.</param>
/// <param name="CheckedAt">When the checks were made.</param>
/// <param name="ExpiresAt">From this time on the result can no longer be used.</param>
/// <param name="Signature">The verifier's signature over the result, a compact JWS.</param>
/// <param name="PricingTier">Place of the pricing tier that the borrower has reached, from 0; null if there is
/// none.</param>
public sealed record VerificationResult(
    string ResultId, ProjectKey Project, int CriteriaVersion, string SubjectDid, string VerifierDid, LoanFacts Loan, bool IsEligible,
    ImmutableArray<VerificationCheck> Checks, DateTimeOffset CheckedAt, DateTimeOffset ExpiresAt, string Signature, int? PricingTier = null)
{
    [JsonIgnore]
    public IEnumerable<VerificationCheck> Failures => Checks.Where(check => !check.IsOk);

    /// <summary>Whether nothing speaks against the loan, although it may not be known of every credential if it still stands: then a person may decide.</summary>
    [JsonIgnore]
    public bool MayBeEligible => Failures.All(check => check.Code == Codes.StatusUnavailable);
}

public interface IPresentationCommand : IEntityCommand;

/// <summary>
/// Entity: <c>tenant/sessions/request id</c>, one verification request, good for one use within ten minutes. Presentations
/// themselves are personal data and never become a message: <c>PresentationGateway</c> checks them and tells only the
/// result.
/// </summary>
public static class PresentationCommands
{
    /// <summary>Opens the request. VALIDATION when nobody could meet the criteria; ILLEGAL_STATE when it is open already.</summary>
    /// <param name="EntityId">The request.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="Nonce">128 bits made at the edge, see <see cref="PresentationNonce"/>.</param>
    /// <param name="ProjectKey">For which project.</param>
    /// <param name="Criteria">The criteria as they are now, as JSON: what changes later does not change this request.</param>
    /// <param name="Audience">The verifier's DID.</param>
    public sealed record OpenPresentation(EntityId EntityId, CommandId CommandId, ActorId By, string Nonce, ProjectKey ProjectKey,
        string Criteria, string Audience) : IPresentationCommand
    {
        /// <summary>Who may answer it; whoever opens it unless told.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public ActorId? For { get; init; }
    }

    /// <summary>Uses the request up. VC_INVALID when it was used, is over or was never opened.</summary>
    /// <param name="EntityId">The request.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="PresentationsHash">SHA-256 of what was shown, lower hex: tells a retry from another presentation.</param>
    /// <param name="Result">Signed.</param>
    public sealed record ConcludePresentation(EntityId EntityId, CommandId CommandId, ActorId By, string PresentationsHash,
        VerificationResult Result) : IPresentationCommand
    {
        /// <summary>What made the borrower eligible; none when she cannot be.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public ImmutableArray<ReliedOnCredential>? ReliesOn { get; init; }

        /// <inheritdoc cref="PresentationView.CredentialsExpireAt"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? CredentialsExpireAt { get; init; }

        // What was found is the node's own: it checks the same again where it is sent again before the first is stored.
        IEntityCommand IEntityCommand.AsMeant =>
            this with
            {
                Result = Result with
                {
                    IsEligible = false,
                    Checks = [],
                    CheckedAt = default,
                    ExpiresAt = default,
                    Signature = "",
                    PricingTier = null,
                },
                ReliesOn = null,
                CredentialsExpireAt = null,
            };
    }
}

public interface IPresentationEvent : IDomainEvent;

public static class PresentationEvents
{
    public sealed record PresentationOpened(EventMeta Meta, string Nonce, ProjectKey ProjectKey, int CriteriaVersion, string Criteria,
        string Audience, DateTimeOffset ExpiresAt) : IPresentationEvent
    {
        /// <summary>Who may answer it; null for whoever opened it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public ActorId? For { get; init; }
    }

    /// <summary>The result and its hash (SHA-256 of its signature text, lower hex); no claims.</summary>
    public sealed record PresentationVerified(EventMeta Meta, string PresentationsHash, VerificationResult Result, string ResultHash)
        : IPresentationEvent
    {
        /// <summary>What made the borrower eligible; null when she is not, and in events of before.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public ImmutableArray<ReliedOnCredential>? ReliesOn { get; init; }

        /// <inheritdoc cref="PresentationView.CredentialsExpireAt"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? CredentialsExpireAt { get; init; }
    }
}

public static class PresentationQueries
{
    public sealed record GetPresentation(EntityId EntityId) : IEntityQuery;
}

public static class PresentationReplies
{
    /// <summary>The request as the holder is told it; the query is made from the criteria.</summary>
    public sealed record Opened(CommandId CommandId, string Nonce, string Audience, DateTimeOffset ExpiresAt) : CommandReply(CommandId);

    public sealed record Verified(CommandId CommandId, VerificationResult Result) : CommandReply(CommandId);
}

/// <summary>A request and, once it was used, by which command, over what (SHA-256), and with which result.</summary>
public sealed record PresentationView(string Nonce, ProjectKey ProjectKey, string Criteria, string Audience, DateTimeOffset ExpiresAt,
    CommandId? UsedBy = null, string? PresentationsHash = null, VerificationResult? Result = null) : IWire
{
    /// <summary>Who alone may answer it.</summary>
    public required ActorId For { get; init; }

    /// <summary>What made the borrower eligible.</summary>
    public ImmutableArray<ReliedOnCredential> ReliesOn { get; init; } = [];

    /// <summary>When the first of the credentials expires; null unless the project has days to decide.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? CredentialsExpireAt { get; init; }
}
