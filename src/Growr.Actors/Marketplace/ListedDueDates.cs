using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Marketplace;

/// <summary>When the senior capital of a public project is repaid.</summary>
/// <param name="Project">The key of the project.</param>
/// <param name="FirstOn">The first due date of principal. No senior capital is taken after it.</param>
/// <param name="LastOn">The due date by which all of it is repaid.</param>
public sealed record ListedDueDates(ProjectKey Project, DateOnly FirstOn, DateOnly LastOn)
{
    public static ListedDueDates? Of(ProjectKey project, SeniorTerms? terms) =>
        terms is null ? null : new(project, terms.FirstPrincipalOn(), terms.Days[^1].On);
}
