using System.Buffers;
using System.Buffers.Binary;

namespace Growr.Actors.Pictures;

/// <summary>Copies the segments of a JPEG that a decoder needs. Source: ITU-T T.81, annex B.</summary>
internal sealed class Jpeg
{
    private readonly ArrayBufferWriter<byte> _kept = new();
    private byte[]? _jfif;
    private byte[]? _exif;
    private int _width;
    private int _height;
    private int _scans;

    public static ReadOnlySpan<byte> Start => [0xFF, 0xD8, 0xFF];

    public static Picture? Clean(ReadOnlySpan<byte> file) => new Jpeg().Read(file[2..]);

    private Picture? Read(ReadOnlySpan<byte> rest)
    {
        // Metadata can also lie between the scans of a progressive picture, so the walk goes on to the end marker.
        while (rest is [0xFF, ..] && rest.TrimStart((byte)0xFF) is [var marker, .. var after])
        {
            if (marker == End)
                return _scans == 0 ? null : Written();
            var length = after.Length < 2 ? 0 : BinaryPrimitives.ReadUInt16BigEndian(after);
            if (length < 2 || length > after.Length || !Take(marker, after[2..length]))
                return null;
            rest = after[length..];
            if (marker != Scan)
                continue;
            var coded = CodedLength(rest);
            _kept.Write(rest[..coded]);
            rest = rest[coded..];
        }
        return null;
    }

    /// <returns>False for a segment that is malformed, or of a coding that browsers do not show.</returns>
    private bool Take(byte marker, ReadOnlySpan<byte> body)
    {
        switch (marker)
        {
            case >= Baseline and <= Progressive when _width == 0 && body.Length > 6 && body.Length == 6 + 3 * body[5]:
                _height = BinaryPrimitives.ReadUInt16BigEndian(body[1..]);
                _width = BinaryPrimitives.ReadUInt16BigEndian(body[3..]);
                return _width > 0 && _height > 0 && Keep(marker, body);
            case Scan:
                return _width > 0 && ++_scans <= ScansMax && body is [var parts, ..] && body.Length == 4 + 2 * parts
                    && Keep(marker, body);
            case Huffman or Quantization:
                return AreTables(marker, body) && Keep(marker, body);
            case Restarts:
                return body.Length == 2 && Keep(marker, body);
            // Decoders choose the colour space by this segment and by Adobe's. Its thumbnail is left out.
            case App0 when body.StartsWith("JFIF\0"u8):
                _jfif = Segment(App0, [.. "JFIF\0"u8, 1, 1, 0, 0, 1, 0, 1, 0, 0]);
                return true;
            case App14 when body.StartsWith("Adobe"u8) && body.Length >= AdobeBytes:
                return Keep(marker, body[..AdobeBytes]);
            // The same marker also has the list of further pictures, each with its own EXIF.
            case App2 when body.StartsWith("ICC_PROFILE\0"u8):
                return Keep(marker, body);
            case App1 when body.StartsWith("Exif\0\0"u8) && Exif.OrientationOnly(body[6..]) is { } orientation:
                _exif ??= Segment(App1, [.. body[..6], .. orientation]);
                return true;
            default:
                return marker is (>= App0 and <= App15) or Comment;
        }
    }

    private Picture Written() => new(
        PictureFormat.Jpeg, _width, _height,
        [.. Start[..2], .. _jfif ?? [], .. _exif ?? [], .. _kept.WrittenSpan, 0xFF, End]);

    private bool Keep(byte marker, ReadOnlySpan<byte> body)
    {
        _kept.Write(Segment(marker, body));
        return true;
    }

    private static byte[] Segment(byte marker, ReadOnlySpan<byte> body) =>
        [0xFF, marker, (byte)((body.Length + 2) >> 8), (byte)((body.Length + 2) & 0xFF), .. body];

    /// <summary>Whether a segment consists of whole tables, with nothing behind them.</summary>
    private static bool AreTables(byte marker, ReadOnlySpan<byte> body)
    {
        while (body.Length > CodeLengths)
        {
            var length = marker == Huffman ? 1 + CodeLengths : body[0] < 0x10 ? 1 + 64 : 1 + 128;
            foreach (var codes in marker == Huffman ? body.Slice(1, CodeLengths) : [])
                length += codes;
            if (length > body.Length)
                return false;
            body = body[length..];
        }
        return body.IsEmpty;
    }

    /// <summary>Coded data ends at the first marker that is neither an escaped 0xFF nor a restart.</summary>
    private static int CodedLength(ReadOnlySpan<byte> rest)
    {
        var at = 0;
        while (rest[at..].IndexOf((byte)0xFF) is >= 0 and var skipped)
        {
            at += skipped;
            if (rest[at..].TrimStart((byte)0xFF) is not [0 or (>= 0xD0 and <= 0xD7), .. var after])
                return at;
            at = rest.Length - after.Length;
        }
        return rest.Length;
    }

    private const byte Baseline = 0xC0, Progressive = 0xC2, Huffman = 0xC4, End = 0xD9, Scan = 0xDA;
    private const byte Quantization = 0xDB, Restarts = 0xDD, Comment = 0xFE;
    private const byte App0 = 0xE0, App1 = 0xE1, App2 = 0xE2, App14 = 0xEE, App15 = 0xEF;
    private const int AdobeBytes = 12;
    private const int CodeLengths = 16;

    // Encoders write about ten. Thousands keep a decoder busy for minutes.
    private const int ScansMax = 100;
}
