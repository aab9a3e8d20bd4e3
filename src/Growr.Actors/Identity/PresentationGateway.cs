using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Elsewhere;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.OpenId;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Status;

namespace Growr.Actors.Identity;

/// <summary>
/// Opens verification requests and answers what is handed in for them. The check runs here, beside the caller, because
/// presentations are personal data: only the signed result travels on and is kept.
/// </summary>
public sealed class PresentationGateway(IEntityRouter router, TimeProvider clock, IVerifierSource verifiers, TimeSpan deadline)
{
    private readonly EntityGateway _gateway = new(router, deadline);

    public static EntityId IdOf(TenantId tenant, string requestId) => EntityId.Of(tenant, EntityKinds.Sessions, requestId);

    /// <summary>Opens a request for the organization's own verifier, for whoever asks or the person told; answered with <see cref="PresentationReplies.Opened"/>.</summary>
    public Task<CommandReply> Open(EntityId id, CommandId commandId, ActorId by, string nonce, ProjectKey project, string criteria, ActorId? person = null) =>
        _gateway.Send(new PresentationCommands.OpenPresentation(id, commandId, by, nonce, project, criteria, verifiers.Of(id.Tenant).Did) { For = person });

    /// <summary>The request as it stands; null when there is none.</summary>
    public Task<PresentationView?> Find(EntityId id) => _gateway.Query<PresentationView>(new PresentationQueries.GetPresentation(id));

    /// <summary>
    /// Checks what was handed in and uses the request up, eligible or not; answered with <see cref="PresentationReplies.Verified"/>.
    /// A retry gets the first result; anything else for a request that is unknown, somebody else's, used or over is VC_INVALID.
    /// </summary>
    public async Task<CommandReply> Submit(SubmitPresentation submitted)
    {
        var now = clock.GetUtcNow();
        var known = verifiers.For(submitted.EntityId.Tenant);
        var verifier = known.Of(submitted.EntityId.Tenant);
        var hash = HashOf(submitted.Presentations);
        var request = (submitted.Request ?? await Find(submitted.EntityId)) is { } found && found.For == (submitted.For ?? submitted.By) ? found : null;
        if (request?.UsedBy == submitted.CommandId && request.Result is { } earlier)
            return request.PresentationsHash == hash
                ? new PresentationReplies.Verified(submitted.CommandId, earlier)
                : Refused(submitted, Decision.Refuse(Codes.Conflict,
                    "This commandId was already used for another request. Send a new one."));
        if (RefusalOf(request, verifier, now) is { } refusal) return Refused(submitted, refusal);
        var question = QuestionOf(submitted, request!, now) with
        {
            AreAllKeysOwn = await AreAllKeysOwnAsync(submitted, request!.For),
        };
        await known.LearnAsync(submitted.EntityId.Tenant, submitted.Presentations, question.Criteria);
        var (verdict, holder, reliesOn) = EligibilityCheck.RunFor(question, verifier.Environment);
        if (holder is { } key && submitted.Bind is { } bind && await bind(key) is { } taken)
        {
            if (taken.Code != Codes.HolderMismatch) return Refused(submitted, taken);
            verdict = EligibilityCheck.Refused(verdict, taken);
        }
        // Partners hear of an application only if its credentials are sound, and its key is now the borrower's.
        if (question.Criteria.DebtsElsewhere
            && verdict.Failures.All(one => one.Check >= Checks.Rule || one.Code == Codes.StatusUnavailable))
        {
            var debts = submitted.AskPartners is { } ask
                ? await ask(submitted with { Request = request })
                : PartnerDebts.None(submitted.Loan.Amount.Currency, DebtFinding.NoDebtConsent);
            question = question with { Debts = debts, OtherBurdens = question.OtherBurdens.Add(debts.Monthly) };
            verdict = EligibilityCheck.Run(question, verifier.Environment);
        }
        var result = SignedResult.Sign(verdict, verifier.Signer);
        return await _gateway.Send(new PresentationCommands.ConcludePresentation(submitted.EntityId, submitted.CommandId, submitted.By, hash, result)
        {
            ReliesOn = result.MayBeEligible ? reliesOn : null,
            CredentialsExpireAt = result.MayBeEligible && submitted.KeepsExpiry
                ? submitted.Presentations.Min(one => one.Read()?.Content?.ExpiresAt)
                : null,
        });
    }

    /// <summary>
    /// Looks whether what made a borrower eligible still stands. One that its issuer has replaced by a newer one does.
    /// Where an organization of this node has issued the same for another key of hers, it stands as that does.
    /// </summary>
    /// <param name="id">The request for which it was shown.</param>
    /// <param name="unproven">The checks that could not be made then, which an admin has accepted.</param>
    /// <returns>VC_REVOKED, VC_SUSPENDED or STATUS_UNAVAILABLE; null when it stands.</returns>
    public async Task<Refusal?> LostSince(EntityId id, ImmutableArray<FailedCheck> unproven)
    {
        if (await Find(id) is not { ReliesOn: { IsEmpty: false } reliesOn } request) return null;
        var oldest = request.ExpiresAt - IdentityLimits.RequestLifetime - HandedList.Lag;
        var known = verifiers.For(id.Tenant);
        await known.LearnStatusAsync(reliesOn);
        var environment = known.Of(id.Tenant).Environment;
        Refusal? unknown = null;
        foreach (var one in reliesOn)
        {
            var (value, _) = CredentialStatus.ValueOf(one.Issuer, one.Status, environment.StatusLists, environment.Dids, clock.GetUtcNow());
            // A peer's list from before the request does not show that a credential stands.
            if (value is CredentialStatus.Valid or CredentialStatus.Superseded && known.HandedAsOf(one) < oldest)
                value = null;
            switch (value is null or CredentialStatus.Superseded ? await AnewAsync(known, one) ?? value : value)
            {
                case null when !unproven.Any(check =>
                    check.Check == Checks.Status && (check.CredentialId ?? one.CredentialId) == one.CredentialId):
                    unknown = Decision.Refuse(Codes.StatusUnavailable,
                        "The issuer of a credential that this loan was approved for cannot be asked whether it is "
                            + "still valid. Try again later, or cancel the loan.",
                        $"{one.CredentialId}: ListUnavailable") with { Retryable = true };
                    break;
                case CredentialStatus.Revoked: return Decision.Refuse(Codes.VcRevoked,
                    "A credential that this loan was approved for has been revoked. Cancel the loan; the borrower can "
                        + "apply again.",
                        $"{one.CredentialId}: Revoked");
                case CredentialStatus.Suspended: return Decision.Refuse(Codes.VcSuspended,
                    "A credential that this loan was approved for is suspended. Wait until its issuer restores it, or "
                        + "cancel the loan.",
                        $"{one.CredentialId}: Suspended");
            }
        }
        return unknown;
    }

    /// <summary>The status of the newest copy, if an organization of this node has issued it.</summary>
    private async Task<int?> AnewAsync(IVerifierSource known, ReliedOnCredential replaced) =>
        known.IssuerHere(replaced.Issuer) is { } issuer
        && new IssuerQueries.GetIssuedAt(IssuingGateway.IdOf(issuer), StatusAddress.PlaceOf(replaced.Status))
            is var find
        && await _gateway.Query<IssuedPage>(find with { IsNewest = true }) is { Items: [var newest] }
            ? Issuer.ValueOf(newest.State)
            : null;

    // The record is read only if several keys are shown.
    private async Task<bool> AreAllKeysOwnAsync(SubmitPresentation submitted, ActorId person)
    {
        var keys = submitted.Presentations.Take(IdentityLimits.PresentationsMax)
            .Select(one => one.Read()?.Content?.Holder).OfType<VerificationKey>().Distinct().ToList();
        var id = WalletGateway.IdOf(submitted.EntityId.Tenant, person);
        return keys.Count > 1
            && await _gateway.Query<CreditRecordView>(new CreditRecordQueries.GetRecord(id)) is { } record
            && keys.Select(DidKey.Format).All(record.IsHers);
    }

    private static Refusal? RefusalOf(PresentationView? request, Verifier verifier, DateTimeOffset now) => request switch
    {
        null =>
            Decision.Refuse(Codes.VcInvalid, "This request is unknown. Ask for a new one (createPresentationRequest).",
                "RequestUnknown"),
        { UsedBy: not null } => PresentationRefusals.Used,
        _ when now >= request.ExpiresAt => PresentationRefusals.Expired,
        _ when request.Audience != verifier.Did =>
            Decision.Refuse(Codes.VcInvalid, "The organization has changed its DID since this request. Ask for a new "
                + "one (createPresentationRequest).",
                "OtherVerifier"),
        _ => null,
    };

    private static EligibilityQuestion QuestionOf(SubmitPresentation submitted, PresentationView request, DateTimeOffset now) => new()
    {
        ResultId = submitted.ResultId,
        Project = request.ProjectKey,
        Criteria = KeptCriteria.Of(request.Criteria).Criteria,
        Terms = new PresentationTerms(submitted.IsFromForeignWallet ? WalletRequest.ClientIdOf(request.Audience) : request.Audience, request.Nonce, now),
        VerifierDid = request.Audience,
        RequestExpiresAt = request.ExpiresAt,
        SubjectDid = submitted.SubjectDid,
        Holder = submitted.Holder,
        Presentations = submitted.Presentations,
        Loan = submitted.Loan,
        MonthlyBurden = submitted.MonthlyBurden,
        OtherBurdens = submitted.OtherBurdens,
        Today = submitted.Today,
    };

    private static Replies.Refused Refused(SubmitPresentation submitted, Refusal refusal) => new(submitted.CommandId, refusal);

    private static string HashOf(ImmutableArray<Presentation> presentations)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var presentation in presentations) hash.AppendData(Encoding.UTF8.GetBytes($"{presentation.CredentialId}\n{presentation.Text}\n"));
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
