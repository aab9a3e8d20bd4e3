using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;
using Growr.Hypercore.Replication.Messages;
using static Growr.Actors.Tests.Feeds.Commits;

namespace Growr.Actors.Tests.Feeds;

/// <summary>Stored bytes that change under a running node take their core out of service, and nothing else.</summary>
public sealed class FeedDamageTests : FeedTestKit
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_damaged_block_met_by_a_reader_of_this_node_is_named_and_puts_its_core_in_quarantine(bool isReadable)
    {
        var (core, other) = (Book("book"), Book("other"));
        Storage.Blocks[(core.Key, 2)] = isReadable ? [1, 2, 3] : null;
        Assert.Equal("block 1", core.Block(1));
        var met = Assert.Throws<CorruptCoreException>(() => core.Block(2));
        Assert.Contains($"Core {core.Key}: block 2 ", met.Message, StringComparison.Ordinal);
        AssertOutOfService(core, "block 2");
        AssertInService(other);
    }

    [Theory, Slow]
    [InlineData(2UL)]
    [InlineData(1UL)]
    [InlineData(3UL)]
    [InlineData(9UL)]
    public void A_damaged_tree_node_is_met_when_a_block_is_proven_to_a_peer_who_gets_nothing_false(ulong index)
    {
        var (core, other) = (Book("book"), Book("other"));
        Assert.True(core.TryGetNode(index, out var node));
        Storage.Nodes[(core.Key, index)] = node with { Hash = Blake2b.Hash256([1]) };
        Assert.True(Shared.TryFind(DiscoveryKey.Of(core.Key), out var served));
        var reader = new MemoryCoreStorage().Open(core.Key);
        Take(served, reader, new RequestMessage { Id = 1, Upgrade = new UpgradeRequest(0, core.Head.LengthBlocks), WantsManifest = true });
        for (var i = 0UL; i < reader.Head.LengthBlocks; i++)
            Take(served, reader, new RequestMessage { Id = 2, Block = new NodeRequest(i, MerkleTree.MissingNodes(reader, reader.Head.LengthBlocks, i)) });
        AssertOutOfService(core, "tree");
        AssertInService(other);
        Assert.False(served.HasBlock(0));
        Assert.False(Prover.TryProve(served, new RequestMessage { Id = 3, Block = new NodeRequest(0, 0) }, out _, out _));
    }

    [Fact]
    public void A_damaged_block_is_not_served()
    {
        var core = Book("book");
        Storage.Blocks[(core.Key, 4)] = [7];
        Assert.True(Shared.TryFind(DiscoveryKey.Of(core.Key), out var served));
        Assert.False(Prover.TryProve(served, new RequestMessage { Id = 3, Block = new NodeRequest(4, 0) }, out _, out _));
        AssertOutOfService(core, "block 4 has other bytes");
    }

    [Fact]
    public void A_block_the_disk_cannot_give_back_does_not_end_the_connection_it_is_asked_on()
    {
        var core = Book("book");
        Storage.Blocks[(core.Key, 4)] = null;
        Assert.True(Shared.TryFind(DiscoveryKey.Of(core.Key), out var served));
        Assert.False(served.TryGetBlock(4, out _));
        AssertOutOfService(core, "block 4 cannot be read");
    }

    [Fact]
    public void A_root_that_changed_is_met_by_the_next_append_which_signs_nothing()
    {
        var core = Book("book");
        var head = core.Head;
        Assert.True(core.TryGetNode(3, out var root));
        Storage.Nodes[(core.Key, 3)] = root with { Hash = Blake2b.Hash256([1]) };
        Ask(AppendTo(core.Key, head, "more"));
        ExpectMsg<FeedReplies.InQuarantine>();
        Assert.Same(head, core.Head);
        AssertOutOfService(core, "root");
    }

    [Fact]
    public void A_suspicion_that_proves_wrong_changes_nothing()
    {
        var core = Book("book");
        for (var node = 0UL; node < 30; node++) Ask(new FeedCommands.Suspect(core.Key, node));
        AssertInService(core);
        Assert.False(Quarantine.Contains(core.Key));
    }

    [Fact]
    public void A_peer_whose_answer_contradicts_a_damaged_node_of_ours_is_not_the_one_to_blame()
    {
        using var theirs = new MemoryCoreStorage();
        var writer = Keys.Writer("elsewhere");
        var full = theirs.Open(writer.CoreKey);
        full.Commit(Feed.PlanAppend(full, writer.Manifest, writer.KeyPair, [.. Enumerable.Range(0, 6).Select(i => Bytes($"block {i}"))]));
        Ask(new FeedCommands.OpenReplica(full.Key, IsShared: false));
        var core = ExpectMsg<FeedReplies.Opened>().Core;
        Store(full, new RequestMessage { Id = 1, Upgrade = new UpgradeRequest(0, 6), WantsManifest = true });
        ExpectMsg<FeedReplies.Stored>();
        Store(full, new RequestMessage { Id = 2, Block = new NodeRequest(0, 2) });
        ExpectMsg<FeedReplies.Stored>();
        Assert.True(core.TryGetNode(2, out var node));
        Storage.Nodes[(core.Key, 2)] = node with { Hash = Blake2b.Hash256([1]) };
        Store(full, new RequestMessage { Id = 3, Block = new NodeRequest(1, 0) });
        Assert.Contains("tree node", ExpectMsg<FeedReplies.InQuarantine>().Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_note_that_cannot_be_written_leaves_the_core_in_quarantine_and_the_catalog_alive()
    {
        var (core, other) = (Book("book"), Book("other"));
        File.WriteAllText(Path.GetDirectoryName(Quarantine.MarkerOf(core.Key))!, "a file where the folder should be");
        Storage.Blocks[(core.Key, 0)] = [1];
        Assert.Throws<CorruptCoreException>(() => core.Block(0));
        AwaitAssert(() => Assert.Throws<CoreOutOfServiceException>(() => core.Block(1)));
        Ask(AppendTo(core.Key, core.Head, "more"));
        ExpectMsg<FeedReplies.InQuarantine>();
        AssertInService(other);
    }

    private ICoreReader Book(string name)
    {
        var core = OpenOwn(name, isShared: true);
        Append(core, "block 0", "block 1", "block 2", "block 3", "block 4", "block 5");
        return core;
    }

    private void Store(ICoreReader from, RequestMessage request)
    {
        Assert.True(Prover.TryProve(from, request, out var data, out _));
        Ask(new FeedCommands.StoreData(from.Key, [[data!]]));
    }

    private static void Take(ICoreReader from, ICoreStore reader, RequestMessage request)
    {
        if (!Prover.TryProve(from, request, out var data, out _)) return;
        var batch = new ReplicaBatch(reader);
        Assert.Null(batch.TryAdd(data!));
        reader.Commit(batch.ToCommit());
    }

    private void AssertInService(ICoreReader core)
    {
        Append(core, "one more");
        Assert.Equal("one more", core.Block(core.Head.LengthBlocks - 1));
        Assert.True(Shared.TryFind(DiscoveryKey.Of(core.Key), out _));
    }

    private void AssertOutOfService(ICoreReader core, string found)
    {
        AwaitAssert(() => Assert.False(Shared.TryFind(DiscoveryKey.Of(core.Key), out _)));
        Assert.Contains(found, Quarantine.Found(core.Key), StringComparison.Ordinal);
        Assert.Contains(core.Key.ToId(), Quarantine.Found(core.Key), StringComparison.Ordinal);
        Assert.Throws<CoreOutOfServiceException>(() => core.Block(0));
        Ask(AppendTo(core.Key, core.Head, "more"));
        Assert.Equal(Quarantine.Explain(core.Key), ExpectMsg<FeedReplies.InQuarantine>().Message);
        Ask(new FeedCommands.Subscribe(core.Key));
        Assert.Equal(Quarantine.Explain(core.Key), ExpectMsg<FeedEvents.FeedQuarantined>().Message);
        Ask(new FeedCommands.OpenReplica(core.Key, IsShared: true));
        Assert.True(ExpectMsg<FeedReplies.OpenRefused>().IsOutOfService);
    }
}
