using Growr.Actors.Tenancy;

namespace Growr.Features.Rails;

/// <summary>
/// Connected providers through which no money leaves, because the node was restored from a backup. `resumePayouts`
/// ends that.
/// </summary>
[Named("restoreHolds"), Needs(Act.MoveLoans)]
internal sealed record ListRestoreHolds : Query<IReadOnlyList<RestoreHold>>
{
    protected override async Task<IReadOnlyList<RestoreHold>> RunAsync(Call call)
    {
        var holds = new List<RestoreHold>();
        foreach (var rail in await call.RailsAsync())
            if (await RestoreHold.FindAsync(call, rail.Kind) is { } hold)
                holds.Add(hold);
        return holds;
    }
}
