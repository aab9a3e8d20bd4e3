using Growr.Features.Accounts;
using Growr.Features.Core.Metering;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Operating;

/// <summary>What each organization uses in a month, from which a host writes its bills.</summary>
internal sealed class UsageFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<UsageMeter>().Job<SizeJob>().Job<RequestCounter>().Hosted<RequestCounter>()
        .Table<UsageRow>(UsageRow.Table, TableOwner.Nobody, table =>
        {
            table.HasKey(row => new { row.Month, row.OrganizationId, row.Kind, row.Meter });
            table.Property(row => row.Kind).HasConversion<string>();
        })
        .Table<CountedMessageRow>("counted_messages", TableOwner.Nobody, table => table.HasKey(row => row.Id))
        .DeletedAfter(CountedMessageRow.Kept, (db, old) => db.Set<CountedMessageRow>().Where(row => row.At <= old));
}
