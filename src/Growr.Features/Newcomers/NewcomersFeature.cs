using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Newcomers;

/// <summary>The offers that people without an account compare, and their requests to join or to invest.</summary>
internal sealed class NewcomersFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<Market>().Service<ProjectDueDates>().Service<RecentAnswers>()
        .Service<JoinRequests>().Exported<JoinRequestsFile>()
        .DeletedWithAccount((db, user) => db.Set<JoinRow>().Where(row => row.UserId == user))
        .DeletedAfter(JoinRow.Kept, (db, before) => db.Set<JoinRow>().Where(row => row.AskedAt <= before))
        .OnNewOrganizationKey(async (db, keys, tenant) =>
        {
            foreach (var row in await db.Set<JoinRow>()
                .Where(row => row.TenantId == tenant.Value && row.Person != null).ToListAsync())
                row.Seal(keys, row.Open(keys));
        })
        .Carried(JoinRequests.Rehash)
        .Forgets<ProjectDueDates>((dates, tenant) => dates.Forget(tenant))
        .Service<LenderPictures>()
        .Travels(Fate.GoesBack, "join_requests").Travels(Fate.Stays, LenderPictureRow.Table)
        .Table<LenderPictureRow>(LenderPictureRow.Table, TableOwner.Organization,
            table => table.HasKey(row => new { row.TenantId, row.Kind }))
        .Table<JoinRow>("join_requests", TableOwner.Organization, table =>
        {
            table.HasIndex(row => new { row.TenantId, row.ContactHash }).IsUnique();
            table.Property(row => row.DecidedBy).IsConcurrencyToken();
        });
}
