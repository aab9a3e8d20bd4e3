using System.Collections.Immutable;
using Growr.Actors.Identity;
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
    /// <returns>Hashes of all that were ever noted.</returns>
    public async Task<List<string>> NoteAsync(TenantId tenant, ActorId person, ProjectKey project, ShownCredentials answer, IEnumerable<HeldCredential> kept)
    {
        var (trusted, now) = (node.Verifiers.Of(tenant).Environment.Issuers, node.Settings.Clock.GetUtcNow());
        var named = answer.Criteria.Credentials.Where(one => one.Types.Contains(CredentialCategory.VctOf("kyc"))).SelectMany(one => one.Issuers).ToHashSet(StringComparer.Ordinal);
        // What came in with a wallet's file nobody has checked yet.
        var own = kept.Where(IsIdentity).ToList();
        await Task.WhenAll(own.Select(held => node.Verifiers.LearnKeyAsync(held.Content.KeyId)));
        return await identities.NoteAsync(person, [.. answer.Presentations.Select(Read).OfType<HeldCredential>().Where(IsIdentity).Concat(own.Where(held => held.IsIssued(node.Verifiers)))
            .SelectMany(held => KycIdentity.Of(held.Content)).Select(identity => identities.HashOf(tenant, identity)).Distinct()]);

        bool IsIdentity(HeldCredential held) =>
            (named.Contains(held.Content.Issuer) || trusted.Trusts(held.Content.Issuer, "kyc", IssuerLevel.Network, project, held.Content.IssuedAt, now)) && KycIdentity.Of(held.Content).Count > 0;
    }

    // Without the proof of the key at its end.
    private static HeldCredential? Read(Presentation shown) => HeldCredential.TryRead(shown.Text[..(shown.Text.LastIndexOf('~') + 1)], out var held) ? held : null;
}

/// <summary>What somebody has shown, and to which question.</summary>
/// <param name="Criteria">Of a project.</param>
/// <param name="Presentations">Of which it was checked who signed them, and for whom.</param>
internal sealed record ShownCredentials(EligibilityCriteria Criteria, ImmutableArray<Presentation> Presentations);
