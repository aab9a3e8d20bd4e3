using CsCheck;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;
using Growr.Hypercore.Replication.Messages;
using Growr.Hypercore.Tests.Log;

namespace Growr.Hypercore.Tests.Replication;

/// <summary>What damage does to a core that is served.</summary>
[Slow]
public sealed class ProofCheckTests : IDisposable
{
    private readonly KeyPair _writer = TestCores.VectorWriter();

    public void Dispose() => _writer.Dispose();

    [Fact]
    public void No_proof_with_a_damaged_block_or_node_leaves_and_the_damage_is_on_the_suspected_path() =>
        Gen.Select(Gen.Int[1, 70], Gen.Int[0, 70], Gen.Bool, Gen.Int[0, 1_000_000]).ForAll((length, start, isBlock, seed) =>
        {
            var random = new Random(seed);
            var whole = TestCores.Written(_writer, length);
            var core = new DamagedCore(whole);
            var nodes = TestCores.NodesOf(whole);
            var damaged = isBlock ? FlatTree.Leaf((ulong)random.Next(length)) : nodes[random.Next(nodes.Length)].Index;
            if (isBlock) core.Blocks[damaged / 2] = [1, 2, 3, 4, 5];
            else if (random.Next(2) == 0) core.Nodes[damaged] = nodes.First(node => node.Index == damaged) with { Hash = Blake2b.Hash256([9]) };
            else core.Nodes[damaged] = nodes.First(node => node.Index == damaged) with { SizeBytes = ulong.MaxValue - (ulong)random.Next(9) };

            var reader = TestCores.EmptyReplicaOf(whole);
            if (start > 0 && start < length) Take(TestCores.Written(_writer, start), reader, Upgrade(0, (ulong)start));
            var had = reader.Head.LengthBlocks;
            Take(core, reader, had < (ulong)length ? Upgrade(had, (ulong)length - had) : new RequestMessage());
            foreach (var index in Enumerable.Range(0, (int)reader.Head.LengthBlocks).OrderBy(_ => random.Next()))
            {
                var missing = MerkleTree.MissingNodes(reader, reader.Head.LengthBlocks, (ulong)index);
                Take(core, reader, new RequestMessage { Id = 2, Block = new NodeRequest((ulong)index, missing) });
            }
            if (core.Suspected.Count > 0)
                Assert.Contains(core.Suspected, suspected => BlockCheck.Path(core, suspected) is not null || !IsRootSound(core));
            if (isBlock && reader.Head.LengthBlocks > damaged / 2) Assert.NotEmpty(core.Suspected);
        }, count: 2000);

    private static bool IsRootSound(ICoreReader core) =>
        MerkleTree.TryReadRoots(core, core.Head.LengthBlocks, out var roots) && MerkleTree.TreeHash(roots) == core.Head.TreeHash;

    private static RequestMessage Upgrade(ulong start, ulong length) =>
        new() { Id = 1, Upgrade = new UpgradeRequest(start, length), WantsManifest = true };

    /// <summary>Whatever is answered holds.</summary>
    private static void Take(ICoreReader from, ICoreStore reader, RequestMessage request)
    {
        if (!Prover.TryProve(from, request, out var data, out _)) return;
        var batch = new ReplicaBatch(reader);
        Assert.Null(batch.TryAdd(data!));
        Assert.Equal(CommitOutcome.Committed, reader.Commit(batch.ToCommit()));
    }
}
