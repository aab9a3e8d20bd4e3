using Growr.Node.Hosting;
using Growr.Web.Http;

namespace Growr.Web.Portals;

/// <summary>The pages.</summary>
internal sealed class PortalsFeature : IFeature
{
    public void AddTo(NodeBuilder node) =>
        node.Endpoint<PortalFront>().Endpoint<LenderPictureEndpoint>().Service<WorkCounts>();
}
