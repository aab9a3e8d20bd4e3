using Growr.Node.Hosting;

namespace Growr.Features.Network;

/// <summary>
/// A part of each regular visit to a trusted or watched node or to a witness of ours. It runs after the node's
/// organizations were read. A step that fails does not keep the next from running.
/// </summary>
internal interface IVisitStep
{
    /// <returns>True if it has brought news, so that the node is visited again in the next round.</returns>
    Task<bool> VisitAsync(NodeVisit visit);

    /// <summary>Runs instead when the node was not reached.</summary>
    Task MissedAsync(KnownNode missed, CancellationToken stop) => Task.CompletedTask;
}

internal static class VisitSteps
{
    public static NodeBuilder VisitStep<T>(this NodeBuilder node) where T : class, IVisitStep =>
        node.Service<IVisitStep, T>();
}
