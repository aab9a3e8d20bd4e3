using System.Buffers.Binary;
using NSec.Cryptography;

namespace Growr.Features.Backups.Age;

/// <summary>
/// Encrypts or decrypts the chunks of one age file in order. Each nonce contains the chunk's number and whether it is
/// the last, so no chunk can be moved or cut off unnoticed.
/// </summary>
/// <remarks>Source: c2sp.org/age, "Payload".</remarks>
internal sealed class AgeChunks(byte[] fileKey, byte[] salt) : IDisposable
{
    public const int PlainBytes = 1 << 16, TagBytes = 16, SealedBytes = PlainBytes + TagBytes, SaltBytes = 16;

    private readonly Key _key = KeyDerivationAlgorithm.HkdfSha256.DeriveKey(fileKey, salt, "payload"u8, Cipher);
    private long _count;

    public static AeadAlgorithm Cipher => AeadAlgorithm.ChaCha20Poly1305;

    /// <summary>Encrypts a chunk in place. Its last <see cref="TagBytes"/> receive the tag.</summary>
    public void Seal(Span<byte> chunk, bool isLast) =>
        Cipher.Encrypt(_key, NextNonce(isLast), [], chunk[..^TagBytes], chunk);

    /// <summary>Decrypts a chunk in place. Only the first chunk can be empty.</summary>
    /// <exception cref="InvalidDataException">The file is cut or altered.</exception>
    public void Open(Span<byte> chunk, bool isLast)
    {
        if (chunk.Length < TagBytes + Math.Sign(_count)
            || !Cipher.Decrypt(_key, NextNonce(isLast), [], chunk, chunk[..^TagBytes]))
            throw new InvalidDataException("The age file is damaged or incomplete.");
    }

    public void Dispose() => _key.Dispose();

    private byte[] NextNonce(bool isLast)
    {
        var nonce = new byte[Cipher.NonceSize];
        BinaryPrimitives.WriteInt64BigEndian(nonce.AsSpan(^(sizeof(long) + 1)), _count++);
        nonce[^1] = Convert.ToByte(isLast);
        return nonce;
    }
}
