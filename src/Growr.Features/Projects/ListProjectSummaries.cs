using Growr.Actors.Books;
using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>Names and dates of the projects on this node, for its operators.</summary>
[Named("projectSummaries"), Needs(Act.ReadProjects), ForKeys(ApiRight.ReadProjects), Costly]
internal sealed record ListProjectSummaries(TenantId? OrganizationId = null) : ListQuery<Page<ProjectSummary>>
{
    protected override Task<Page<ProjectSummary>> RunAsync(Call call)
    {
        call.Needs(Scope.Metadata);
        var found =
            from organization in call.Node.Organizations
            where call.Node.Has(organization.Id) && (OrganizationId is null || organization.Id == OrganizationId)
            from row in call.Node.Guard.Read(
                organization.Id, () => call.Node.BooksOf(organization.Id).Read("projects").Rows(BookKeys.AllProjects))
            select ProjectSummary.Of(organization, row.Value);
        return Task.FromResult(this.PageOf(found, "summary/", project => project.Key.Value));
    }
}
