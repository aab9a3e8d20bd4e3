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
/// <param name="Network">True adds the organizations of watched nodes, except those with a conflict.</param>
/// <param name="OrganizationDid">With `network`: only projects of this organization. An ID is not unique there.</param>
[Named("publicFigures"), Anyone, Costly]
internal sealed record ListPublicFigures(
    string? Country = null, string? Sector = null, TenantId? OrganizationId = null, DateOnly? From = null,
    DateOnly? Until = null, bool? Network = null, string? OrganizationDid = null)
    : ListQuery<Page<PublishedProject>>
{
    /// <summary>For pages that add up all: one answer, so that the network is read once and at one moment.</summary>
    internal bool IsWhole { get; init; }

    protected override async Task<Page<PublishedProject>> RunAsync(Call call)
    {
        var all = Network == true
            ? await call.Get<INetworkFigures>().FiguresAsync(OrganizationDid)
            : call.Get<PublishedProjects>().All();
        return IsWhole
            ? this.PageOf(
                all.Where(IsWanted).OrderBy(KeyOf, StringComparer.Ordinal)
                    .Select(one => new Edge<PublishedProject>("", Shown(one))), hasMore: false)
            : this.PageOf(all.Where(IsWanted), "figures/", KeyOf, Shown);
    }

    private static string KeyOf(PublishedProject project) =>
        project.OrganizationDid is { } did ? $"{did}/{project.Key}" : project.Key.Value;

    private PublishedProject Shown(PublishedProject project) =>
        project with { Months = project.Months.RemoveAll(IsOutside) };

    private bool IsWanted(PublishedProject project) =>
        (Country is null || project.Country == Country)
        && (Sector is null || Sector.Equals(project.Sector, StringComparison.OrdinalIgnoreCase))
        && (OrganizationId is null || project.OrganizationId == OrganizationId);

    private bool IsOutside(PublishedMonth one) => one.Month.AddMonths(1) <= From || one.Month > Until;
}
