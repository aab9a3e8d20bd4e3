namespace Growr.Hypercore.Tests.Fuzz;

[Collection(Alone.Name)]
public sealed class RpcNodeFuzzTests
{
    [Fact]
    public void Whatever_datagrams_say_a_node_of_the_hash_table_stands_and_stays_small() =>
        FuzzRun.Run("rpc node", FuzzRun.Count(1_000_000), (worker, isMutated) => new RpcNodeWorker(worker, isMutated));
}
