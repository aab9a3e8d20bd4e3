using NBitcoin.DataEncoders;

namespace Growr.Features.Core;

/// <summary>Bech32 without its limit of 90 characters, as invoices, LNURLs and keys use it.</summary>
internal static class LongBech32
{
    /// <summary>The prefix in lower case, and the groups of five bits; null if the text is mistyped.</summary>
    public static (string Prefix, byte[] Groups)? Read(string text)
    {
        if (text.Length > CharsMax || !text.All(char.IsAsciiLetterOrDigit)
            || (text.Any(char.IsAsciiLetterLower) && text.Any(char.IsAsciiLetterUpper))) return null;
        var (lower, end) = (text.ToLowerInvariant(), text.LastIndexOf('1'));
        if (end < 1) return null;
        return Read(lower[..end], lower) is { } groups ? (lower[..end], groups) : null;
    }

    /// <summary>The groups of a text in lower case; null if it is mistyped or has another prefix.</summary>
    public static byte[]? Read(string prefix, string text)
    {
        if (text.Length - prefix.Length <= ChecksumChars) return null;
        byte[] groups = [.. text[(prefix.Length + 1)..^ChecksumChars]
            .Select(one => (byte)Alphabet.IndexOf(one, StringComparison.Ordinal))];
        // Writing it again checks the sum. NBitcoin's reader tries to locate errors, which works only in short texts.
        return groups.All(group => group < Alphabet.Length) && Write(prefix, groups) == text ? groups : null;
    }

    public static string Write(string prefix, byte[] groups)
    {
        var encoder = Encoders.Bech32(prefix);
        encoder.StrictLength = false;
        return encoder.EncodeData(groups, Bech32EncodingType.BECH32);
    }

    public static byte[] GroupsOf(ReadOnlySpan<byte> bytes)
    {
        var groups = new byte[((bytes.Length * 8) + 4) / 5];
        for (var bit = 0; bit < bytes.Length * 8; bit++)
            groups[bit / 5] |= (byte)(((bytes[bit / 8] >> (7 - (bit % 8))) & 1) << (4 - (bit % 5)));
        return groups;
    }

    /// <summary>Bits that do not fill a byte are dropped, or padded with zeros.</summary>
    public static byte[] BytesOf(ReadOnlySpan<byte> groups, bool isPadded = false)
    {
        var bytes = new byte[((groups.Length * 5) + (isPadded ? 7 : 0)) / 8];
        for (var bit = 0; bit < Math.Min(groups.Length * 5, bytes.Length * 8); bit++)
            bytes[bit / 8] |= (byte)(((groups[bit / 5] >> (4 - (bit % 5))) & 1) << (7 - (bit % 8)));
        return bytes;
    }

    /// <summary>With an address in front, this still fits into a QR code.</summary>
    private const int CharsMax = 2000;
    private const int ChecksumChars = 6;
    private const string Alphabet = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
}
