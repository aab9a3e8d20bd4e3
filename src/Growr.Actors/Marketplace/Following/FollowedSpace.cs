using Growr.Actors.Common;
using Growr.Hypercore.Log;

namespace Growr.Actors.Marketplace.Following;

/// <summary>How large the copy of one investors' book may become.</summary>
public sealed record FollowedSpace(long BytesMax = 512L << 20)
{
    public bool IsExceededBy(LogHead head) => ShareOf(head) > 1;

    public bool IsNearlyFilledBy(LogHead head) => ShareOf(head) >= Fullness.WarningPercent / 100.0;

    // Empty blocks take room, too.
    private double ShareOf(LogHead head) => Math.Max(head.SizeBytes, head.LengthBlocks * BlockBytesMin) / BytesMax;

    private const double BlockBytesMin = 256;
}
