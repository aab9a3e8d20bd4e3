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
/// <param name="IsStranger">True for a lender on another node, which can claim anything.</param>
/// <param name="Domain">The checked domain of that node.</param>
public sealed record ShownLender(
    string Name, string? Country, PublicProfile? Profile, bool IsStranger = false, string? Domain = null)
{
    public bool HasContact => Profile?.ContactLine() is not null;

    internal string PlaceIn(Words words) =>
        string.Join(", ", new[] { Profile?.Town, Country is null ? null : words.Country(Country) }.OfType<string>());

    internal static ShownLender Of(Organization own) => new(own.Name, own.Country, own.PublicProfile);

    internal static ShownLender Of(ProjectShown own) => new(own.Organization, own.Country, own.PublicProfile);

    internal static ShownLender Of(MarketLender lender) =>
        new(lender.Name, lender.Country, lender.Profile, lender.Own is null, lender.Domain);

    internal static ShownLender Of(NetworkOrganization lender) =>
        new(lender.Name, lender.Country, lender.PublicProfile, !lender.IsOwn, lender.Domain);

    internal static ShownLender Of(NetworkProject project) =>
        new(project.Organization, project.Country, project.PublicProfile, IsStranger: true, project.Domain);

    internal static ShownLender Of(RemoteIntentView deal) =>
        new(deal.Organization, null, deal.PublicProfile, IsStranger: true, deal.Domain);
}
