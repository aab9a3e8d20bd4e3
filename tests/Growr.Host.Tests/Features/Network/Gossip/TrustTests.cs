using Growr.Actors.Marketplace;
using Growr.Features.Network.Gossip;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Network.Gossip;

[Slow]
public sealed class TrustTests(GossipNode node) : IClassFixture<GossipNode>
{
    [Fact]
    public async Task A_trusted_node_introduces_others_for_one_hop_and_as_long_as_it_is_trusted()
    {
        await using var friend = await node.PlayTrustedAsync();
        await using var second = await node.PlayAsync();
        var third = PlayedNode.Invent(node.Now);
        second.List(third, isTrusted: true);
        friend.List(second.Manifest, isTrusted: true);

        await node.LearnAsync(friend, second.Did, NodeTrust.Introduced);
        await Wait.UntilAsync(async () => (await node.FindAsync(second.Did))!.IsWatched);
        await Wait.UntilAsync(async () => await node.FindAsync(third.Did) is not null);
        Assert.Equal(NodeTrust.Unknown, (await node.FindAsync(third.Did))!.Trust);
        Assert.False((await node.DirectoryAsync(friend)).Entries.Single(entry => entry.Id == second.Did).Trusted);

        await node.TrustAsync(friend.Did, "UNKNOWN");
        Assert.True(await node.FindAsync(second.Did) is { Trust: NodeTrust.Unknown, IsWatched: false });
        await node.TrustAsync(friend.Did, "TRUSTED");
        await node.LearnAsync(friend, second.Did, NodeTrust.Introduced);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_introduction_ends_when_the_friend_takes_it_back_or_blocks_the_node(bool blocks)
    {
        await using var friend = await node.PlayTrustedAsync();
        var other = PlayedNode.Invent(node.Now);
        friend.List(other, isTrusted: true);
        await node.LearnAsync(friend, other.Did, NodeTrust.Introduced);

        if (blocks) friend.Forget();
        else friend.List(other, isTrusted: false);

        await node.LearnAsync(friend, other.Did, NodeTrust.Unknown);
    }

    [Fact]
    public async Task A_change_of_trust_lists_the_entry_again_and_nothing_of_a_blocked_node_is_passed_on()
    {
        await using var other = await node.PlayAsync();
        Assert.True((await other.GreetAsync(node.At)).Listed);
        var before = (await node.DirectoryAsync(other)).Cursor;

        await node.TrustAsync(other.Did, "TRUSTED");
        var trusted = await node.DirectoryAsync(other, before);
        Assert.Contains(new DirectoryEntry(other.Did, other.Manifest.Seq, Trusted: true), trusted.Entries);

        await node.TrustAsync(other.Did, "BLOCKED");
        var again = (await node.DirectoryAsync(other, trusted.Cursor)).Entries.Select(entry => entry.Id).ToList();
        Assert.Equal((true, false), (again.Contains(node.Own.Did), again.Contains(other.Did)));
        Assert.Empty(
            (await other.CallAsync<ManifestTexts>(node.At, "manifests", new GetManifests([other.Did]))).Manifests);
        Assert.False((await other.GreetAsync(node.At)).Listed);
    }

    [Fact]
    public async Task A_domain_counts_only_if_it_publishes_the_key_of_the_node()
    {
        var port = FreePort.Find();
        await using var named = new TestNode(node.Clock)
        {
            Changed = usual => usual with { Http = new(node.At.Address, port), PublicUrl = $"http://localhost:{port}" },
        };
        await named.StartAsync(TestNetwork.Usual with { Join = [node.Own.Address] });
        await using var copycat = await node.PlayTrustedAsync();
        await copycat.GreetAsync(node.At, copycat.Sign(own => own with { Web = $"did:web:localhost%3A{port}" }));

        await Wait.UntilAsync(async () => (await node.FindAsync(copycat.Did))!.Row.DomainCheckedAt is not null);
        Assert.Null((await node.FindAsync(copycat.Did))!.Domain);
        Assert.Null((await node.FindAsync(named.Did))?.Row.DomainCheckedAt);

        await node.TrustAsync(named.Did, "TRUSTED");
        await Wait.UntilAsync(async () => (await node.FindAsync(named.Did))?.Domain == $"localhost:{port}");
        Assert.Equal("pages.example/somebody", DomainChecks.DomainOf("did:web:pages.example:somebody"));
    }

    [Fact]
    public async Task Only_an_operator_sets_trust_and_a_typing_error_is_refused()
    {
        var (did, @operator) = (PlayedNode.Invent(node.Now).Did, await node.Own.OperatorAsync());

        Assert.Equal("UNAUTHENTICATED", await node.Own.Public.CodeAsync(node.Trusting(did, "TRUSTED")));
        foreach (var (whom, trust) in new[] { (did[..^1], "TRUSTED"), (node.Own.Did, "BLOCKED"), (did, "INTRODUCED") })
            Assert.Equal("VALIDATION", await @operator.CodeAsync(node.Trusting(whom, trust)));
    }

    [Fact]
    public async Task The_operator_trusts_and_blocks_on_the_page_where_a_name_is_only_text()
    {
        await using var other = await node.PlayAsync();
        await other.GreetAsync(node.At, other.Sign(own => own with { Name = "<script>Bank</script>" }));
        var pages = PageClient.Of(await node.Own.OperatorAsync());

        await pages.PostAsync("node/network", "trust", $"did= {other.Did} ");
        var shown = await pages.GetAsync("node/network?trust=Trusted");
        shown.Says("<script>Bank</script>");
        shown.Says("Identity unchecked");
        Assert.DoesNotContain("<script>Bank", shown.Html, StringComparison.Ordinal);

        await pages.PostAsync("node/network?trust=Trusted", $"block:{other.Did}");
        Assert.Equal(NodeTrust.Blocked, (await node.FindAsync(other.Did))!.Trust);
    }
}
