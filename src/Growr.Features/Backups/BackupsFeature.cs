using System.Data.Common;
using System.Text.Json;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Backups;

/// <summary>The node makes, encrypts, sends and thins out its own backups.</summary>
internal sealed class BackupsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Job<BackupJob>()
        .Table<BackupRow>("backups", TableOwner.Nobody, table => table.HasKey(row => row.Id))
        .AfterRestore("backups", (tables, _) => AskForTry(tables));

    // The archive was written in the middle of a try, so its state is outdated. A new try lists the place again.
    private static void AskForTry(DbConnection tables)
    {
        if (tables.Scalar("""SELECT "State" FROM backups""") is not string stored) return;
        var state = JsonSerializer.Deserialize<BackupState>(stored)!;
        tables.Run("""UPDATE backups SET "Requests" = "Requests" + 1, "State" = @p1""",
            JsonSerializer.Serialize(state with { RestoredFrom = state.RestoredFrom ?? state.TriedAt }));
    }
}
