using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Benchmarks.Workloads;

internal static class Nodes
{
    /// <summary>Starts a node with all features of the program.</summary>
    public static Task<GrowrNode> StartAsync(NodeSettings settings) =>
        GrowrNode.StartAsync(settings, Composition.Features);
}
