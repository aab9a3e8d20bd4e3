using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Identity;

/// <summary>Finds the verifier of an organization.</summary>
public interface IVerifierSource
{
    Verifier Of(TenantId tenant);

    /// <summary>
    /// The same issuers as one organization sees them: it also knows its names at former hosts. The view keeps what it
    /// learns from registers, so use one view to learn and to check, and for one request only.
    /// </summary>
    IVerifierSource For(TenantId tenant) => this;

    /// <summary>Learns what the check of these takes from issuers elsewhere, those that the organization trusts or the criteria name. What cannot be had is missing in the check.</summary>
    Task LearnAsync(TenantId tenant, ImmutableArray<Presentation> shown, EligibilityCriteria criteria) => Task.CompletedTask;

    /// <summary>Learns how credentials that were shown before stand now.</summary>
    Task LearnStatusAsync(ImmutableArray<ReliedOnCredential> shown) => Task.CompletedTask;

    /// <summary>When the status list of a credential was signed, if it came from a peer.</summary>
    DateTimeOffset? HandedAsOf(ReliedOnCredential shown) => null;

    /// <summary>Which organization of this node issues under a name; null for issuers elsewhere.</summary>
    TenantId? IssuerHere(string did) => null;
}
