using Akka.Actor;
using Growr.Hypercore.Log;

namespace Growr.Actors.Feeds;

/// <summary>What a feed actor keeps while it sleeps or is restarted: who listens, and why it must not sign.</summary>
internal sealed class FeedContinuity
{
    public HashSet<IActorRef> Subscribers { get; } = [];

    /// <summary>The user data under which <see cref="AnotherHead"/> outlives the process.</summary>
    public const string AnotherHeadName = "growr/another-head";

    /// <summary>A head signed by our key that the storage does not hold.</summary>
    public LogHead? AnotherHead { get; set; }

    /// <summary>What is stored of a head that our key signed.</summary>
    public static Dictionary<string, ReadOnlyMemory<byte>> Evidence(LogHead signed) =>
        new() { [AnotherHeadName] = new CoreRecord(signed, default, 0).Encode() };

    /// <summary>What a core remembers of <see cref="AnotherHead"/>, unless it holds that by now.</summary>
    public static LogHead? Stored(ICoreReader core) =>
        core.TryGetUserData(AnotherHeadName, out var stored) && CoreRecord.TryDecode(stored.Span, out var record) && !IsPast(core, record.Head)
            ? record.Head
            : null;

    /// <summary>Whether a head is one that a core has gone through.</summary>
    public static bool IsPast(ICoreReader core, LogHead seen) => seen.Fork == core.Head.Fork
        && seen.LengthBlocks <= core.Head.LengthBlocks
        && MerkleTree.TryReadRoots(core, seen.LengthBlocks, out var roots)
        && MerkleTree.TreeHash(roots) == seen.TreeHash;
}
