using System.Net;
using System.Text;
using Growr.Actors.Swarm;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Tests.Swarm;

/// <summary>Peers on loopback and books in memory, for tests of visits.</summary>
public abstract class Visiting : IAsyncLifetime
{
    private readonly List<LonePeer> _peers = [];
    private readonly CancellationTokenSource _deadline = new();
    private readonly KeyPair _writer = KeyPair.FromSeed(new byte[KeyPair.SeedBytes]);

    protected LonePeer Host => _peers[0];

    protected LonePeer Guest => _peers[1];

    /// <summary>Ends a step that hangs. Each use restarts the timeout, so a test may have many steps.</summary>
    protected CancellationToken Stop
    {
        get
        {
            _deadline.CancelAfter(Wait.Patience);
            return _deadline.Token;
        }
    }

    protected Manifest Manifest => Manifest.ForWriter(_writer.PublicKey);

    protected CoreKey Key => Manifest.DeriveKey();

    public async ValueTask InitializeAsync()
    {
        await PeerAsync();
        await PeerAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_peers.Select(peer => peer.DisposeAsync().AsTask()));
        _deadline.Dispose();
        _writer.Dispose();
        GC.SuppressFinalize(this);
    }

    protected async Task<LonePeer> PeerAsync(DiscoverySettings? discovery = null)
    {
        _peers.Add(await LonePeer.StartAsync(new IPEndPoint(IPAddress.Loopback, 0), discovery: discovery));
        return _peers[^1];
    }

    protected Task<IPeerLine> DialAsync(LonePeer? from = null, LonePeer? to = null) =>
        (from ?? Guest).Peers.DialAsync((to ?? Host).Endpoint!, Stop);

    /// <summary>The host shows a book, and the guest opens it on a new connection.</summary>
    protected async Task<IVisitedBook> ShowAsync(ICoreReader book)
    {
        Host.Share(book);
        return (await (await DialAsync()).OpenAsync(Key, Stop))!;
    }

    /// <summary>Always the same key. Every tenth row is below p/, the others are around it.</summary>
    protected ICoreStore Book(int rows, string text = "a") => Grow(new MemoryCoreStorage().Open(Key), rows, text);

    protected ICoreStore Grow(ICoreStore book, int rows, string text = "a")
    {
        var bee = new BeeWriter(new CoreBeeBlocks(book));
        foreach (var row in Enumerable.Range(Math.Max(0, (int)book.Head.LengthBlocks - 1), rows))
        {
            var batch = bee.BeginBatch();
            batch.Put(Bytes($"{"plqlqlqlql"[row % 10]}/{row}"), Bytes($$"""{"text":"{{text}}"}"""));
            batch.Flush();
        }
        return Append(book, bee.PendingBlocks);
    }

    protected ICoreStore Append(ICoreStore book, IReadOnlyList<ReadOnlyMemory<byte>> blocks)
    {
        book.Commit(Feed.PlanAppend(book, Manifest, _writer, blocks));
        return book;
    }

    protected ICoreStore Cut(ICoreStore book, ulong lengthBlocks)
    {
        book.Commit(Feed.PlanTruncate(book, Manifest, _writer, lengthBlocks));
        return book;
    }

    protected async Task EchoAsync(IPeerLine line, string text = "{}") => Assert.Equal(
        Bytes(text), Assert.IsType<CallAnswer.Value>(await line.CallAsync("echo", Bytes(text), Stop)).Json.ToArray());

    protected static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);

    /// <summary>Answers <c>echo</c> itself, and leaves other methods to a function.</summary>
    protected sealed class Methods(Func<IPeerLine, string, Task<CallAnswer>>? others = null) : IPeerCalls
    {
        private int _dropped;

        public int DroppedCount => Volatile.Read(ref _dropped);

        public IPeerLine? LastCaller { get; private set; }

        public async Task<CallAnswer> AnswerAsync(IPeerLine from, string method, ReadOnlyMemory<byte> json)
        {
            LastCaller = from;
            return method == "echo" || others is null ? new CallAnswer.Value(json) : await others(from, method);
        }

        public void Dropped(IPeerLine line) => Interlocked.Increment(ref _dropped);
    }
}
