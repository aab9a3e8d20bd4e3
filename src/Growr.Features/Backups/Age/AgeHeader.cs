using System.Security.Cryptography;
using System.Text;
using Growr.Features.Backups.Archives;
using NSec.Cryptography;

namespace Growr.Features.Backups.Age;

/// <summary>The text at the start of an age file, which wraps the file's key for each recipient.</summary>
/// <remarks>Source: c2sp.org/age, "Header".</remarks>
internal static class AgeHeader
{
    public static InvalidDataException Damaged => new("The header of the age file is damaged.");

    /// <summary>Whether a file begins as those of age do.</summary>
    public static bool Begins(Stream file)
    {
        var start = new byte[Version.Length];
        file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        return Encoding.ASCII.GetString(start) == Version;
    }

    /// <returns>The key of the new file.</returns>
    public static byte[] Write(Stream file, IAgeRecipient recipient)
    {
        var fileKey = RandomNumberGenerator.GetBytes(AgeStanza.FileKeyBytes);
        var stanza = recipient.Wrap(fileKey);
        var header = $"{Version}\n-> {string.Join(' ', stanza.Words)}\n{Encode(stanza.Body)}\n---";
        file.Write(Encoding.ASCII.GetBytes($"{header} {Encode(Mac(fileKey, header))}\n"));
        return fileKey;
    }

    /// <returns>The key of the file.</returns>
    /// <exception cref="InvalidDataException">The header is cut or altered.</exception>
    /// <exception cref="UserError">It is too large, or the file was encrypted to something else.</exception>
    public static byte[] Read(Stream file, IAgeIdentity key, string name)
    {
        var header = new StringBuilder();
        if (NextLine() != Version) throw Damaged;
        var stanzas = new List<AgeStanza>();
        string[] words;
        while ((words = NextLine().Split(' ')) is ["->", _, ..] && !words.Contains(""))
            stanzas.Add(new(words[1..], NextBody()));
        if (words is not ["---", var mac]) throw Damaged;
        var fileKey = key.Unwrap(stanzas, name);
        var signed = header.ToString(0, header.Length - $" {mac}\n".Length);
        return CryptographicOperations.FixedTimeEquals(Decode(mac), Mac(fileKey, signed)) ? fileKey : throw Damaged;

        byte[] NextBody()
        {
            List<string> lines = [NextLine()];
            while (lines[^1].Length == Columns) lines.Add(NextLine());
            return lines[^1].Length < Columns ? Decode(string.Concat(lines)) : throw Damaged;
        }

        string NextLine()
        {
            var start = header.Length;
            for (int next; (next = file.ReadByte()) != '\n'; header.Append((char)next))
            {
                if (next is < ' ' or > '~') throw Damaged;
                if (header.Length > HeaderBytesMax)
                    throw ArchiveLimits.TooLarge($"The age header of {name}", HeaderBytesMax);
            }
            return header.Append('\n').ToString(start, header.Length - start - 1);
        }
    }

    public static string Encode(byte[] bytes) => Convert.ToBase64String(bytes).TrimEnd('=');

    // The format allows only one spelling of each value.
    public static byte[] Decode(string text)
    {
        var bytes = new byte[text.Length * 3 / 4];
        return Convert.TryFromBase64String(text.PadRight((text.Length + 3) / 4 * 4, '='), bytes, out _)
            && Encode(bytes) == text ? bytes : throw Damaged;
    }

    private static byte[] Mac(byte[] fileKey, string header) => HMACSHA256.HashData(
        KeyDerivationAlgorithm.HkdfSha256.DeriveBytes(fileKey, [], "header"u8, HMACSHA256.HashSizeInBytes),
        Encoding.ASCII.GetBytes(header));

    private const string Version = "age-encryption.org/v1";
    private const int Columns = 64, HeaderBytesMax = 1 << 16;
}
