using Growr.Actors.Books;

namespace Growr.Features.Impact;

/// <summary>
/// The monthly figures that organizations have published, by project. A project appears once it has five borrowers.
/// </summary>
/// <param name="Country">Country: two letters of ISO 3166-1, such as KE.</param>
/// <param name="Sector">Only projects of this sector.</param>
/// <param name="OrganizationId">Only projects of this organization.</param>
/// <param name="From">Any day of the first month; by default the first there is.</param>
/// <param name="Until">Any day of the last month; by default the last there is.</param>
[Named("publicFigures"), Anyone, Costly]
internal sealed record ListPublicFigures(
    string? Country = null, string? Sector = null, TenantId? OrganizationId = null, DateOnly? From = null,
    DateOnly? Until = null) : ListQuery<Page<PublishedProject>>
{
    protected override Task<Page<PublishedProject>> RunAsync(Call call) => Task.FromResult(this.PageOf(
        call.Get<PublishedProjects>().All().Where(IsWanted), "figures/", project => project.Key.Value,
        project => project with { Months = project.Months.RemoveAll(IsOutside) }));

    private bool IsWanted(PublishedProject project) =>
        (Country is null || project.Country == Country)
        && (Sector is null || Sector.Equals(project.Sector, StringComparison.OrdinalIgnoreCase))
        && (OrganizationId is null || project.OrganizationId == OrganizationId);

    private bool IsOutside(PublishedMonth one) => one.Month.AddMonths(1) <= From || one.Month > Until;
}
