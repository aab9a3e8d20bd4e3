using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Record;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Projects;
using Growr.Features.Accounts;

namespace Growr.Features.Credentials;

/// <summary>Notes who somebody is as identity credentials say of issuers that are trusted, or that a project names; of what they say only a keyed hash is kept.</summary>
internal sealed class IdentityNotes(GrowrNode node, Identities identities)
{
    /// <param name="tenant">The organization.</param>
    /// <param name="person">Whose the credentials are.</param>
    /// <param name="project">For which they were shown.</param>
    /// <param name="answer">What she shows for it.</param>
    /// <param name="kept">What the node keeps of the person.</param>
    public async Task NoteAsync(TenantId tenant, ActorId person, ProjectKey project, ShownCredentials answer,
        IEnumerable<HeldCredential> kept) =>
        await identities.NoteAsync(person, await HashesAsync(tenant, project, answer, kept));

    /// <summary>Notes whom the organization has vouched for. A mistyped number must not decline anybody.</summary>
    public Task NoteIssuedAsync(TenantId tenant, ActorId person, string category, JsonObject claims) =>
        category != "kyc"
            ? Task.CompletedTask
            : identities.NoteAsync(person, KycIdentity.Of(JsonSerializer.SerializeToElement(claims))
                .Where(identity => identity.Kind != IdentityKind.Document)
                .Select(identity => identities.HashOf(tenant, identity)));

    /// <summary>Who a borrower is who has not applied: by her record's credentials, or else by her account.</summary>
    public async Task<List<string>> OfRecordAsync(EntityId id, CreditRecordView record, string accountName)
    {
        var hashes = await HashesAsync(id.Tenant, project: default, answer: null, await KeptAsync(id, record));
        if (!new IdentityMarks(hashes).AreIdentifying)
            hashes.Add(identities.HashOf(id.Tenant, KycIdentity.OfAccount(accountName)));
        return hashes;
    }

    /// <summary>What <see cref="NoteAsync"/> would note. Without an answer, only what is kept counts.</summary>
    public async Task<List<string>> HashesAsync(
        TenantId tenant, ProjectKey project, ShownCredentials? answer, IEnumerable<HeldCredential> kept)
    {
        var verifiers = node.Verifiers.For(tenant);
        var trusted = verifiers.Of(tenant).Environment.Issuers;
        var now = node.Now;
        var named = (answer?.Criteria.Credentials ?? [])
            .Where(one => one.Types.Contains(CredentialCategory.VctOf("kyc")))
            .SelectMany(one => one.Issuers).ToHashSet(StringComparer.Ordinal);
        // What came in with a wallet's file nobody has checked yet.
        var own = kept.Where(held => KycIdentity.Of(held.Content).Count > 0).ToList();
        var shown = (answer?.Presentations ?? []).Select(one => one.Read()?.Content).OfType<PresentedCredential>()
            .Where(one => KycIdentity.Of(one).Count > 0).ToList();
        // An issuer that is not trusted under this name may be trusted under an earlier one.
        await verifiers.LearnNamesAsync(
            from one in shown.Concat(own.Select(held => held.Content)) where !IsTrusted(one) select one.Issuer);
        own.RemoveAll(held => !IsTrusted(held.Content));
        await verifiers.LearnSignersAsync(own);
        return [.. shown.Where(IsTrusted)
            .Concat(own.Where(held => held.IsIssued(verifiers)).Select(held => held.Content))
            .SelectMany(KycIdentity.Of).Select(identity => identities.HashOf(tenant, identity)).Distinct()];

        bool IsTrusted(PresentedCredential one) => named.Any(did => verifiers.AreOne(did, one.Issuer))
            || trusted.Trusts(one.Issuer, "kyc", IssuerLevel.Network, project, one.IssuedAt, now);
    }

    private async Task<ImmutableArray<HeldCredential>> KeptAsync(EntityId id, CreditRecordView record)
    {
        try
        {
            using var opened = record.Credentials.IsEmpty ? null : await node.Wallets.OpenAsync(id, record);
            return opened?.Credentials ?? [];
        }
        catch (CryptographicException)
        {
            // A restore can lose the key of a record. The account's name is then all that is known.
            return [];
        }
    }
}

/// <summary>What somebody has shown, and to which question.</summary>
/// <param name="Criteria">Of a project.</param>
/// <param name="Presentations">Of which it was checked who signed them, and for whom.</param>
internal sealed record ShownCredentials(EligibilityCriteria Criteria, ImmutableArray<Presentation> Presentations);
