using System.Data.Common;

namespace Growr.Host.Backup;

internal static class RestoredTables
{
    /// <summary>Lets each feature change its tables for a node that goes on from a backup.</summary>
    public static void Prepare(DbConnection tables, long events)
    {
        foreach (var step in Composition.Features.All<RestoreStep>().Where(step => tables.Has(step.Table)))
            step.Prepare(tables, events);
    }
}
