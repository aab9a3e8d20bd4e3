using System.Buffers;
using System.Text;
using AnyAscii;

namespace Growr.Features.Texts;

/// <summary>The alphabet of phones (GSM 03.38), and in how many parts a text message is sent and paid for.</summary>
internal static class Gsm
{
    private const string Letters = "@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?¡"
        + "ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà";

    private static readonly SearchValues<char> Basic = SearchValues.Create(Letters);

    // Each is sent as an escape and a second sign.
    private static readonly SearchValues<char> Extended = SearchValues.Create("\f^{}\\[~]|€");

    /// <summary>One sign outside the alphabet makes all of a message UCS-2. No sign is divided between parts.</summary>
    public static int PartsOf(string text)
    {
        var isGsm = text.All(one => Basic.Contains(one) || Extended.Contains(one));
        var (alone, each) = isGsm ? (160, 153) : (70, 67);
        var sizes = text.EnumerateRunes()
            .Select(one => isGsm && Extended.Contains((char)one.Value) ? 2 : one.Utf16SequenceLength).ToList();
        if (sizes.Sum() <= alone)
            return 1;
        var (parts, used) = (1, 0);
        foreach (var size in sizes)
            (parts, used) = used + size > each ? (parts + 1, size) : (parts, used + size);
        return parts;
    }

    /// <summary>What somebody has typed, on one line and in letters that every network passes on.</summary>
    public static string Plain(string text, int lengthMax = int.MaxValue)
    {
        var plain = new StringBuilder();
        foreach (var letter in Ascii.IsValid(text) ? text : text.Transliterate())
            plain.Append(char.IsControl(letter) ? ' ' : Basic.Contains(letter) ? letter : '?');
        var line = plain.ToString().Trim();
        return line.Length > lengthMax ? line[..lengthMax].TrimEnd() : line;
    }
}
