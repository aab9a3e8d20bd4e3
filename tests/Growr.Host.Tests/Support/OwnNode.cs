using Growr.Host.Run;
using Growr.Node.Hosting;
using Growr.Node.Running;

namespace Growr.Host.Tests.Support;

/// <summary>Starts a node. That costs as much as ten tests on a shared one, so the run counts them.</summary>
internal static class OwnNode
{
    public static Task<GrowrNode> StartAsync(NodeSettings settings, NodeFeatures? features = null)
    {
        TestRun.CountNode();
        return GrowrNode.StartAsync(settings, features ?? Composition.Features);
    }
}
