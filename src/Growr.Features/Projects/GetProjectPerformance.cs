using Growr.Actors.Books;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>
/// How a project performs. Admins of its organization see the figures of today, everybody else those that were
/// published last. Null if there is no project that you may see, or nothing was published yet.
/// </summary>
/// <param name="Key">Key of the project.</param>
[Needs(Act.ReadProjects), ForKeys(ApiRight.ReadProjects), Costly]
internal sealed record GetProjectPerformance(ProjectKey Key) : Query<ProjectPerformance?>
{
    protected override async Task<ProjectPerformance?> RunAsync(Call call)
    {
        if (call.Scope != Scope.OwnOrganization || await call.FindProjectAsync(Key) is not { } project)
            return Published(call.Node);
        var loans = (await (await call.Node.ListsAsync(call.Tenant)).AgedAsync()).Standings(Key);
        var capital = await call.Node.Funding.Find(call.Tenant, Key);
        var (today, currency) = (await call.TodayAsync(), project.Offer.Amount.Currency);
        var exposures = (await ProjectCapital.OfAsync(call.Node, call.Tenant, Key)).Exposures;
        return ProjectPerformance.Of(Key, today, currency, loans, capital?.SeniorInPlace + capital?.JuniorInPlace) with
        {
            Risk = PortfolioRisk.Of(currency, exposures, today),
        };
    }

    /// <summary>As the public book has it, which says nothing about small groups of people.</summary>
    private ProjectPerformance? Published(GrowrNode node) => (
        from organization in node.Organizations
        where node.Has(organization.Id) && !organization.IsSandbox
        from newest in node.Guard.Read(organization.Id, () => node.BooksOf(organization.Id)
            .Read("loans", isPublic: true).Rows(BookKeys.Aggregate(Key, "")).Select(row => row.Value).TakeLast(1))
        select ProjectPerformance.OfPublished(Key, newest)
    ).FirstOrDefault();
}
