using Growr.Features.Payments;
using Growr.Node.Hosting;

namespace Growr.Features.Operating;

/// <summary>What a node does when it learns that one of its organizations has gone on elsewhere.</summary>
internal sealed class LaterHostFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<LaterHosts>().Service<IEntryGuard, LaterHostGuard>().Add(StayProposal.Kind)
        .OnArrival(LaterHosts.ForgetOnArrival);
}
