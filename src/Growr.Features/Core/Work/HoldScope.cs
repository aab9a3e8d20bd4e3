using System.Data.Common;
using Growr.Node.Hosting;

namespace Growr.Features.Core.Work;

/// <summary>
/// The organizations whose data may lack work that was done elsewhere: all after a restore, or one that is resumed
/// after its move.
/// </summary>
/// <param name="Rows">The SQL condition that selects their rows.</param>
/// <param name="MovedAt">Null after a restore.</param>
internal sealed record HoldScope(string Rows, DateTimeOffset? MovedAt)
{
    public static readonly HoldScope Restored = new("true", MovedAt: null);
}

internal static class HoldSteps
{
    /// <summary>A step of a restore that also runs for an organization that is resumed after its last copy.</summary>
    public static NodeBuilder HoldAfterRestore(
        this NodeBuilder node, string table, Action<DbConnection, HoldScope> hold) =>
        node.AfterRestore(table, (tables, _) => hold(tables, HoldScope.Restored)).Add(new HoldStep(hold));

    public static void HoldAsAfterRestore(this GrowrNode node, TenantId tenant, DateTimeOffset movedAt)
    {
        var id = tenant.Value.Replace("'", "''", StringComparison.Ordinal);
        var scope = new HoldScope($"\"TenantId\" = '{id}'", movedAt);
        node.Tenancy.Tables.Accounts.Change(Locks.Deletions, tables =>
        {
            foreach (var step in node.Features.All<HoldStep>())
                step.Hold(tables, scope);
        });
    }

    private sealed record HoldStep(Action<DbConnection, HoldScope> Hold);
}
