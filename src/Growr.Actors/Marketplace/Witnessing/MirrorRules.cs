using Growr.Hypercore.Log;

namespace Growr.Actors.Marketplace.Witnessing;

/// <summary>What a mirror copies, and what it signs.</summary>
public static class MirrorRules
{
    /// <summary>Books are never removed, so an organization that keeps naming new ones is stopped.</summary>
    public const int OrganizationBooksMax = 2 * OrganizationManifest.BooksMax;

    /// <summary>The space of a whole book. Its tree counts too, or empty blocks would be free.</summary>
    public static long BytesOf(LogHead head) =>
        (long)UInt128.Min(head.SizeBytes + ((UInt128)head.LengthBlocks * TreeBytesPerBlock), 1UL << 60);

    public static bool HasRoom(long moreBytes, long organizationBytes, long allBytes, long allBytesMax) =>
        organizationBytes + moreBytes <= ShareOf(allBytesMax) && allBytes + moreBytes <= allBytesMax;

    /// <summary>The most that one organization gets. It grows with the mirror, because books only grow.</summary>
    public static long ShareOf(long allBytesMax) => Math.Max(1L << 30, allBytesMax / 10);

    /// <summary>The head that may be signed for a copy: the blocks that it holds without a gap.</summary>
    /// <returns>Null if these do not begin with the head that was signed last.</returns>
    public static CosignedHead? NextHead(ICoreReader copy, CosignedHead? last)
    {
        var length = copy.ContiguousLengthBlocks;
        return (last is null || (length >= last.LengthBlocks && last.Fits(copy) == true))
            && MerkleTree.TryReadRoots(copy, length, out var roots)
                ? new(copy.Key, length, MerkleTree.TreeHash(roots).ToHex())
                : null;
    }

    /// <summary>Unchanged books are signed again on each new day, which shows that they are still held.</summary>
    public static bool IsOfToday(Cosignature last, DateTimeOffset now) =>
        last.IssuedAt.UtcDateTime.Date >= now.UtcDateTime.Date;

    /// <summary>False for a book that begins with the plain header of a Hyperbee.</summary>
    public static bool IsEncrypted(ICoreReader copy) =>
        copy.TryGetBlock(0, out var header) && header.Span.IndexOf("hyperbee"u8) < 0;

    private const uint TreeBytesPerBlock = 100;
}
