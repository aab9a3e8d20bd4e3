using System.Globalization;
using System.Text.Json.Nodes;
using Growr.Actors.Tenancy;

namespace Growr.Features.Projects;

/// <summary>What the operators of this node can see of a project.</summary>
/// <param name="Key">Key of the project.</param>
/// <param name="OrganizationId">ID of the organization.</param>
/// <param name="Organization">Name of the organization.</param>
/// <param name="Name">Name of the project.</param>
/// <param name="Status">Status of the project, such as ACTIVATED.</param>
/// <param name="StartDate">First day on which loans are given.</param>
/// <param name="EndDate">Last day on which loans are given.</param>
/// <param name="IsSandbox">Whether the organization is a sandbox, which moves no real money.</param>
internal sealed record ProjectSummary(ProjectKey Key, TenantId OrganizationId, string Organization, string Name, string Status, DateOnly StartDate, DateOnly EndDate, bool IsSandbox)
{
    public static ProjectSummary Of(Organization organization, JsonObject row)
    {
        return new ProjectSummary(new ProjectKey(Text("key")), organization.Id, organization.Name, Text("name"), Text("status"), Day("startDate"), Day("endDate"), organization.IsSandbox);

        string Text(string name) => row[name]!.GetValue<string>();
        DateOnly Day(string name) => DateOnly.ParseExact(Text(name), "yyyy-MM-dd", CultureInfo.InvariantCulture);
    }
}
