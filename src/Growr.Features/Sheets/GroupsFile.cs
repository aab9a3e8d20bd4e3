namespace Growr.Features.Sheets;

/// <summary>The groups and pledges in the export of an organization. Its events have the sheets.</summary>
internal sealed class GroupsFile(Groups groups, Pledges pledges) : IExportedFile
{
    public string Name => "groups.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var group in await groups.ReadAsync(tenant, id: null, agent: null))
            yield return group;
        foreach (var member in await pledges.SignedAsync(tenant))
            yield return new { member.GroupId, member.UserId, Pledge = member.Signed };
    }
}
