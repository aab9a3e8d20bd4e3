using System.Text.Json.Nodes;
using Growr.Actors.Books;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Projects;

/// <summary>
/// Public projects of all organizations that give loans now. Investors also see projects that they were invited to.
/// </summary>
/// <param name="Country">Country: two letters of ISO 3166-1, such as KE.</param>
/// <param name="Currency">Currency by its ISO 4217 code, such as KES, or the code of a token.</param>
/// <param name="Text">Text in the name or the description.</param>
/// <param name="OpenForFunding">True for projects that take capital now, false for those that do not.</param>
/// <param name="Sector">Only projects of this sector.</param>
/// <param name="Sdg">Only projects that work towards this Sustainable Development Goal, 1 to 17.</param>
/// <param name="MaxRate">The highest yearly interest that borrowers pay.</param>
/// <param name="Tranche">Only projects with an open source of capital in this tranche.</param>
[Needs(Act.ReadProjects, WithoutSession = true), Costly]
internal sealed record FindPublic(
    string? Country = null, string? Currency = null, string? Text = null, bool? OpenForFunding = null,
    string? Sector = null, int? Sdg = null, RateE4? MaxRate = null, Tranche? Tranche = null)
    : ListQuery<Page<ProjectShown>>, IProjectFilter
{
    protected override Task<Page<ProjectShown>> RunAsync(Call call)
    {
        var found = OpenProjects.Rows(call, BookKeys.AllProjects).Where(one =>
            !one.Organization.IsSandbox && this.Takes(one.Organization.Country, Searched(one.Row)));
        return this.PageOfAsync(found, "public/", one => one.Row.Text("key"), async one =>
            (await OpenProjects.ShownAsync(call, one.Organization.Id, new ProjectKey(one.Row.Text("key"))))!);
    }

    /// <summary>Others may search only what they may read of a text.</summary>
    private ListedProject Searched(JsonObject row)
    {
        var own = ListedProject.Of(row);
        return Text is null
            ? own
            : own with { Name = PrivacyFilter.Clean(own.Name), Description = PrivacyFilter.Clean(own.Description) };
    }
}
