using Growr.Features.Accounts;
using Growr.Features.Backups.Archives;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Backups;

/// <summary>The node makes, encrypts, sends and thins out its own backups, and its organizations' copies.</summary>
internal sealed class BackupsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<BackupStore>().Service<IWorkGuard, RecoveryKeyGuard>()
        .Job<BackupJob>().Job<IncomingJob>()
        .BeforeServing(on => on.Get<BackupJob>().CompareAtStartAsync())
        .Service<CopyStore>().Job<OrganizationCopies>().Add(CopyProposal.Kind).Add(MoveProposal.Kind)
        .Add(CopyStopProposal.Kind)
        .Service<StoppedOrganizations>().Job<GoingBackJob>().Add(GoingBackProposal.Kind)
        .BeforeServing(on => on.Get<OrganizationCopies>().DropDraftsAsync())
        .Table<CopyRow>(CopyRow.Table, TableOwner.Organization, table =>
        {
            table.HasKey(row => row.TenantId);
            // Entity Framework first takes Id for the key, and makes it optional when the key is replaced.
            table.Property(row => row.Id).IsRequired();
            table.Property(row => row.State).IsConcurrencyToken();
            table.Property(row => row.Requests).IsConcurrencyToken();
        })
        .StaysBehind(Fate.Stays, CopyRow.Table).OnNewOrganizationKey(CopyStore.EncryptAgainAsync)
        .Table<BackupRow>(BackupRow.Table, TableOwner.Nobody, table =>
        {
            table.HasKey(row => row.Id);
            table.Property(row => row.State).IsConcurrencyToken();
        });
}
