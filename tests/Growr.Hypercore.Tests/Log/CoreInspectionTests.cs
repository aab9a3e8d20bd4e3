using CsCheck;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Hypercore.Tests.Log;

/// <summary>Whatever single thing is damaged in a core, an inspection names that thing and nothing else.</summary>
public sealed class CoreInspectionTests : IDisposable
{
    private readonly KeyPair _writer = TestCores.VectorWriter();

    public void Dispose() => _writer.Dispose();

    [Fact]
    public void A_core_as_it_was_written_has_no_findings_whatever_its_length_and_its_gaps() =>
        Gen.Select(Gen.Int[0, 130], Gen.Int[0, 1000]).ForAll((length, seed) =>
        {
            var random = new Random(seed);
            var whole = TestCores.Written(_writer, length);
            var report = CoreInspection.Run(whole);
            Assert.Equal((0UL, (ulong)length, whole.Head.SizeBytes, true), (report.FindingsTotal, report.HeldBlocks, report.HeldBytes, report.IsSigned));
            var kept = Enumerable.Range(0, length).Where(_ => random.Next(3) == 0).ToHashSet();
            report = CoreInspection.Run(TestCores.Sparse(whole, length, kept.Contains));
            Assert.Equal((0UL, (ulong)kept.Count), (report.FindingsTotal, report.HeldBlocks));
            foreach (var i in Enumerable.Range(0, length)) Assert.Null(BlockCheck.WithNodes(whole, (ulong)i));
        }, count: 60);

    [Fact, Slow]
    public void A_single_damage_is_found_and_named() =>
        Gen.Select(Gen.Int[1, 130], Gen.Int[0, 6], Gen.Int[0, 1_000_000]).ForAll((length, kind, seed) =>
        {
            var random = new Random(seed);
            var core = new DamagedCore(TestCores.Written(_writer, length));
            var nodes = TestCores.NodesOf(core);
            var (block, node) = ((ulong)random.Next(length), nodes[random.Next(nodes.Length)]);
            var expected = Damage(core, kind, block, node);
            var report = CoreInspection.Run(core);
            Assert.Equal([expected], report.Findings);
            Assert.True(report.IsSigned);
            Assert.Contains(Enumerable.Range(0, length), i => BlockCheck.WithNodes(core, (ulong)i) is not null);
        }, count: 2000);

    [Fact]
    public void A_node_that_a_held_block_is_proven_with_may_not_be_missing_from_a_core_with_gaps()
    {
        var core = new DamagedCore(TestCores.Sparse(TestCores.Written(_writer, 16), 16, i => i == 5));
        core.Nodes[0] = core.Nodes[1] = core.Nodes[2] = null;           // below node 3, and that is enough for block 5
        Assert.Empty(CoreInspection.Run(core).Findings);
        core.Nodes[3] = null;
        Assert.Equal([new AuditFinding(AuditFault.NodeMissing, NodeIndex: 3)], CoreInspection.Run(core).Findings);
    }

    [Fact]
    public void A_head_that_lies_is_found_and_the_blocks_are_still_looked_at()
    {
        var whole = TestCores.Written(_writer, 9);
        var signature = whole.Head.Signature.ToArray();
        signature[20] ^= 1;
        var core = new DamagedCore(whole) { Head = whole.Head with { Signature = signature } };
        core.Blocks[4] = [1, 2, 3];
        var report = CoreInspection.Run(core);
        Assert.Equal([new AuditFinding(AuditFault.NotSigned), new AuditFinding(AuditFault.BlockChanged, 4)], report.Findings);
        Assert.False(report.IsSigned);
        core.Head = whole.Head with { TreeHash = Blake2b.Hash256([7]) };
        Assert.Equal([AuditFault.TreeDiffers, AuditFault.NotSigned, AuditFault.BlockChanged], CoreInspection.Run(core).Findings.Select(f => f.Fault));
        core.Head = whole.Head with { SizeBytes = 1 };
        Assert.Contains(AuditFault.TreeDiffers, CoreInspection.Run(core).Findings.Select(f => f.Fault));
        core.Head = whole.Head;
        core.Manifest = Manifest.ForWriter(new PublicKey(new byte[32])).Encode();
        Assert.Contains(AuditFault.ManifestOfAnotherCore, CoreInspection.Run(core).Findings.Select(f => f.Fault));
    }

    [Theory, Slow]
    [InlineData((1UL << 52) + 12345)]
    [InlineData((1UL << 21) - 1)]
    public void A_length_that_was_damaged_does_not_make_an_inspection_endless(ulong length)
    {
        var core = new DamagedCore(TestCores.Written(_writer, 40));
        (core.Head, core.ContiguousLengthBlocks) = (core.Head with { LengthBlocks = length }, length);
        var report = CoreInspection.Run(core);
        Assert.Contains(AuditFault.TreeDiffers, report.Findings.Select(f => f.Fault));
        Assert.True(report.Findings.Count <= CoreInspection.FindingsMax);
    }

    [Fact]
    public void Nothing_is_signed_or_stored_behind_a_root_that_changed()
    {
        var core = new DamagedCore(TestCores.Written(_writer, 6));
        core.Nodes[9] = new TreeNode(9, 1, Blake2b.Hash256([1]));
        var manifest = Manifest.ForWriter(_writer.PublicKey);
        Assert.Throws<InvalidDataException>(() => Feed.PlanAppend(core, manifest, _writer, [new byte[] { 1 }]));
        Assert.Throws<InvalidDataException>(() => new Growr.Hypercore.Replication.ReplicaBatch(core));
    }

    [Fact]
    public void Sizes_that_no_log_can_have_are_a_finding_not_an_overflow()
    {
        var core = new DamagedCore(TestCores.Written(_writer, 8));
        foreach (var node in TestCores.NodesOf(core)) core.Nodes[node.Index] = node with { SizeBytes = ulong.MaxValue - node.Index };
        Assert.NotEmpty(CoreInspection.Run(core).Findings);
        for (var i = 0UL; i < 8; i++) Assert.NotNull(BlockCheck.WithNodes(core, i));
    }

    private static AuditFinding Damage(DamagedCore core, int kind, ulong block, TreeNode node)
    {
        switch (kind)
        {
            case 0:
                Assert.True(core.TryGetBlock(block, out var bytes));
                var changed = bytes.ToArray();
                changed[^1] ^= 1;
                core.Blocks[block] = changed;
                return new AuditFinding(AuditFault.BlockChanged, block);
            case 1:
                core.Blocks[block] = null;
                return new AuditFinding(AuditFault.BlockMissing, block);
            case 2:
                core.UnreadableBlocks.Add(block);
                return new AuditFinding(AuditFault.BlockUnreadable, block);
            case 3:
                core.Nodes[node.Index] = null;
                return new AuditFinding(AuditFault.NodeMissing, NodeIndex: node.Index);
            case 4:
                core.UnreadableNodes.Add(node.Index);
                return new AuditFinding(AuditFault.NodeUnreadable, NodeIndex: node.Index);
            case 5:
                core.Nodes[node.Index] = node with { SizeBytes = node.SizeBytes + 1 };
                return new AuditFinding(AuditFault.NodeChanged, NodeIndex: node.Index);
            default:
                core.Nodes[node.Index] = node with { Hash = Blake2b.Hash256(node.Hash.Span) };
                return new AuditFinding(AuditFault.NodeChanged, NodeIndex: node.Index);
        }
    }
}
