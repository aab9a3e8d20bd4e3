using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Identity.Rules;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>A project, as far as you may see it.</summary>
/// <param name="Key">Key of the project. It is the same outside this node.</param>
/// <param name="OrganizationId">ID of the organization that lends.</param>
/// <param name="Organization">Name of the organization.</param>
/// <param name="Country">Country in which it lends: two letters of ISO 3166-1, such as KE.</param>
/// <param name="Status">Whether the project gives loans.</param>
/// <param name="Offer">What the project offers, and its conditions. People outside the organization see which
/// credentials and questions the criteria have, but not which answers pass.</param>
/// <param name="CriteriaVersion">Version of the criteria. Loans keep the version that they met.</param>
/// <param name="Funding">The sources of capital. People outside the organization see no accounts and addresses.</param>
/// <param name="CreatedBy">ID of the person who created the project; null for people outside the organization.</param>
/// <param name="ReservedAmount">Sum of all loans that were not cancelled or declined; null for people outside the
/// organization.</param>
/// <param name="OpenLoans">Number of those loans that have not ended; null for people outside the organization.</param>
/// <param name="Version">Version of the project, to send as `expectedVersion`; null for people outside the
/// organization.</param>
/// <param name="IsSandbox">Whether the organization is a sandbox, which moves no real money.</param>
public sealed record ProjectShown(ProjectKey Key, TenantId OrganizationId, string Organization, string Country, ProjectStatus Status, ProjectOffer Offer, int CriteriaVersion,
    ImmutableArray<FundingSourceView> Funding, ActorId? CreatedBy, Money? ReservedAmount, int? OpenLoans, long? Version,
        bool IsSandbox)
{
    /// <summary>
    /// True if the criteria check nothing that credentials say, as with the rule `1 == 1`: whoever shows them passes.
    /// Null for people outside the organization.
    /// </summary>
    public bool? ChecksNoClaims => Version is null ? null
        : EligibilityCriteria.TryParse(Offer.EligibilityCriteria, out var criteria, out _)
            && criteria.Affordability is null && criteria.Credentials.All(wanted => wanted.EqualTo.IsEmpty)
            && Rule.TryParse(criteria.Rule, out var rule, out _)
            && !rule.Reads().Any(path => criteria.Credentials.Any(wanted => wanted.Id == path.Split('.')[0]));

    /// <summary>What the lender publishes about itself, which nobody has checked; null for nothing.</summary>
    public PublicProfile? PublicProfile { get; init; }

    /// <summary>When `changeProjectTerms` last changed the conditions of new loans; null if it never did.</summary>
    public DateTimeOffset? TermsChangedAt { get; init; }

    /// <summary>Whether an investor who sees it can ask for an invitation.</summary>
    public bool TakesRequests() => Status == ProjectStatus.Activated && !Offer.IsInviteOnly;

    /// <summary>What people of the organization see.</summary>
    public static ProjectShown Of(GrowrNode node, TenantId tenant, ProjectView project)
    {
        var organization = node.Organizations.First(one => one.Id == tenant);
        return new ProjectShown(project.Key, tenant, organization.Name, organization.Country, project.Status, project.Offer, project.CriteriaVersion, project.Funding, project.CreatedBy,
            project.ReservedAmount, project.OpenLoans, project.Version, organization.IsSandbox)
        {
            PublicProfile = organization.PublicProfile,
            TermsChangedAt = project.TermsChangedAt,
        };
    }

    /// <summary>What everybody else does: no more than the public book says.</summary>
    public static ProjectShown ToOthers(GrowrNode node, TenantId tenant, ProjectView project)
    {
        var offer = project.Offer with
        {
            Name = PrivacyFilter.Clean(project.Offer.Name),
            Description = PrivacyFilter.Clean(project.Offer.Description),
            LeveragePolicy = null,
            EligibilityCriteria = CriteriaShape.Of(JsonNode.Parse(project.Offer.EligibilityCriteria)!.AsObject()).ToJsonString(),
        };
        var funding = project.Funding.Select(one => one with
        {
            Warning = null,
            Source = one.Source with
            {
                Terms = PrivacyFilter.Clean(one.Source.Terms),
                Bank = null,
                FundingAddress = null,
                RepaymentAddress = null,
                ArbiterKey = null,
            },
        });
        return Of(node, tenant, project) with { Offer = offer, Funding = [.. funding], CreatedBy = null, ReservedAmount = null, OpenLoans = null, Version = null };
    }
}
