using System.Buffers.Binary;
using System.Numerics;
using System.Security.Cryptography;
using System.Text;
using System.Text.Unicode;
using Org.BouncyCastle.Crypto.Engines;
using Org.BouncyCastle.Crypto.Parameters;

namespace Growr.Features.Relays;

/// <summary>Encrypts texts between two keys (NIP-44, version 2).</summary>
internal sealed class Nip44(byte[] conversationKey) : ITextCipher
{
    /// <summary>The other key must pass <see cref="NostrKey.IsPublic"/>.</summary>
    public static Nip44 Between(NostrKey ours, string theirs) =>
        new(HKDF.Extract(HashAlgorithmName.SHA256, ours.SharedWith(theirs), "nip44-v2"u8.ToArray()));

    public string Encrypt(string text) => Encrypt(text, RandomNumberGenerator.GetBytes(NonceBytes));

    /// <summary>Takes 1 to 65,535 bytes of text. Only tests name the nonce.</summary>
    public string Encrypt(string text, byte[] nonce)
    {
        ArgumentException.ThrowIfNullOrEmpty(text);
        var length = checked((ushort)Encoding.UTF8.GetByteCount(text));
        var padded = new byte[PaddedBytes(length)];
        BinaryPrimitives.WriteUInt16BigEndian(padded, length);
        Encoding.UTF8.GetBytes(text, padded.AsSpan(sizeof(ushort)));
        var keys = KeysOf(nonce);
        byte[] body = [.. nonce, .. keys.Xor(padded)];
        return Convert.ToBase64String([Version, .. body, .. keys.Mac(body)]);
    }

    /// <returns>Null for a payload that is malformed, changed, or meant for other keys.</returns>
    public string? Decrypt(string payload)
    {
        if (payload.Length > PayloadCharsMax) return null;
        var bytes = new byte[payload.Length];
        if (!Convert.TryFromBase64String(payload, bytes, out var count)
            || count < PayloadBytesMin || bytes[0] != Version) return null;
        var body = bytes[1..(count - MacBytes)];
        var keys = KeysOf(body[..NonceBytes]);
        var mac = bytes.AsSpan(count - MacBytes, MacBytes);
        if (!CryptographicOperations.FixedTimeEquals(keys.Mac(body), mac)) return null;
        var padded = keys.Xor(body[NonceBytes..]);
        var length = BinaryPrimitives.ReadUInt16BigEndian(padded);
        if (length == 0 || padded.Length != PaddedBytes(length)) return null;
        var text = padded.AsSpan(sizeof(ushort), length);
        return Utf8.IsValid(text) ? Encoding.UTF8.GetString(text) : null;
    }

    private static int PaddedBytes(int length)
    {
        var step = Math.Max(32, (int)BitOperations.RoundUpToPowerOf2((uint)length) / 8);
        return sizeof(ushort) + ((length + step - 1) / step * step);
    }

    private MessageKeys KeysOf(byte[] nonce) => new(HKDF.Expand(HashAlgorithmName.SHA256, conversationKey, 76, nonce));

    /// <summary>32 bytes of key and 12 of nonce for the cipher, then 32 for the MAC.</summary>
    private sealed class MessageKeys(byte[] keys)
    {
        public byte[] Mac(byte[] body) => HMACSHA256.HashData(keys.AsSpan(44), body);

        public byte[] Xor(byte[] input)
        {
            var cipher = new ChaCha7539Engine();
            cipher.Init(true, new ParametersWithIV(new KeyParameter(keys, 0, 32), keys, 32, 12));
            var output = new byte[input.Length];
            cipher.ProcessBytes(input, output);
            return output;
        }
    }

    private const byte Version = 2;
    private const int NonceBytes = 32;
    private const int MacBytes = 32;
    private const int PayloadBytesMin = 99;
    private const int PayloadCharsMax = 87_472;
}
