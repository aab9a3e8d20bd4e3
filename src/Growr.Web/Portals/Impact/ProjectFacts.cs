using Growr.Actors.Funding;
using Growr.Features.Impact;
using Growr.Features.Newcomers;
using Growr.Features.Projects;
using Growr.Web.Portals.Parts;

namespace Growr.Web.Portals.Impact;

/// <summary>What <see cref="ProjectOverview"/> shows of a project of this node.</summary>
public sealed class ProjectFacts
{
    internal ProjectShown Project { get; private init; } = null!;

    internal SeniorTerms? Senior { get; private init; }

    /// <summary>Null unless the project is public and takes capital.</summary>
    internal InvestmentOffer? Offer { get; private init; }

    /// <summary>Null for a lender without a public page.</summary>
    internal PublicLender? Lender { get; private init; }

    internal ShownPictures Pictures { get; private init; } = ShownPictures.None;

    internal List<PublishedProject> Figures { get; private init; } = [];

    /// <summary>Adds what is public to a project and its terms, which the visitor may see.</summary>
    internal static async Task<ProjectFacts> OfAsync(Visit visit, ProjectShown project, SeniorTerms? senior)
    {
        var offers = await visit.AskAsPublicAsync(new ListInvestmentOffers { Only = project.Key });
        var lender = await visit.AskAsPublicAsync(new GetPublicLender(project.OrganizationId));
        // A suspended lender has no page, but what it has published stays.
        var own = new ListPublicFigures(OrganizationId: project.OrganizationId) { IsWhole = true };
        var figures = lender?.Figures ?? (await visit.AskAsPublicAsync(own)).Items();
        return new()
        {
            Project = project,
            Senior = senior,
            Offer = offers.Items().FirstOrDefault(),
            Lender = lender,
            Pictures = await ShownPictures.OfAsync(visit, lender?.Id),
            Figures = figures.FindAll(one => one.Key == project.Key),
        };
    }
}
