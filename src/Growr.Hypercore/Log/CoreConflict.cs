using System.Buffers;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Encoding;

namespace Growr.Hypercore.Log;

/// <summary>
/// Two logs of one core that its signers signed and that cannot both be true: on one fork they have other blocks below one
/// length. With the core's key and manifest anybody can check it. Nobody can say which of the two is right, so a core of which
/// this is known is not served, followed or written any more, for good.
/// </summary>
/// <remarks>Source: hypercore 11.35.5 lib/core.js, <c>checkConflict</c>; lib/replicator.js, <c>_onconflict</c>.</remarks>
public sealed class CoreConflict
{
    private const ulong FormatVersion = 1;

    private CoreConflict(ulong fork, ulong lengthBlocks, SignedLog held, SignedLog shown) =>
        (Fork, LengthBlocks, Held, Shown) = (fork, lengthBlocks, held, shown);

    /// <summary>Fork both are on.</summary>
    public ulong Fork { get; }

    /// <summary>Length at which they differ: more than 0, and not above the length of either.</summary>
    public ulong LengthBlocks { get; }

    /// <summary>What was held when the contradiction came.</summary>
    public SignedLog Held { get; }

    /// <summary>What somebody else showed.</summary>
    public SignedLog Shown { get; }

    /// <summary>Compares a log that somebody shows with the one a core holds.</summary>
    /// <param name="core">Read at one head.</param>
    /// <param name="fork">Fork of the log shown.</param>
    /// <param name="lengthBlocks">Length its roots are of.</param>
    /// <param name="shown">The log; anything may be in it.</param>
    /// <param name="conflict">The contradiction, if there is one.</param>
    /// <param name="end">The signed end of the log shown; the empty head when it is not a signed log.</param>
    /// <returns>
    /// Null when the log shown is signed, or when nothing can be said: the core is empty, on another fork, or holds too little of
    /// its own tree. Otherwise what is wrong with it.
    /// </returns>
    public static Violation? Compare(
        ICoreReader core, ulong fork, ulong lengthBlocks, SignedLog shown, out CoreConflict? conflict, out LogHead end)
    {
        (conflict, end) = (null, LogHead.Empty);
        var head = core.Head;
        if (head.Fork != fork || head.LengthBlocks == 0 || !Manifest.TryOf(core, out var manifest)) return null;
        if (shown.Verify(core.Key, manifest!, fork, lengthBlocks, out end, out var endRoots) is { } violation)
        {
            end = LogHead.Empty;
            return violation;
        }
        conflict = TryPair(core, head, lengthBlocks, shown);
        // A log that ends within ours says more at its end than where it was asked.
        if (conflict is null && end.LengthBlocks <= head.LengthBlocks && end.LengthBlocks != lengthBlocks)
            conflict = TryPair(core, head, end.LengthBlocks, new SignedLog(endRoots, [], shown.Signature));
        return null;
    }

    /// <summary>Checks both signatures and that the logs differ: what whoever is handed a conflict does before believing it.</summary>
    /// <returns>Null when it holds; else why not.</returns>
    public Violation? Verify(CoreKey core, Manifest manifest)
    {
        if (Held.Verify(core, manifest, Fork, LengthBlocks, out _) is { } held) return held;
        if (Shown.Verify(core, manifest, Fork, LengthBlocks, out _) is { } shown) return shown;
        return Agree(Held, Shown) ? Violation.MalformedProof : null;
    }

    /// <summary>The same two logs with rewritten signature containers, such as shorter ones; not verified.</summary>
    public CoreConflict WithSignatures(Func<ReadOnlyMemory<byte>, ReadOnlyMemory<byte>> rewrite) => new(
        Fork,
        LengthBlocks,
        Held with { Signature = rewrite(Held.Signature) },
        Shown with { Signature = rewrite(Shown.Signature) });

    /// <summary>The bytes it is kept and handed on as; manifest and key travel apart.</summary>
    public byte[] Encode()
    {
        var output = new ArrayBufferWriter<byte>();
        CompactUInt.Write(output, FormatVersion);
        CompactUInt.Write(output, Fork);
        CompactUInt.Write(output, LengthBlocks);
        Held.Encode(output);
        Shown.Encode(output);
        return output.WrittenSpan.ToArray();
    }

    /// <summary>Reads what <see cref="Encode"/> wrote; nothing of it is verified.</summary>
    /// <returns>False for malformed bytes, or lists above the limits of a proof.</returns>
    public static bool TryDecode(ReadOnlySpan<byte> input, out CoreConflict? conflict)
    {
        conflict = null;
        if (!CompactUInt.TryRead(ref input, out var version) || version != FormatVersion) return false;
        if (!CompactUInt.TryRead(ref input, out var fork) || !CompactUInt.TryRead(ref input, out var lengthBlocks)) return false;
        if (!SignedLog.TryDecode(ref input, out var held) || !SignedLog.TryDecode(ref input, out var shown)) return false;
        if (!input.IsEmpty) return false;
        conflict = new CoreConflict(fork, lengthBlocks, held!, shown!);
        return true;
    }

    /// <summary>For a log: which length and fork, never blocks.</summary>
    public override string ToString() => $"two signed logs differ at {LengthBlocks} blocks on fork {Fork}";

    private static CoreConflict? TryPair(ICoreReader core, LogHead head, ulong lengthBlocks, SignedLog shown)
    {
        if (!SignedLog.TryRead(core, head, lengthBlocks, out var held) || Agree(held!, shown)) return null;
        return new CoreConflict(head.Fork, lengthBlocks, held!, shown);
    }

    // A parent's hash binds only the sum of its children's sizes. So anybody can move bytes from a root to its sibling
    // in the growth, which changes the tree hash and keeps the signature valid. Only the hashes of roots are proof.
    private static bool Agree(SignedLog one, SignedLog other) =>
        one.Roots.Select(root => root.Hash).SequenceEqual(other.Roots.Select(root => root.Hash));
}
