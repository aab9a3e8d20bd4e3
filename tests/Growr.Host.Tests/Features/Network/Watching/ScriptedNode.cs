using System.Net;
using System.Text.Json;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Features.Network;

namespace Growr.Host.Tests.Features.Network.Watching;

/// <summary>Another program's node with up to 100 lenders. It answers visits, and makes none.</summary>
internal sealed class ScriptedNode(LonePeer peer, TimeProvider clock) : IPeerCalls, IAsyncDisposable
{
    private readonly Ed25519Signer _signer = new(ScriptedBook.NewKey());
    private volatile Dictionary<string, object> _answers = [];
    private long _seq;

    public string Did => _signer.Did();

    public DnsEndPoint Address => new("127.0.0.1", peer.Endpoint!.Port);

    public IReadOnlyList<string> Witnesses { get; set; } = [];

    public IReadOnlyList<string> Cosignatures { get; set; } = [];

    /// <summary>The nodes that its directory marks as trusted.</summary>
    public IReadOnlyList<string> Introduced { get; set; } = [];

    public static async Task<ScriptedNode> StartAsync(TimeProvider clock) =>
        new(await LonePeer.StartAsync(new(IPAddress.Loopback, 0)), clock);

    /// <summary>Lists these lenders and no others, with their books as they are now.</summary>
    public void Show(params ScriptedLender[] lenders)
    {
        var texts = lenders.OrderBy(one => one.Did, StringComparer.Ordinal).Select(one => one.ManifestAt(Did)).ToList();
        var manifest = new NodeManifest
        {
            Did = Did,
            Network = "test",
            Peers = [new(peer.Peers.OwnKey, $"{peer.Endpoint}")],
            Witnesses = Witnesses,
            Organizations = OrganizationSet.Of(texts),
        }.Sign(_signer, clock.GetUtcNow(), _seq);
        _seq = manifest.Seq;
        foreach (var book in lenders.SelectMany(BooksOf)) peer.Share(book.Core);
        var entries = Introduced.Select(id => new { id, seq = 1, trusted = true }).ToList();
        _answers = new()
        {
            ["hello"] = new { manifest = manifest.Text },
            ["directory"] = new { entries, cursor = $"0:{Introduced.Count}", more = false },
            ["organizations"] = new { manifests = texts },
            ["heads"] = new { organizations = Array.ConvertAll(lenders, HeadsOf) },
        };
        peer.Peers.AnswerWith(this);
    }

    /// <summary>Dials a node and makes one call, without a greeting.</summary>
    public async Task<T> CallAsync<T>(DnsEndPoint at, string method, object request) where T : class
    {
        using var line = await peer.Peers.DialAsync(new IPEndPoint(IPAddress.Loopback, at.Port), default);
        return await line.CallAsync<T>(method, request, null, default);
    }

    /// <summary>Takes no calls until it shows something again.</summary>
    public void Vanish() => peer.Peers.AnswerWith(null);

    public Task<CallAnswer> AnswerAsync(IPeerLine from, string method, ReadOnlyMemory<byte> json) =>
        Task.FromResult<CallAnswer>(_answers.TryGetValue(method, out var answer)
            ? new CallAnswer.Value(JsonSerializer.SerializeToUtf8Bytes(answer))
            : new CallAnswer.UnknownMethod());

    public ValueTask DisposeAsync() => peer.DisposeAsync();

    private static ScriptedBook[] BooksOf(ScriptedLender lender) => [lender.Projects, lender.Loans];

    private object HeadsOf(ScriptedLender lender) => new
    {
        id = lender.Did,
        lengths = BooksOf(lender).ToDictionary(book => book.Core.Key.ToId(), book => book.Core.Head.LengthBlocks),
        manifest = lender.ManifestAt(Did),
        cosignatures = Cosignatures,
        conflicts = Array.Empty<string>(),
    };
}
