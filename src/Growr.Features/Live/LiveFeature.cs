using Growr.Node.Hosting;

namespace Growr.Features.Live;

/// <summary>Tells those who listen what has changed.</summary>
internal sealed class LiveFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Service<LiveSessions>().Service<LiveNews>();
}
