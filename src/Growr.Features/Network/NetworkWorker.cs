using Growr.Features.Core.Work;

namespace Growr.Features.Network;

/// <summary>Work in the background that is not started on a node outside a network.</summary>
internal abstract class NetworkWorker(GrowrNode node, OwnNetwork network, string name) : Worker(node, name)
{
    protected GrowrNode Node { get; } = node;

    protected OwnNetwork Network => network;

    public override Task StartedAsync(CancellationToken cancellationToken) =>
        network.IsOn ? base.StartedAsync(cancellationToken) : Task.CompletedTask;
}
