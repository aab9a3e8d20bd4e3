using Growr.Node.Hosting;

namespace Growr.Features.Network.Recovery;

/// <summary>What a node asks of its witnesses when it starts, and after it was restored from a backup.</summary>
internal sealed class RecoveryFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Job<RestoreCheck>().Job<ClosedBooks>().VisitStep<LaterListings>().OnArrival(ArrivingLender.Admit);
}
