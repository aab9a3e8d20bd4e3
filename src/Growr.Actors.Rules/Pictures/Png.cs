using System.Buffers;
using System.Buffers.Binary;
using System.Text;

namespace Growr.Actors.Pictures;

/// <summary>Copies the chunks of a PNG that a decoder needs. Source: PNG, third edition, sections 5 and 11.</summary>
internal sealed class Png
{
    private readonly ArrayBufferWriter<byte> _kept = new();
    private int _width;
    private int _height;
    private bool _hasData;

    public static ReadOnlySpan<byte> Start => [0x89, 0x50, 0x4E, 0x47, 0x0D, 0x0A, 0x1A, 0x0A];

    public static Picture? Clean(ReadOnlySpan<byte> file) => new Png().Read(file[Start.Length..]);

    private Picture? Read(ReadOnlySpan<byte> rest)
    {
        while (rest.Length >= FrameBytes && BinaryPrimitives.ReadUInt32BigEndian(rest) <= rest.Length - FrameBytes)
        {
            var chunk = rest.Slice(4, 4 + BinaryPrimitives.ReadInt32BigEndian(rest));
            var isIntact = Crc(chunk) == BinaryPrimitives.ReadUInt32BigEndian(rest[(4 + chunk.Length)..]);
            // Some editors write over a longer file, and leave the part that was cropped behind the new end.
            if (chunk.SequenceEqual("IEND"u8))
                return _hasData && Keep(chunk)
                    ? new(PictureFormat.Png, _width, _height, [.. Start, .. _kept.WrittenSpan])
                    : null;
            if (isIntact ? !Take(chunk) : IsCritical(chunk))
                return null;
            rest = rest[(chunk.Length + 8)..];
        }
        return null;
    }

    /// <param name="chunk">Its type and its body.</param>
    /// <returns>False if the picture cannot be shown.</returns>
    private bool Take(ReadOnlySpan<byte> chunk)
    {
        var body = chunk[4..];
        switch (Encoding.Latin1.GetString(chunk[..4]), body.Length)
        {
            case ("IHDR", 13) when _width == 0:
                _width = BinaryPrimitives.ReadInt32BigEndian(body);
                _height = BinaryPrimitives.ReadInt32BigEndian(body[4..]);
                return _width > 0 && _height > 0 && Keep(chunk);
            case var _ when _width == 0:
                return false;
            case ("IDAT", _):
                _hasData = true;
                return Keep(chunk);
            case var _ when _hasData:
                return !IsCritical(chunk);
            case ("PLTE", <= 768) or ("tRNS", <= 256) or ("gAMA" or "cICP", 4) or ("cHRM", 32) or ("sRGB", 1):
                return Keep(chunk);
            // The name of a profile is free text.
            case ("iCCP", _) when body.IndexOf((byte)0) is > 0 and var name:
                return Keep([.. "iCCPICC"u8, .. body[name..]]);
            case ("eXIf", _) when Exif.OrientationOnly(body) is { } orientation:
                return Keep([.. "eXIf"u8, .. orientation]);
            default:
                return !IsCritical(chunk);
        }
    }

    private bool Keep(ReadOnlySpan<byte> chunk)
    {
        Span<byte> number = stackalloc byte[4];
        BinaryPrimitives.WriteInt32BigEndian(number, chunk.Length - 4);
        _kept.Write(number);
        _kept.Write(chunk);
        BinaryPrimitives.WriteUInt32BigEndian(number, Crc(chunk));
        _kept.Write(number);
        return true;
    }

    private static bool IsCritical(ReadOnlySpan<byte> chunk) => !char.IsAsciiLetterLower((char)chunk[0]);

    private static uint Crc(ReadOnlySpan<byte> bytes)
    {
        var crc = uint.MaxValue;
        foreach (var next in bytes)
            crc = CrcTable[(crc ^ next) & 0xFF] ^ (crc >> 8);
        return ~crc;
    }

    private static readonly uint[] CrcTable = [.. Enumerable.Range(0, 256).Select(value => Enumerable.Range(0, 8)
        .Aggregate((uint)value, (crc, _) => (crc & 1) == 0 ? crc >> 1 : 0xEDB88320 ^ (crc >> 1)))];

    // The length, the type and the checksum.
    private const int FrameBytes = 12;
}
