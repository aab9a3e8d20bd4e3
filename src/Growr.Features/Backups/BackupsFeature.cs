using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Backups;

/// <summary>The node makes, encrypts, sends and thins out its own backups.</summary>
internal sealed class BackupsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Job<BackupJob>()
        .Table<BackupRow>("backups", TableOwner.Nobody, table => table.HasKey(row => row.Id))
        // The archive was written in the middle of a try, so its state is outdated. A new try lists the place again.
        .AfterRestore("backups", (tables, _) => tables.Run("""UPDATE backups SET "Requests" = "Requests" + 1"""));
}
