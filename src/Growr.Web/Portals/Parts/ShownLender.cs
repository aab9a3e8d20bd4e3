using Growr.Actors.Tenancy;
using Growr.Features.Core.Wording;
using Growr.Features.Network.Remote;
using Growr.Features.Network.Watching;
using Growr.Features.Newcomers;
using Growr.Features.Projects;

namespace Growr.Web.Portals.Parts;

/// <summary>A lender as pages introduce it.</summary>
/// <param name="Name">The name that it has chosen.</param>
/// <param name="Country">Two letters of ISO 3166-1; null where the page does not know it.</param>
/// <param name="Profile">What it publishes about itself.</param>
/// <param name="NodeDid">Null for a lender of this node.</param>
/// <param name="Domain">The checked domain of that node.</param>
public sealed record ShownLender(
    string Name, string? Country, PublicProfile? Profile, string? NodeDid = null, string? Domain = null)
{
    /// <summary>Null for a lender on another node.</summary>
    public TenantId? Id { get; init; }

    /// <summary>The address of its logo on this node.</summary>
    public string? Logo { get; init; }

    /// <summary>True for a lender on another node, which can claim anything.</summary>
    public bool IsStranger => NodeDid is not null;

    /// <summary>Its public page, which it has while it has a public project; null on another node.</summary>
    public string? Page => Id is { } id ? $"lenders/{id}" : null;

    public bool HasContact => Profile?.ContactLine() is not null;

    internal string PlaceIn(Words words) =>
        string.Join(", ", new[] { Profile?.Town, Country is null ? null : words.Country(Country) }.OfType<string>());

    internal static ShownLender Of(Organization own) => new(own.Name, own.Country, own.PublicProfile) { Id = own.Id };

    internal static ShownLender Of(PublicLender own) => new(own.Name, own.Country, own.PublicProfile) { Id = own.Id };

    internal static ShownLender Of(ProjectShown own) =>
        new(own.Organization, own.Country, own.PublicProfile) { Id = own.OrganizationId };

    internal static ShownLender Of(MarketLender lender) =>
        new(lender.Name, lender.Country, lender.Profile, lender.NodeDid, lender.Domain) { Id = lender.Own?.Id };

    internal static ShownLender Of(NetworkOrganization lender) =>
        new(lender.Name, lender.Country, lender.PublicProfile, lender.IsOwn ? null : lender.NodeDid, lender.Domain);

    internal static ShownLender Of(NetworkProject project) =>
        new(project.Organization, project.Country, project.PublicProfile, project.NodeDid, project.Domain);

    internal static ShownLender Of(RemoteIntentView deal) =>
        new(deal.Organization, null, deal.PublicProfile, deal.NodeDid, deal.Domain);
}
