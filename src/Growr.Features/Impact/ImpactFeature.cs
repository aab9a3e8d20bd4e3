using Growr.Node.Hosting;

namespace Growr.Features.Impact;

/// <summary>What everybody may read of projects.</summary>
internal sealed class ImpactFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Service<PublishedProjects>();
}
