using System.Collections.Concurrent;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Node.Jobs;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Running;

/// <summary>Finishes the moves of sandboxes' dates that were cut short. Only their admins begin a move.</summary>
internal sealed class SandboxMoveJob(GrowrNode node) : DayJob(node, "sandbox-days")
{
    private readonly ConcurrentDictionary<EntityId, Refusal> _logged = [];

    public override Task<IEnumerable<TenantId>> FindAsync() =>
        Found(Node.OrganizationsHere.Where(one => one.IsSandbox).Select(one => one.Id));

    protected override async Task<Next> MoveOnAsync(Organization organization, CancellationToken stop)
    {
        if (await Node.Dates.FindAsync(organization.Id) is not { } day)
            await OpenAsync(organization);
        else if (day.MovesTo > day.On)
            Log.LogInformation(
                "{Organization}: its date goes on from {From:O} to {To:O}.", organization.Label, day.On, day.MovesTo);
        var late = await Node.Sandboxes.FinishAsync(organization.Id, stop);
        LogLate(organization, [.. late.Where(one => _logged.TryAdd(one.Key, one.Value))]);
        return Next.Done;
    }
}
