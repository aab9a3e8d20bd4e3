using System.Buffers.Binary;

namespace Growr.Actors.Pictures;

/// <summary>The one tag of EXIF that is kept. Without it, most photos from phones lie on their side.</summary>
internal static class Exif
{
    /// <summary>New EXIF with only the orientation of the given one; null if that is upright or cannot be read.
    /// </summary>
    public static byte[]? OrientationOnly(ReadOnlySpan<byte> tiff)
    {
        var isBigEndian = tiff.StartsWith("MM\0*"u8);
        if (tiff.Length < 8 || !(isBigEndian || tiff.StartsWith("II*\0"u8)))
            return null;
        var directory = isBigEndian
            ? BinaryPrimitives.ReadUInt32BigEndian(tiff[4..])
            : BinaryPrimitives.ReadUInt32LittleEndian(tiff[4..]);
        if (directory > tiff.Length - 2)
            return null;
        var entries = tiff[((int)directory + 2)..];
        for (var left = Short(tiff[(int)directory..]); left > 0 && entries.Length >= EntryBytes; left--)
        {
            if (Short(entries) == OrientationTag && Short(entries[8..]) is >= 2 and <= 8 and var turn)
                return [.. "MM\0*"u8, 0, 0, 0, 8, 0, 1, 1, 0x12, 0, 3, 0, 0, 0, 1, 0, (byte)turn, 0, 0, 0, 0, 0, 0];
            entries = entries[EntryBytes..];
        }
        return null;

        int Short(ReadOnlySpan<byte> bytes) => isBigEndian ? bytes[0] << 8 | bytes[1] : bytes[1] << 8 | bytes[0];
    }

    private const int OrientationTag = 0x0112;
    private const int EntryBytes = 12;
}
