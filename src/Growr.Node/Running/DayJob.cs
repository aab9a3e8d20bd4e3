using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Node.Jobs;
using Microsoft.Extensions.Logging;

namespace Growr.Node.Running;

/// <summary>A job that moves business dates on. The operator's page shows why its last run has failed.</summary>
internal abstract class DayJob(GrowrNode node, string name) : Job<TenantId>(name)
{
    public override TimeSpan AfterFault => FindEvery;

    protected override TimeSpan EndWithin => Timeout.InfiniteTimeSpan;

    protected GrowrNode Node => node;

    protected ILogger Log => node.Settings.Log;

    /// <summary>
    /// Closes the days that passed while the node was stopped, and then each day when it is over. Meanwhile only
    /// requests that need a date wait.
    /// </summary>
    public static IAsyncDisposable StartAll(GrowrNode node)
    {
        foreach (var organization in node.OrganizationsHere)
            node.Dates.FallBehind(organization.Id);
        DayJob closing = node.Dates.Closing = new EndOfDayJob(node);
        var moving = new SandboxMoveJob(node);
        node.Dates.Hurry = tenant =>
        {
            closing.Prioritize(tenant);
            // The search that would find it waits until all organizations are open.
            if (node.Opening.IsUnderWay) (node.IsSandbox(tenant) ? moving : closing).Wake(tenant);
        };
        return node.Get<Scheduler>().Start(closing, moving);
    }

    public sealed override async Task<Next> RunAsync(TenantId key, CancellationToken stop)
    {
        if (node.Homes?.IsHome(key) == false || node.Guard.HasStopped(key)
            || node.FindOrganization(key) is not { Move: null } organization)
        {
            node.Dates.CaughtUp(key);
            return Next.Done;
        }
        try
        {
            var next = await MoveOnAsync(organization, stop);
            node.Dates.Faults.TryRemove(key, out _);
            return next;
        }
        catch (Exception fault) when (!stop.IsCancellationRequested)
        {
            node.Dates.Faults[key] = fault.Message;
            throw;
        }
    }

    protected abstract Task<Next> MoveOnAsync(Organization organization, CancellationToken stop);

    // Requests wait for the date from the moment an organization arrives, which is before it is served.
    protected override TenantId? OwnerOf(TenantId key) => null;

    protected Task OpenAsync(Organization organization) =>
        node.Dates.OpenAsync(organization, new CommandId("first-day"), ActorId.System);

    protected void LogLate(Organization organization, IReadOnlyList<KeyValuePair<EntityId, Refusal>> late)
    {
        foreach (var (id, refusal) in late.Take(NamedMax))
            Log.LogError("{Organization}: {Entity} could not close its day, and is tried again every minute: {Reason}",
                organization.Label, id, refusal.Message);
        if (late.Count > NamedMax)
            Log.LogError("{Organization}: {Count} others could not close their day either.",
                organization.Label, late.Count - NamedMax);
    }

    private const int NamedMax = 20;
}
