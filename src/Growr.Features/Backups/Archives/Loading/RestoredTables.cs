using System.Data.Common;
using Growr.Node.Hosting;

namespace Growr.Features.Backups.Archives;

internal static class RestoredTables
{
    /// <summary>Lets each feature change its tables for a node that goes on from a backup.</summary>
    /// <remarks>The tables must have the form of this release.</remarks>
    public static void Prepare(NodeFeatures features, DbConnection tables, long events)
    {
        foreach (var step in features.All<RestoreStep>()) step.Prepare(tables, events);
    }
}
