using System.Diagnostics;
using Growr.Actors.Marketplace;
using Growr.Features.Network;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Network.Gossip;
using Growr.Node.Running;

namespace Growr.Benchmarks.Workloads;

/// <summary>A new node joins one that lists 10,000 others: from its start until it has stored the last.</summary>
internal static class GossipWorkloads
{
    private const int Manifests = 10_000;

    public static IEnumerable<Measurement> Run() => JoinAsync().ToBlockingEnumerable();

    private static async IAsyncEnumerable<Measurement> JoinAsync()
    {
        await using var joined = await PlayedNode.StartAsync(TimeProvider.System);
        var now = TimeProvider.System.GetUtcNow();
        var all = Enumerable.Range(0, Manifests).Select(_ => PlayedNode.Invent(now)).ToList();
        all.ForEach(manifest => joined.List(manifest));
        var (folder, watch) = (Directory.CreateTempSubdirectory("growr-bench-"), Stopwatch.StartNew());
        try
        {
            var settings = new NodeSettings { DataFolder = folder.FullName, HasSessions = true }
                .With(new NetworkSettings("test") { Join = [joined.Address] });
            await using var node = await GrowrNode.StartAsync(settings, Composition.Features);
            await node.ServeAsync();
            using var late = new CancellationTokenSource(TimeSpan.FromMinutes(5));
            while (await node.Get<KnownNodes>().FindAsync(all[^1].Did) is null)
                await Task.Delay(50, late.Token);
            yield return new Measurement("network-manifests", watch.Elapsed.TotalSeconds, "s");
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
