using System.Net;
using System.Text;
using System.Text.Json;
using CsCheck;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Network;
using Growr.Features.Network.Gossip;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Gossip;

/// <summary>What other nodes send wrongly.</summary>
[Slow]
public sealed class StrangerTests(GossipNode node) : IClassFixture<GossipNode>
{
    [Fact]
    public async Task Forged_expired_and_foreign_manifests_are_counted_and_hide_no_other()
    {
        await using var other = await node.PlayTrustedAsync();
        var (forged, good) = (PlayedNode.Invent(node.Now), PlayedNode.Invent(node.Now));
        var (swapped, unasked) = (PlayedNode.Invent(node.Now), PlayedNode.Invent(node.Now));
        var expired = PlayedNode.Invent(node.Now.AddDays(-31));
        var foreign = PlayedNode.Invent(node.Now, own => own with { Network = "other" });
        var before = node.Refusals("manifest");
        other.List(forged, text: forged.Text[..^86] + good.Text[^86..]);
        other.List(swapped, text: unasked.Text);
        foreach (var manifest in new[] { expired, foreign, good }) other.List(manifest);

        await node.LearnAsync(other, good.Did, NodeTrust.Unknown);

        foreach (var bad in new[] { forged, swapped, unasked, expired, foreign })
            Assert.Null(await node.FindAsync(bad.Did));
        Assert.InRange(node.Refusals("manifest") - before, 4, 8);
        var refused = await Assert.ThrowsAsync<RefusedError>(() => other.GreetAsync(node.At, foreign));
        Assert.Equal((Codes.Validation, "manifest"), (refused.Refusal.Code, refused.Refusal.Field));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_receipt_is_verified_for_a_peer(bool isGenuine)
    {
        await using var other = await node.PlayAsync();
        var signer = PlayedNode.NewSigner();
        var content = new { OriginatorDid = isGenuine ? signer.Did() : other.Did };

        var check = await other.CallAsync<ReceiptCheck>(
            node.At, "verifyReceipt", new { Receipt = SignedForm.Sign("growr-receipt+jwt", content, signer) });

        Assert.Equal((isGenuine, isGenuine), (check.IsValid, check.Content is not null));
    }

    [Fact]
    public async Task A_replayed_manifest_does_not_replace_a_newer_one()
    {
        await using var other = await node.PlayAsync();
        var old = other.Manifest;
        await other.GreetAsync(node.At, other.Sign(own => own with { Name = "New" }));

        await other.GreetAsync(node.At, old);

        Assert.Equal("New", (await node.FindAsync(other.Did))!.Manifest.Name);
    }

    [Fact]
    public async Task Whoever_answers_at_the_address_of_a_node_must_prove_its_key()
    {
        await using var impostor = await node.PlayAsync();
        var victim = PlayedNode.Invent(
            node.Now, own => own with { Peers = [own.Peers[0] with { Tcp = impostor.Manifest.Peers[0].Tcp }] });
        await impostor.GreetAsync(node.At, victim);
        Assert.Contains("not proven", await node.WhyNotVisitedAsync(victim.Did), StringComparison.Ordinal);

        impostor.Instead["hello"] = Task.FromResult<object>(new Greeting(victim.Text));
        Assert.Contains("not proven", await node.WhyNotVisitedAsync(victim.Did), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_greeting_says_who_calls_only_with_the_key_of_the_connection(bool hasKey)
    {
        var manifest = PlayedNode.Invent(node.Now);
        var peer = new CallingPeer(new UnconnectedLine(hasKey ? manifest.Peers[0].Key : default, node.At), null);

        await node.Own.Gate.AskAsync(Caller.Public with { Peer = peer }, new Hello(manifest.Text));

        Assert.Equal(hasKey ? manifest.Did : null, peer.Node);
    }

    [Fact]
    public async Task A_host_that_calls_too_often_is_told_to_wait_and_others_are_not()
    {
        var (calls, answers) = (node.Own.Gate.Get<PeerCalls>(), new List<CallAnswer>());
        foreach (var host in Enumerable.Repeat("203.0.113.7:1", 1_000).Append("203.0.113.8:1"))
            answers.Add(await calls.AnswerAsync(new UnconnectedLine(default, IPEndPoint.Parse(host)), "none", default));

        Assert.All([.. answers[..80], answers[^1]], answer => Assert.IsType<CallAnswer.UnknownMethod>(answer));
        Assert.Contains(answers, answer => answer is CallAnswer.Refused({ Code: Codes.RateLimited }));
    }

    [Fact]
    public async Task A_node_that_never_answers_delays_no_other()
    {
        await using var silent = await node.PlayTrustedAsync();
        await using var other = await node.PlayTrustedAsync();
        silent.Instead["hello"] = new TaskCompletionSource<object>().Task;
        var (waiting, news) = (node.VisitAsync(silent), PlayedNode.Invent(node.Now));
        other.List(news);

        await node.LearnAsync(other, news.Did, NodeTrust.Unknown);

        Assert.False(waiting.IsCompleted);
    }

    [Fact]
    public async Task Organizations_count_only_within_the_digest_and_a_bad_one_hides_no_other()
    {
        await using var other = await node.PlayTrustedAsync();
        var (good, stolen, extra) = (Organization(other.Did), Organization(node.Own.Did), Organization(other.Did));
        var known = node.Own.Gate.Get<KnownOrganizations>();
        other.Organizations = [good.Text, stolen.Text, extra.Text];
        other.Sign(own => own with { Organizations = OrganizationSet.Of([good.Text, stolen.Text, "junk"]) });
        await node.VisitAsync(other);
        Assert.Empty(await known.OfNodeAsync(other.Did));

        other.Organizations = ["junk", stolen.Text, good.Text];
        await node.VisitAsync(other);
        Assert.Equal([(good.Did, true)], (await known.OfNodeAsync(other.Did)).Select(one => (one.Did, one.IsListed)));

        other.Sign(own => own with { Organizations = OrganizationSet.Empty });
        await node.VisitAsync(other);
        Assert.False((await known.FindAsync(good.Did))!.IsListed);
    }

    [Fact]
    public async Task The_directory_is_read_in_pages_without_a_gap()
    {
        await using var other = await node.PlayAsync();
        var dids = new List<string> { node.Own.Did };
        foreach (var manifest in Enumerable.Range(0, 5).Select(_ => PlayedNode.Invent(node.Now)))
            if ((await other.GreetAsync(node.At, manifest)).Listed) dids.Add(manifest.Did);

        var pages = new List<DirectoryPage> { await node.DirectoryAsync(other, "unknown:3", first: 2) };
        while (pages[^1].More) pages.Add(await node.DirectoryAsync(other, pages[^1].Cursor, first: 2));

        var read = pages.SelectMany(page => page.Entries).Select(entry => entry.Id).Where(dids.Contains);
        Assert.Equal(6, dids.Count);
        Assert.Equal(dids.Order(), read.Order());
    }

    [Fact]
    public async Task A_node_that_meets_its_own_manifest_with_a_higher_number_signs_above_it()
    {
        await using var other = await node.PlayTrustedAsync();
        var own = node.Own.Gate.Get<OwnManifest>();
        var present = await own.CurrentAsync();
        other.List(present.Sign(node.Own.Gate.Get<OwnNetwork>().Signer, node.Now, present.Seq + 1_000));

        await Wait.UntilAsync(async () => (await own.CurrentAsync()).Seq == present.Seq + 1_002);
    }

    [Fact]
    public async Task Only_the_listed_methods_are_answered_and_no_request_makes_one_fail()
    {
        string[] methods =
        [
            "debts", "directory", "findPublic", "getRegister", "getStatusList", "heads", "hello", "invest", "keep",
            "manifests", "organizations", "present", "reportConflict", "verifyReceipt",
        ];
        var offered = node.Own.Node.Features.Types.Where(type => type.IsDefined(typeof(ForPeersAttribute), true))
            .Select(UseCaseInfo.Of).ToArray();
        await using var other = await node.PlayAsync();
        using var line = await other.DialAsync(node.At);
        var values = Gen.OneOf("null", "[]", "[null]", "{}", "[\"x\"]", "-1", "0", "1e400", "true", "\"\"",
            "\"a\\u0000\"", "\"a.b.c\"", $"\"{other.Did}\"", $"[\"{other.Did}\"]", "{\"book\":1}");

        await Gen.Select(Gen.OneOf(offered), values.Array[0, 4], Gen.Int[0, 9]).ForAllAsync(async drawn =>
        {
            var names = drawn.Item1.Arguments.Select(one => JsonNamingPolicy.CamelCase.ConvertName(one.Name)).ToList();
            var fields = names.Concat(names).Skip(drawn.Item3 % names.Count).Distinct()
                .Zip(drawn.Item2, (name, value) => $"\"{name}\":{value}");
            var json = $"{{{string.Join(',', fields)}}}";
            var answer = await line.CallAsync(drawn.Item1.Name, Encoding.UTF8.GetBytes(json), default);
            Assert.True(answer is CallAnswer.Value or CallAnswer.Refused({ Code: not Codes.Internal }), json);
        }, count: 2_000);

        Assert.IsType<CallAnswer.UnknownMethod>(await line.CallAsync("publicFigures", "{}"u8.ToArray(), default));
        Assert.IsType<CallAnswer.NotDecoded>(await line.CallAsync("hello", "{"u8.ToArray(), default));
        Assert.Equal(methods, offered.Select(method => method.Name).Order(StringComparer.Ordinal));
    }

    private static OrganizationManifest Organization(string nodeDid)
    {
        var signer = PlayedNode.NewSigner();
        return new OrganizationManifest
        { Did = signer.Did(), Node = nodeDid, Id = "one", Name = "Growers", Country = "KE", Books = [] }.Sign(signer);
    }

    /// <summary>Says who calls, without a socket.</summary>
    private sealed record UnconnectedLine(PublicKey PeerKey, IPEndPoint Endpoint) : IPeerLine
    {
        public CancellationToken Closed => default;

        public Task<CallAnswer> CallAsync(string method, ReadOnlyMemory<byte> json, CancellationToken stop) =>
            throw new NotSupportedException();

        public IDisposable Allow(ICoreReader core) => throw new NotSupportedException();

        public Task<IVisitedBook?> OpenAsync(CoreKey book, CancellationToken stop) => throw new NotSupportedException();

        public void Dispose() { }
    }
}
