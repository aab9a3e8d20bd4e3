using CsCheck;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Datagrams;
using Growr.Hypercore.DhtRpc;

namespace Growr.Hypercore.Tests.DhtRpc;

public sealed class RoutingTableTests
{
    /// <summary>Ids that often share many leading bits.</summary>
    private static readonly Gen<Bytes32> Ids = Gen.Select(Gen.Int[0, 40], Gen.Byte, Gen.ULong, (place, value, tail) =>
    {
        var bytes = new byte[Bytes32.Size];
        bytes[Math.Min(place, Bytes32.Size - 1)] = value;
        BitConverter.TryWriteBytes(bytes.AsSpan(24), tail >> (place % 60));
        return new Bytes32(bytes);
    });

    [Fact]
    public void The_nearest_nodes_are_those_with_the_smallest_xor_in_order() =>
        Gen.Select(Ids, Ids, Ids.Array[0, 120], Gen.Int[1, 20]).ForAll((own, target, ids, count) =>
        {
            var table = Filled(own, ids);
            var expected = table.Peers.OrderBy(peer => peer.Id, Comparer<Bytes32>.Create((one, other) => RpcNodeId.CompareDistance(target, one, other)))
                .Select(peer => peer.Id).Distinct().Take(count).ToArray();
            var found = new TablePeer?[count];
            var length = table.Closest(target, found);
            Assert.Equal(expected, found.Take(length).Select(peer => peer!.Id));
        }, count: 3000);

    [Fact]
    public void No_row_holds_more_than_twenty_and_none_holds_ourselves() =>
        Gen.Select(Ids, Ids, Ids.Array[0, 200]).ForAll((own, other, ids) =>
        {
            var table = Filled(own, ids);
            table.ChangeId(other);
            var peers = 0;
            for (var row = 0; row < 256; row++)
            {
                Assert.InRange(table.Row(row).Count, 0, RoutingTable.RowPeersMax);
                Assert.All(table.Row(row), peer => Assert.Equal(row, table.RowOf(peer.Id)));
                peers += table.Row(row).Count;
            }
            Assert.Equal(table.Count, peers);
            Assert.DoesNotContain(other, table.Peers.Select(peer => peer.Id));
        }, count: 500);

    [Fact]
    public void A_node_that_is_removed_is_gone_everywhere()
    {
        var table = Filled(default, [.. Enumerable.Range(1, 50).Select(i => RpcNodeId.Of(new UdpAddress(1, (ushort)i)))]);
        var peer = table.Peers.First();
        Assert.True(table.Remove(peer));
        Assert.False(table.Remove(peer));
        var found = new TablePeer?[20];
        table.Closest(peer.Id, found);
        Assert.DoesNotContain(peer, found);
        Assert.False(table.TryGet(peer.Address, out _));
    }

    private static RoutingTable Filled(Bytes32 own, Bytes32[] ids)
    {
        var table = new RoutingTable(own);
        ushort port = 0;
        foreach (var id in ids.Distinct()) table.TryAdd(new TablePeer(new UdpAddress(1, ++port), id));
        return table;
    }
}
