using Growr.Features.Rails.Watching;
using Growr.Node.Hosting;

namespace Growr.Features.Rails.Providers.Rootstock;

/// <summary>Payments on Rootstock, where the operator names a chain node.</summary>
internal sealed class RootstockFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Settings(RootstockSettings.Off).WatchedRail<RootstockRail>();
}
