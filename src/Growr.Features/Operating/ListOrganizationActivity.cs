using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Operating;

/// <summary>The size and the last activity of each organization. It names no person and no amount.</summary>
[Named("organizationActivity"), Needs(Act.ManageNode), Costly]
internal sealed record ListOrganizationActivity : ListQuery<Page<OrganizationActivity>>
{
    protected override async Task<Page<OrganizationActivity>> RunAsync(Call call)
    {
        var people = (await call.Get<Members>().CountAsync()).ToLookup(count => count.OrganizationId);
        return await this.PageOfAsync(
            call.Node.Organizations, "activity/", organization => organization.Id.Value, async organization =>
                new OrganizationActivity(
                    organization.Id, organization.Name, organization.Status, Count(organization, UserType.Borrower),
                    Count(organization, UserType.OriginatorAdmin) + Count(organization, UserType.OriginatorAgent),
                    await LastActiveAtAsync(call, organization.Id), call.Node.WhyStopped(organization.Id)));

        int Count(Organization organization, UserType type) =>
            people[organization.Id].Where(count => count.Type == type).Sum(count => count.Count);
    }

    private static Task<DateTimeOffset?> LastActiveAtAsync(Call call, TenantId tenant) =>
        call.Get<AccountsStore>().DoAsync(async db => (await db.Audit.AsNoTracking()
            .Where(row => row.TenantId == tenant.Value && row.Outcome == AuditLog.Done)
            .OrderByDescending(row => row.Seq).FirstOrDefaultAsync())?.At);
}

/// <summary>How large an organization is, and when it was last used.</summary>
/// <param name="OrganizationId">ID of the organization.</param>
/// <param name="Name">Its name.</param>
/// <param name="Status">Its status.</param>
/// <param name="Borrowers">Number of its borrowers, also those who are invited or blocked.</param>
/// <param name="Staff">Number of its admins and agents, counted in the same way.</param>
/// <param name="LastActiveAt">When the last successful action in its audit log happened; null without one.</param>
/// <param name="StopReason">Why it is stopped and what to do, in English; null unless it is.</param>
internal sealed record OrganizationActivity(
    TenantId OrganizationId, string Name, OrganizationStatus Status, int Borrowers, int Staff,
    DateTimeOffset? LastActiveAt, string? StopReason);
