using Growr.Features.Network.Watching;
using Growr.Features.Network.Witnessing;
using Growr.Features.Operating;
using Growr.Node.Hosting;

namespace Growr.Features.Network;

/// <summary>Warns before the network's copies of a lender stop.</summary>
internal sealed class GaugesFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<ILimitGauge, OwnRowsGauge>().Service<ILimitGauge, CopiesGauge>()
        .Made<ILimitGauge>(running => running.Get<MirrorSpace>());
}
