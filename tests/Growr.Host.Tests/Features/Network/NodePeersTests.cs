using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Swarm;
using Growr.Host.Tests.Node.Clustering;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network;

/// <summary>Visits and copies as a whole node has them.</summary>
[Slow]
public sealed class NodePeersTests(ToldFolder told)
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_stranger_who_names_our_own_books_gets_no_more_and_harms_nothing()
    {
        using var folder = told.Copy();
        await using (var node = await StartAsync(folder))
        {
            var (open, full) = (told.Key("loans", isPublic: true), told.Key("loans", isPublic: false));
            var books = node.Books.Values.Single().Handles;
            await using var stranger = await LonePeer.StartAsync(new IPEndPoint(IPAddress.Loopback, 0));
            stranger.Share(books.Single(book => book.Key == open).Core);
            stranger.Share(new MemoryCoreStorage().Open(full));
            using var ours = await node.Peers!.DialAsync(stranger.Endpoint!, Stop);
            using var theirs = await stranger.Peers.DialAsync(node.Endpoint, Stop);
            foreach (var key in new[] { open, full })
            {
                using var named = await ours.OpenAsync(key, Stop);
                await named!.CopyAllAsync(named.Core.Head.LengthBlocks, Stop);
                await node.Copies.ServeAsync(key);
                Assert.Null(await theirs.OpenAsync(full, Stop));
                await node.Copies.DeleteAsync(key);
            }
            using var served = await theirs.OpenAsync(open, Stop);
            Assert.NotEqual(0UL, served!.Core.Head.LengthBlocks);
            Assert.All(books, book => Assert.Null(CoreAudit.Run(book.Core).Fault));
        }
        Assert.Equal(0, (await InProcess.RunAsync("book", "audit", "--data", folder.Path)).ExitCode);
    }

    [Fact, Requires(Need.Build)]
    public async Task The_released_program_and_a_node_of_a_network_copy_each_others_books()
    {
        using TestFolder folder = told.Copy(), old = new();
        await using var node = await StartAsync(folder);
        var program = await ReleasedProgram.FindAsync();
        await using var reader = GrowrProcess.StartOf(
            program, "book", "verify", told.Key("loans", isPublic: true).ToId(), "--peer", $"{node.Endpoint}");
        Assert.Equal(0, (await reader.EndAsync()).ExitCode);

        await using var demo = GrowrProcess.StartOf(program, "demo", "--json", "--serve", "--data", old.Path);
        var report = await demo.JsonAsync();
        var first = report.GetProperty("books").EnumerateArray().First(one => one.GetProperty("public").GetBoolean());
        Assert.True(Hypercore.Crypto.CoreKey.TryParse(first.GetProperty("key").GetString(), out var key));
        using var line = await node.Peers!.DialAsync(IPEndPoint.Parse(report.GetProperty("tcp").GetString()!), Stop);
        await Assert.ThrowsAsync<PeerLostException>(() => line.CallAsync("hello", "{}"u8.ToArray(), Stop));
        using var book = await line.OpenAsync(key, Stop);
        await book!.CopyAllAsync(book.Core.Head.LengthBlocks, Stop);
        Assert.Equal((true, null), (book.Core.HasBlock(1), CoreAudit.Run(book.Core).Fault));
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task A_member_without_the_role_swarm_dials_and_has_no_address()
    {
        var server = (await TestContext.Current.GetFixture<PostgresServer>())!;
        await using var cluster = new MemberGroup(await server.NewDatabaseAsync());
        await using var other = await LonePeer.StartAsync(new IPEndPoint(IPAddress.Loopback, 0));
        var member = TestMember.Settings("busia");
        await using var node = await OwnNode.StartAsync(new NodeSettings
        {
            DataFolder = cluster.In("busia"),
            Database = cluster.Database,
            Member = member with { KeyFile = cluster.KeyFile, Roles = [.. member.Roles.Except([MemberRoles.Swarm])] },
        }.In(TestNetwork.Usual));

        using var line = await node.Peers!.DialAsync(other.Endpoint!, Stop);
        Assert.Equal((other.Peers.OwnKey, null), (line.PeerKey, node.PeerAddress));
    }

    private static Task<GrowrNode> StartAsync(TestFolder folder) =>
        OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path }.In(TestNetwork.Usual));
}
