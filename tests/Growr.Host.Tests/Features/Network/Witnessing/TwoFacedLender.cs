using System.Net;
using System.Text.Json;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Actors.Swarm;
using Growr.Features.Network;
using Growr.Features.Network.Gossip;
using Growr.Features.Network.Witnessing;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Host.Tests.Features.Network.Witnessing;

/// <summary>
/// A lender's node with two addresses, at which it can show two books of loans. Its manifest names neither, so a node
/// sees the face that it has joined.
/// </summary>
internal sealed class TwoFacedLender : IAsyncDisposable
{
    private readonly Ed25519Signer _signer = new(ScriptedBook.NewKey());
    private readonly string _organization, _manifest;

    private TwoFacedLender(LonePeer[] peers, TimeProvider clock, string[] witnesses)
    {
        _organization = Lender.ManifestAt(NodeDid);
        _manifest = new NodeManifest
        {
            Did = NodeDid,
            Network = TestNetwork.Usual.Name,
            Peers = [.. peers.Select(peer => new NodePeer(peer.Peers.OwnKey))],
            Witnesses = witnesses,
            Organizations = OrganizationSet.Of([_organization]),
        }.Sign(_signer, clock.GetUtcNow()).Text;
        (Front, Back) = (new(this, peers[0], Lender.Loans), new(this, peers[1], new(Lender.Loans.Keys)));
    }

    public ScriptedLender Lender { get; } = new ScriptedLender("Hillside Credit").Offers("goats", "Dairy goats");
    public string Did => Lender.Did;
    public string NodeDid => _signer.Did();
    public Face Front { get; }
    public Face Back { get; }

    /// <summary>What it adds to its answers to <c>heads</c>.</summary>
    public IReadOnlyList<string> Cosignatures { get; set; } = [];

    public static async Task<TwoFacedLender> StartAsync(TimeProvider clock, params string[] witnesses)
    {
        var any = new IPEndPoint(IPAddress.Loopback, 0);
        return new([await LonePeer.StartAsync(any), await LonePeer.StartAsync(any)], clock, witnesses);
    }

    public async ValueTask DisposeAsync()
    {
        await Front.Peer.DisposeAsync();
        await Back.Peer.DisposeAsync();
    }

    internal sealed class Face : IPeerCalls
    {
        private readonly TwoFacedLender _node;

        public Face(TwoFacedLender node, LonePeer peer, ScriptedBook loans)
        {
            (_node, Peer, Loans) = (node, peer, loans);
            peer.Share(node.Lender.Projects.Core);
            peer.Share(loans.Core);
            peer.Peers.AnswerWith(this);
        }

        public LonePeer Peer { get; }
        public ScriptedBook Loans { get; }

        /// <summary>The settings of a node that sees this face.</summary>
        public NetworkSettings Seen =>
            TestNetwork.Usual with { Join = [new("127.0.0.1", Peer.Endpoint!.Port)], Trusted = [_node.NodeDid] };

        public void Lend(int loans, string note = "")
        {
            var first = (int)Loans.Core.Head.LengthBlocks;
            Loans.Put(Enumerable.Range(first, loans).Select(at => ($"l/goats/{at:D4}", $$"""{"note":"{{note}}"}""")));
            Peer.Share(Loans.Core);
        }

        /// <summary>Takes back all loans.</summary>
        public BookConflictException CutBack()
        {
            Loans.Core.Commit(Feed.PlanTruncate(Loans.Core, Manifest.ForWriter(Loans.Keys.PublicKey), Loans.Keys, 2));
            Peer.Share(Loans.Core);
            return new(Loans.Core.Key) { CutHead = Loans.Core.Head };
        }

        /// <summary>Dials a node and makes one call.</summary>
        public async Task<T> CallAsync<T>(TestNode at, string method, object request, bool greets = true)
            where T : class
        {
            var stop = TestContext.Current.CancellationToken;
            using var line = await Peer.Peers.DialAsync(at.Node.Endpoint, stop);
            if (greets) await line.CallAsync<Greeting>("hello", new Hello(_node._manifest), null, stop);
            return await line.CallAsync<T>(method, request, null, stop);
        }

        public async Task<Cosignature> KeepAsync(TestNode mirror, params CoreKey[] fullBooks) => Cosignature.ReadStored(
            (await CallAsync<Kept>(mirror, "keep", new Keep(_node.Did, fullBooks, [_node._organization])))
            .Cosignature!);

        public Task<CallAnswer> AnswerAsync(IPeerLine from, string method, ReadOnlyMemory<byte> json)
        {
            var lengths = new[] { _node.Lender.Projects.Core, Loans.Core }
                .ToDictionary(core => core.Key.ToId(), core => core.Head.LengthBlocks);
            object answer = method switch
            {
                "hello" => new Greeting(_node._manifest),
                "directory" => new DirectoryPage([], "0:0", More: false),
                "organizations" => new OrganizationPage([_node._organization]),
                "heads" => new HeadList([new(_node.Did, lengths) { Cosignatures = _node.Cosignatures }]),
                "manifests" => new ManifestTexts([]),
                _ => new { },
            };
            return Task.FromResult<CallAnswer>(
                new CallAnswer.Value(JsonSerializer.SerializeToUtf8Bytes(answer, PeerJson.Options)));
        }
    }
}
