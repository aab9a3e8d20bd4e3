using Growr.Actors.Funding;
using Growr.Node.Hosting;

namespace Growr.Features.Rails.Watching;

/// <summary>How features add a rail, or hear of what rails see. Each of these also adds its service.</summary>
internal static class WatchingParts
{
    public static NodeBuilder WatchedRail<T>(this NodeBuilder node) where T : class, IWatchedRail =>
        node.Service<IWatchedRail, T>();

    public static NodeBuilder SightingListener<T>(this NodeBuilder node) where T : class, ISightingListener =>
        node.Service<ISightingListener, T>();

    public static NodeBuilder CapitalListener<T>(this NodeBuilder node) where T : class, ICapitalListener =>
        node.Service<ICapitalListener, T>();
}

/// <summary>Hears each answer of a rail, also an empty one, before its cursor moves.</summary>
internal interface ISightingListener
{
    /// <summary>If it throws, the cursor stays, and admins see that the rail waits.</summary>
    /// <param name="wallet">Number 0 on a chain.</param>
    /// <param name="sighted">Money in and out.</param>
    /// <param name="stop">Ends the waiting.</param>
    Task HearAsync(Wallet wallet, Sighted sighted, CancellationToken stop);

    /// <summary>An entry with this reference, which no arrival had made, counts no longer. At least once.</summary>
    Task HearOfReversalAsync(TenantId tenant, string reference) => Task.CompletedTask;
}

/// <summary>Hears that watched money counts as capital: at least once, also across a crash.</summary>
internal interface ICapitalListener
{
    /// <summary>If it throws, it is told again. Other money waits meanwhile, so it must not use the network.</summary>
    Task HearAsync(BookedCapital capital, CancellationToken stop);
}

/// <summary>Capital that a rail has brought.</summary>
/// <param name="Tenant">Whose.</param>
/// <param name="ProjectKey">For which project.</param>
/// <param name="Place">The address, or the hash of the invoice.</param>
/// <param name="At">When it was paid.</param>
/// <param name="Entry">Confirmed, with its receipt. After a reorganization the same money has another key.</param>
internal sealed record BookedCapital(
    TenantId Tenant, ProjectKey ProjectKey, string Place, DateTimeOffset At, FundingRowView Entry);
