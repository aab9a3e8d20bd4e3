using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Gossip;
using Growr.Actors.Swarm;
using Growr.Features.Network;
using Growr.Features.Network.Gossip;
using Growr.Hypercore.Crypto;

namespace Growr.Host.Tests.Features.Network.Gossip;

/// <summary>Another node on a real connection, which lists and answers whatever a test wants.</summary>
internal sealed class PlayedNode(LonePeer peer, TimeProvider clock) : IPeerCalls, IAsyncDisposable
{
    private readonly Ed25519Signer _signer = NewSigner();
    private readonly ConcurrentDictionary<string, string> _texts = [];
    private readonly List<DirectoryEntry> _entries = [];
    private int _epoch;

    public string Did => _signer.Did();

    public DnsEndPoint Address => new("127.0.0.1", peer.Endpoint!.Port);

    public NodeManifest Manifest { get; private set; } = null!;

    public IReadOnlyList<string> Organizations { get; set; } = [];

    /// <summary>The calls that have arrived.</summary>
    public ConcurrentQueue<(string Method, JsonElement Request)> Calls { get; } = [];

    /// <summary>Answers in place of the usual ones, by method.</summary>
    public ConcurrentDictionary<string, Task<object>> Instead { get; } = [];

    public static async Task<PlayedNode> StartAsync(TimeProvider clock)
    {
        var peer = await LonePeer.StartAsync(new IPEndPoint(IPAddress.Loopback, 0));
        var node = new PlayedNode(peer, clock);
        node.Manifest = new() { Did = node.Did, Network = "test", Name = "Played" };
        node.Sign(usual => usual with { Peers = [new(peer.Peers.OwnKey, $"{peer.Endpoint}")] });
        peer.Peers.AnswerWith(node);
        return node;
    }

    public static Ed25519Signer NewSigner() => new(KeyPair.FromSeed(RandomNumberGenerator.GetBytes(32)));

    /// <summary>The genuine manifest of a node that does not exist.</summary>
    public static NodeManifest Invent(DateTimeOffset now, Func<NodeManifest, NodeManifest>? changed = null)
    {
        using var pair = KeyPair.FromSeed(RandomNumberGenerator.GetBytes(32));
        var signer = new Ed25519Signer(pair);
        var usual = new NodeManifest
        {
            Did = signer.Did(),
            Network = "test",
            Name = "Invented",
            Peers = [new(pair.PublicKey)],
        };
        return (changed?.Invoke(usual) ?? usual).Sign(signer, now);
    }

    public NodeManifest Sign(Func<NodeManifest, NodeManifest> changed) =>
        Manifest = changed(Manifest).Sign(_signer, clock.GetUtcNow(), Manifest.Seq);

    public void List(NodeManifest manifest, bool isTrusted = false, string? text = null)
    {
        _texts[manifest.Did] = text ?? manifest.Text;
        lock (_entries) _entries.Add(new(manifest.Did, manifest.Seq, isTrusted));
    }

    /// <summary>Begins an empty directory in a new epoch.</summary>
    public void Forget()
    {
        lock (_entries)
        {
            _entries.Clear();
            _epoch++;
        }
    }

    public Task<IPeerLine> DialAsync(IPEndPoint node) => peer.Peers.DialAsync(node, CancellationToken.None);

    public async Task<T> CallAsync<T>(IPEndPoint node, string method, object request) where T : class
    {
        using var line = await DialAsync(node);
        return await line.CallAsync<T>(method, request, metrics: null, CancellationToken.None);
    }

    public Task<Greeting> GreetAsync(IPEndPoint node, NodeManifest? manifest = null) =>
        CallAsync<Greeting>(node, "hello", new Hello((manifest ?? Manifest).Text));

    public async Task<CallAnswer> AnswerAsync(IPeerLine from, string method, ReadOnlyMemory<byte> json)
    {
        var request = JsonElement.Parse(json.Span);
        Calls.Enqueue((method, request));
        var answer = Instead.TryGetValue(method, out var other) ? await other : method switch
        {
            "hello" => new Greeting(Manifest.Text, Listed: true),
            "directory" => Page(request.Text("after"), (int)request.Whole("first")!),
            "manifests" => new ManifestTexts([.. request.GetProperty("ids").EnumerateArray()
                .Select(id => _texts.GetValueOrDefault(id.GetString()!)).OfType<string>()]),
            "organizations" => new OrganizationPage(Organizations),
            _ => (object?)null,
        };
        return answer is null
            ? new CallAnswer.Refused(new(Codes.NotFound, "There is none."))
            : new CallAnswer.Value(JsonSerializer.SerializeToUtf8Bytes(answer, PeerJson.Options));
    }

    public ValueTask DisposeAsync() => peer.DisposeAsync();

    private DirectoryPage Page(string? cursor, int first)
    {
        lock (_entries)
        {
            var start = (int)new DirectoryCursor($"{_epoch}", _entries.Count).Resume(cursor);
            var end = Math.Min(_entries.Count, start + first);
            return new(_entries[start..end], $"{_epoch}:{end}", end < _entries.Count);
        }
    }
}
