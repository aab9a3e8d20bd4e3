using System.Buffers;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Hypercore.Mux;
using Growr.Hypercore.Noise;
using Growr.Hypercore.Replication.Messages;

namespace Growr.Hypercore.Replication;

/// <summary>One core on one connection.</summary>
internal sealed class PeerCore(ICoreReader core, Replica? replica, ReplicationOptions options, PeerBudget budget)
{
    private ReplicationEvent.RemoteChanged? _remoteChange;

    internal ICoreReader Core { get; } = core;
    internal ReplicationOptions Options { get; } = options;
    internal DiscoveryKey DiscoveryKey { get; } = DiscoveryKey.Of(core.Key);
    internal ReplicationSession Replication { get; } =
        new(core, options, replica ?? (options.Download ? Replica.OfEverything(core) : null), budget);

    /// <summary>Our channel; null until the peer is known.</summary>
    internal MuxChannel? Channel { get; set; }

    /// <summary>Whether both sides have proven that they know the core key.</summary>
    internal bool IsOpen { get; set; }

    /// <summary>Whether the core waits for its turn to send, or has it. Belongs to <see cref="SpeakingTurns"/>.</summary>
    internal bool IsSpeaking { get; set; }

    /// <summary>Bytes the core may send before its turn ends; owed when negative. Belongs to <see cref="SpeakingTurns"/>.</summary>
    internal long CreditBytes { get; set; }

    /// <summary>Keeps the newest state of the peer's log for the owner; false when one waits for him already.</summary>
    internal bool ChangeRemote(ReplicationEvent.RemoteChanged change)
    {
        var isFirst = _remoteChange is null;
        _remoteChange = change;
        return isFirst;
    }

    /// <summary>The state that waits.</summary>
    internal PeerEvent.Replicated TakeRemoteChange()
    {
        var change = new PeerEvent.Replicated(Core, _remoteChange!);
        _remoteChange = null;
        return change;
    }

    /// <summary>What proves to the peer that we know the core's key.</summary>
    internal ReadOnlySpan<byte> Handshake(SecretStreamState.Open open, SecretStream stream)
    {
        var capability = Capability.Of(open.HandshakeHash.Span, Core.Key, stream.IsInitiator);
        var handshake = new ArrayBufferWriter<byte>();
        new HandshakeMessage(SupportsSeeks: true, capability).Encode(handshake);
        return handshake.WrittenSpan;
    }

    /// <summary>Begins to replicate, if the peer's handshake proves the same.</summary>
    internal bool TryOpen(ReadOnlySpan<byte> handshake, SecretStreamState.Open open, SecretStream stream, Instant now)
    {
        var expected = Capability.Of(open.HandshakeHash.Span, Core.Key, !stream.IsInitiator);
        if (!HandshakeMessage.TryDecode(handshake, out var message) || !Capability.Equal(message.Capability, expected))
            return false;
        IsOpen = true;
        Replication.Opened(message.SupportsSeeks, now);
        return true;
    }

    /// <summary>Whether an answer that was not stored cannot be due to chance.</summary>
    internal static bool IsCheating(Violation violation) => violation is Violation.ManifestMismatch
        or Violation.MalformedSignature or Violation.WrongSignature or Violation.MalformedProof or Violation.WrongHash
        or Violation.WrongPrologue;
}
