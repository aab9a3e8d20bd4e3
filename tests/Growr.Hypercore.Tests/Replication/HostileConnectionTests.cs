using System.Buffers;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Encoding;
using Growr.Hypercore.Log;
using Growr.Hypercore.Replication;
using Growr.Hypercore.Replication.Messages;

namespace Growr.Hypercore.Tests.Replication;

/// <summary>What a peer can do to a connection, a server and a client that is no mistake.</summary>
public sealed class HostileConnectionTests : IDisposable
{
    private static readonly Instant Now = new(0);

    private readonly KeyPair _writer = TestCores.VectorWriter();

    public void Dispose() => _writer.Dispose();

    [Fact, Slow]
    public void A_million_channels_for_cores_that_are_not_here_are_turned_away_one_by_one()
    {
        using var server = new PeerNode(isInitiator: false);
        using var peer = new HandPeer(server);
        const int Frames = 200, Opens = 5000;
        for (var i = 0; i < Frames; i++)
        {
            server.Give(peer.Say(OpenFrame(i * Opens, Opens)));
            while (server.Take().Length > 0) { }
        }
        Assert.DoesNotContain(server.News, news => news.StartsWith("violated", StringComparison.Ordinal));
        Assert.Equal(ProtocolLimits.CoresAskedMax, server.News.Count(news => news.StartsWith("asked", StringComparison.Ordinal)));
    }

    [Fact, Slow]
    public void A_frame_full_of_tiny_messages_keeps_no_more_memory_busy_than_itself_and_loses_none()
    {
        using var server = new PeerNode(isInitiator: false, PeerNode.Serving with { Extensions = new HashSet<string> { "hyperbee" } });
        using var peer = new HandPeer(server);
        const int Messages = 1_000_000;
        var wire = Repeated(server, peer, [MessageType.Extension, .. Named("hyperbee")], [MessageType.Extension, 0], Messages);
        var before = GC.GetAllocatedBytesForCurrentThread();
        server.Session.Receive(wire, server.Now);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, wire.Length, 3 * wire.Length);
        var heard = 0;
        while (server.Session.TryPollEvent(out var @event)) if (@event is PeerEvent.Replicated { Event: ReplicationEvent.ExtensionReceived }) heard++;
        Assert.Equal(Messages + 1, heard);
    }

    [Fact]
    public void Of_a_frame_full_of_lengths_the_owner_hears_the_newest()
    {
        using var server = new PeerNode(isInitiator: false);
        using var peer = new HandPeer(server);
        var (sync, last) = (new ArrayBufferWriter<byte>(), new ArrayBufferWriter<byte>());
        new SyncMessage { LengthBlocks = 9, IsDownloading = true }.Encode(last);
        new SyncMessage { LengthBlocks = 3, IsDownloading = true }.Encode(sync);
        var wire = Repeated(server, peer, [MessageType.Sync, .. sync.WrittenSpan], [MessageType.Sync, .. sync.WrittenSpan], 100_000, [MessageType.Sync, .. last.WrittenSpan]);
        server.Session.Receive(wire, server.Now);
        var heard = new List<ReplicationEvent>();
        while (server.Session.TryPollEvent(out var @event)) if (@event is PeerEvent.Replicated replicated) heard.Add(replicated.Event);
        Assert.Equal(9UL, Assert.IsType<ReplicationEvent.RemoteChanged>(Assert.Single(heard)).LengthBlocks);
    }

    [Fact]
    public void A_core_that_is_asked_for_is_reported_once_and_reaches_the_peer_when_it_is_opened_later()
    {
        using PeerNode reader = new(isInitiator: true), server = new(isInitiator: false);
        var hidden = TestCores.Written(_writer, 5, server.Storage);
        var copy = reader.Follow(hidden.Key);
        PeerNode.Settle(reader, server);
        Assert.Equal(["connected", $"asked {DiscoveryKey.Of(hidden.Key)}"], server.News);
        server.Session.Open(hidden, PeerNode.Serving, server.Now);
        PeerNode.Settle(reader, server);
        Assert.Equal(5UL, copy.ContiguousLengthBlocks);
        Assert.Equal(1, server.News.Count(news => news.StartsWith("asked", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Frames_that_are_replayed_or_change_places_end_the_connection(bool isReplay)
    {
        using PeerNode reader = new(isInitiator: true), server = new(isInitiator: false);
        var written = server.Publish(_writer, 5);
        var copy = reader.Follow(written.Key);
        PeerNode.Settle(reader, server);
        server.Append(written, _writer, 1);
        var first = server.Take();
        server.Append(written, _writer, 1);
        var second = server.Take();
        reader.Give(isReplay ? first : second);
        reader.Give(first);
        Assert.Equal($"violated {Violation.WrongMac}", reader.News[^1]);
        Assert.Equal(5UL, copy.Head.LengthBlocks);
    }

    [Fact]
    public void Half_a_frame_for_ever_ends_the_connection_when_the_peer_was_silent_too_long()
    {
        using PeerNode reader = new(isInitiator: true), server = new(isInitiator: false);
        reader.Follow(server.Publish(_writer, 5).Key);
        PeerNode.Settle(reader, server);
        reader.Give([0xff, 0xff, 0x10, 1, 2, 3]);
        for (var i = 0; i < 100 && reader.Session.NextTimeout is { } due; i++)
        {
            reader.Now = due;
            reader.Session.HandleTimeout(due);
            while (reader.Take().Length > 0) { }
        }
        Assert.Equal($"violated {Violation.PeerSilent}", reader.News[^1]);
    }

    [Theory]
    [InlineData(4UL, 0UL)]
    [InlineData(1_000_000UL, 0UL)]
    [InlineData((1UL << 53) - 1, 0UL)]
    [InlineData((1UL << 53) - 1, (1UL << 53) - 1)]
    public void Blocks_that_are_not_held_are_declined(ulong index, ulong nodes)
    {
        var server = Server(TestCores.Sparse(TestCores.Written(_writer, 5), 5, i => i != 4));
        Send(server, MessageType.Request, new RequestMessage { Id = 7, Block = new NodeRequest(index, nodes) }.Encode);
        Assert.True(server.TryPoll(out var type, out var body));
        Assert.True(type == MessageType.NoData && NoDataMessage.TryDecode(body, out var answer) &&
            answer is { RequestId: 7, Reason: NoDataReason.NotAvailable });
        Assert.Null(server.Violated);
    }

    [Fact]
    public void A_proof_of_another_core_is_refused()
    {
        using var stranger = TestCores.Writer("stranger");
        var other = TestCores.Written(stranger, 5);
        var (client, request) = Asking(length: 5);
        Assert.True(Prover.TryProve(other, request, out var data, out _));
        Send(client, MessageType.Data, data!.Encode);
        Assert.Equal([Violation.ManifestMismatch], client.Rejected);
        Assert.Equal(0UL, client.Core.Head.LengthBlocks);
    }

    [Fact]
    public void An_upgrade_signed_for_another_fork_is_refused()
    {
        var (client, request) = Asking(length: 5);
        var source = TestCores.Written(_writer, 5);
        var head = source.Head with { Fork = 1 };
        var forked = TestCores.EmptyReplicaOf(source);
        forked.Commit(new CoreCommit
        {
            Expected = forked.Head,
            AncestorBlocks = 0,
            Head = head with { Signature = TreeSignature.Sign(_writer, source.Key, head.TreeHash, head.LengthBlocks, head.Fork) },
            Manifest = source.Manifest,
            Nodes = TestCores.NodesOf(source),
        });
        Assert.True(Prover.TryProve(forked, request with { Fork = 1 }, out var data, out _));
        Send(client, MessageType.Data, (data! with { Fork = 0 }).Encode);
        Assert.Equal([Violation.WrongSignature], client.Rejected);
        Assert.Equal(0UL, client.Core.Head.LengthBlocks);
    }

    [Fact]
    public void A_length_that_runs_backwards_takes_nothing_away()
    {
        var server = new SessionPeer(TestCores.Written(_writer, 10), new ReplicationOptions { Download = false });
        var client = new SessionPeer(TestCores.EmptyReplicaOf(server.Core), new ReplicationOptions());
        var network = new SessionNetwork(server, client).Open();
        foreach (var length in new ulong[] { 9, 3, 0, 10, 1 })
        {
            Send(client, MessageType.Sync, new SyncMessage { LengthBlocks = length, RemoteLengthBlocks = 10, CanUpgrade = true, IsUploading = true }.Encode);
            network.Run();
        }
        Assert.Equal((10UL, 10UL), (client.Core.Head.LengthBlocks, client.Core.ContiguousLengthBlocks));
        Assert.Null(client.Violated);
        network.Append(server, _writer, 2);
        network.Run();
        Assert.Equal(12UL, client.Core.ContiguousLengthBlocks);
    }

    [Theory]
    [InlineData(5UL, 5UL)]
    [InlineData(1UL << 51, 1UL << 51)]
    public void A_peer_that_acknowledges_what_it_never_got_costs_nothing_and_gets_what_it_asks(ulong length, ulong remoteLength)
    {
        var server = Server(TestCores.Written(_writer, 5));
        var claim = new SyncMessage { LengthBlocks = length, RemoteLengthBlocks = remoteLength, IsUploading = true, IsDownloading = true };
        for (var i = 0; i < 100; i++) Send(server, MessageType.Sync, claim.Encode);
        Assert.False(server.TryPoll(out _, out _));
        TestCores.Append(server.Core, _writer, 1);
        server.Session.CoreChanged(Now);
        while (server.TryPoll(out _, out _)) { }
        Send(server, MessageType.Request, new RequestMessage { Id = 1, Upgrade = new UpgradeRequest(0, 6), WantsManifest = true }.Encode);
        Assert.True(server.TryPoll(out var type, out _) && type == MessageType.Data);
        Assert.Null(server.Violated);
    }

    /// <summary>A client that has just asked for its first upgrade.</summary>
    private (SessionPeer, RequestMessage) Asking(ulong length)
    {
        var client = new SessionPeer(TestCores.EmptyReplicaOf(TestCores.Written(_writer, 1)), new ReplicationOptions());
        client.Session.Opened(true, Now);
        Send(client, MessageType.Sync, new SyncMessage { LengthBlocks = length, CanUpgrade = true, IsUploading = true, HasManifest = true }.Encode);
        while (client.TryPoll(out _, out _)) { }
        return (client, client.Requests.Single());
    }

    private static SessionPeer Server(ICoreStore core)
    {
        var server = new SessionPeer(core, new ReplicationOptions { Download = false });
        server.Session.Opened(true, Now);
        while (server.TryPoll(out _, out _)) { }
        return server;
    }

    private static void Send(SessionPeer to, int type, Action<IBufferWriter<byte>> encode)
    {
        var output = new ArrayBufferWriter<byte>();
        encode(output);
        to.Receive(type, output.WrittenSpan.ToArray(), Now);
    }

    /// <summary>A frame on the wire: one message about a core that the server holds, another many times, and perhaps a last one.</summary>
    private byte[] Repeated(PeerNode server, HandPeer peer, byte[] first, byte[] item, int count, byte[]? last = null)
    {
        var channel = peer.Open(server.Publish(_writer, 5).Key, isCapable: true);
        peer.Exchange(server);
        var frame = new ArrayBufferWriter<byte>();
        frame.Write((ReadOnlySpan<byte>)[0, 0]);
        CompactUInt.Write(frame, channel.LocalId);
        CompactBuffer.Write(frame, first);
        for (var i = 0; i < count; i++) CompactBuffer.Write(frame, item);
        if (last is not null) CompactBuffer.Write(frame, last);
        return peer.Say(frame.WrittenSpan);
    }

    private static byte[] Named(string name)
    {
        var output = new ArrayBufferWriter<byte>();
        CompactBuffer.WriteString(output, name);
        return output.WrittenSpan.ToArray();
    }

    /// <summary>A batch that opens channel 1 again and again, each time for another core.</summary>
    private static byte[] OpenFrame(int first, int count)
    {
        var frame = new ArrayBufferWriter<byte>();
        frame.Write((ReadOnlySpan<byte>)[0, 0, 0]);
        var item = new ArrayBufferWriter<byte>();
        Span<byte> id = stackalloc byte[32];
        for (var i = first; i < first + count; i++)
        {
            System.Buffers.Binary.BinaryPrimitives.WriteInt32LittleEndian(id, i);
            item.ResetWrittenCount();
            CompactUInt.Write(item, 1);
            CompactUInt.Write(item, 1);
            CompactBuffer.WriteString(item, "hypercore/alpha");
            CompactBuffer.Write(item, id);
            CompactBuffer.Write(frame, item.WrittenSpan);
        }
        return frame.WrittenSpan.ToArray();
    }
}
