using Growr.Node.Hosting;

namespace Growr.Web.Portals;

/// <summary>The pages.</summary>
internal sealed class PortalsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Endpoint<PortalFront>();
}
