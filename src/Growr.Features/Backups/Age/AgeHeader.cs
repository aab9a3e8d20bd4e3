using System.Security.Cryptography;
using System.Text;
using Growr.Features.Backups.Archives;
using NSec.Cryptography;

namespace Growr.Features.Backups.Age;

/// <summary>The text at the start of an age file, which wraps the file's key for each recipient.</summary>
/// <remarks>Source: c2sp.org/age, "Header" and "The X25519 recipient type".</remarks>
internal static class AgeHeader
{
    /// <returns>The key of the new file.</returns>
    public static byte[] Write(Stream file, AgeRecipient recipient)
    {
        var (fileKey, once) = (RandomNumberGenerator.GetBytes(FileKeyBytes), RecoveryKey.New());
        using var shared = once.Agree(recipient)!;
        using var wrapping = WrappingKey(shared, once.Recipient.Bytes, recipient);
        var wrapped = AgeChunks.Cipher.Encrypt(wrapping, ZeroNonce, [], fileKey);
        var header = $"{Version}\n-> X25519 {Encode(once.Recipient.Bytes)}\n{Encode(wrapped)}\n---";
        file.Write(Encoding.ASCII.GetBytes($"{header} {Encode(Mac(fileKey, header))}\n"));
        return fileKey;
    }

    /// <returns>The key of the file; null if it was encrypted to other keys.</returns>
    /// <exception cref="InvalidDataException">The header is cut or altered.</exception>
    /// <exception cref="UserError">It is too large.</exception>
    public static byte[]? Read(Stream file, RecoveryKey key, string name)
    {
        var header = new StringBuilder();
        if (NextLine() != Version) throw Damaged;
        byte[]? fileKey = null;
        string[] words;
        while ((words = NextLine().Split(' ')) is ["->", _, ..] && !words.Contains(""))
        {
            var body = NextBody();
            if (words[1] == "X25519") fileKey ??= Unwrap(words, body, key);
        }
        if (words is not ["---", var mac]) throw Damaged;
        var signed = header.ToString(0, header.Length - $" {mac}\n".Length);
        return fileKey is null || CryptographicOperations.FixedTimeEquals(Decode(mac), Mac(fileKey, signed))
            ? fileKey
            : throw Damaged;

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

    private static byte[]? Unwrap(string[] words, byte[] body, RecoveryKey key)
    {
        if (words is not [_, _, var share] || body.Length != FileKeyBytes + AgeChunks.TagBytes) throw Damaged;
        using var shared = key.Agree(AgeRecipient.Of(Decode(share)) ?? throw Damaged) ?? throw Damaged;
        using var wrapping = WrappingKey(shared, Decode(share), key.Recipient);
        return AgeChunks.Cipher.Decrypt(wrapping, ZeroNonce, [], body);
    }

    private static Key WrappingKey(SharedSecret shared, byte[] share, AgeRecipient recipient) =>
        KeyDerivationAlgorithm.HkdfSha256
            .DeriveKey(shared, [.. share, .. recipient.Bytes], "age-encryption.org/v1/X25519"u8, AgeChunks.Cipher);

    private static byte[] Mac(byte[] fileKey, string header) => HMACSHA256.HashData(
        KeyDerivationAlgorithm.HkdfSha256.DeriveBytes(fileKey, [], "header"u8, HMACSHA256.HashSizeInBytes),
        Encoding.ASCII.GetBytes(header));

    private static string Encode(byte[] bytes) => Convert.ToBase64String(bytes).TrimEnd('=');

    // The format allows only one spelling of each value.
    private static byte[] Decode(string text)
    {
        var bytes = new byte[text.Length * 3 / 4];
        return Convert.TryFromBase64String(text.PadRight((text.Length + 3) / 4 * 4, '='), bytes, out _)
            && Encode(bytes) == text ? bytes : throw Damaged;
    }

    private static InvalidDataException Damaged => new("The header of the age file is damaged.");

    private static readonly byte[] ZeroNonce = new byte[AgeChunks.Cipher.NonceSize];

    private const string Version = "age-encryption.org/v1";
    private const int FileKeyBytes = 16, Columns = 64, HeaderBytesMax = 1 << 16;
}
