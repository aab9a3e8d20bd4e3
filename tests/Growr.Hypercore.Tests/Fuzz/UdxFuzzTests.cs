using Growr.Hypercore.Tests.Udx;

namespace Growr.Hypercore.Tests.Fuzz;

public sealed class UdxFuzzTests
{
    [Fact]
    public void Whatever_datagrams_come_streams_stay_within_their_memory_and_nothing_is_thrown()
    {
        byte[][] samples = [.. RecordedDatagram.ListOf(GoldenFile.Read("udx-loss.json", "hyperswarm")).Select(packet => packet.Bytes)];
        FuzzRun.Run("udx streams", FuzzRun.Count(1_000_000), (worker, isMutated) => new UdxWorker(samples, worker, isMutated));
    }
}
