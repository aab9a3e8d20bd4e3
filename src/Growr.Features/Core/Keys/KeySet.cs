using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;
using Growr.Node.Custody;

namespace Growr.Features.Core;

/// <summary>The four keys behind <see cref="AccountKeys"/> or <see cref="OrganizationKeys"/>.</summary>
/// <param name="keys">Has their seeds.</param>
/// <param name="owner">The organization; null for the keys of the node.</param>
/// <param name="renewals">How often its keys for texts and PINs were replaced.</param>
internal sealed class KeySet(KeyStore keys, TenantId? owner, int renewals = 0)
{
    private const int NonceBytes = 12;
    private const int TagBytes = 16;
    private const string SealingUse = "seal";

    private readonly byte[] _sealing = Key(keys, owner, "seal");
    private readonly KeyedHash _lookups = new(Key(keys, owner, "lookup"));
    private readonly KeyedHash _secrets = new(Key(keys, owner, "secret"));
    private readonly KeyedHash _ids = new(Key(keys, owner, "ids"));

    // The newest comes first.
    private readonly List<KeyedHash> _renewals = [.. Enumerable.Range(1, renewals).Reverse()
        .Select(number => new KeyedHash(Key(keys, owner, OrganizationSeeds.UseOfRenewal(number))))];

    public string SealAlike(string place, string field, string text)
    {
        var newest = _renewals is [var first, ..] ? first : null;
        // With the former key, a thief could confirm a guessed text by its nonce.
        var nonce = (newest ?? _lookups).Of($"nonce\0{place}/{field}\0{text}");
        return Base64Url.EncodeToString(Seal(newest?.Of(SealingUse) ?? _sealing, nonce, $"{place}/{field}", text));
    }

    public string OpenAlike(string place, string field, string box) =>
        Open(place, field, Base64Url.DecodeFromChars(box));

    public string Open(string place, string field, byte[] box)
    {
        foreach (var renewal in _renewals)
            try
            {
                return Open(renewal.Of(SealingUse), $"{place}/{field}", box);
            }
            catch (AuthenticationTagMismatchException)
            {
                // A box does not name its key, so the next older one is tried.
            }
        return Open(_sealing, $"{place}/{field}", box);
    }

    public string Lookup(string purpose, string text) => Convert.ToHexStringLower(_lookups.Of($"{purpose}\0{text}"));

    public byte[] Peppered(string user, string secret) =>
        _renewals is [var newest, ..] ? newest.Of($"pepper\0{user}\0{secret}") : _secrets.Of($"{user}\0{secret}");

    public byte[] TokenSecret(string purpose, string text) => _secrets.Of($"token {purpose}\0{text}");

    public string MadeBy(string purpose, ActorId by, CommandId command)
    {
        var bytes = _ids.Of($"{purpose}\0{by}\0{command.Value}")[..16];
        bytes[6] = (byte)(bytes[6] & 0x0F | 0x40);
        bytes[8] = (byte)(bytes[8] & 0x3F | 0x80);
        return new Guid(bytes, bigEndian: true).ToString();
    }

    /// <summary>AES-256-GCM: nonce, cipher text, tag. The nonce is the start of a keyed hash of the text.</summary>
    public static byte[] Seal(byte[] key, byte[] hash, string place, string text)
    {
        var plain = Encoding.UTF8.GetBytes(text);
        var box = new byte[NonceBytes + plain.Length + TagBytes];
        hash.AsSpan(..NonceBytes).CopyTo(box);
        using var cipher = new AesGcm(key, TagBytes);
        cipher.Encrypt(box.AsSpan(..NonceBytes), plain, box.AsSpan(NonceBytes..^TagBytes), box.AsSpan(^TagBytes..),
            Encoding.UTF8.GetBytes(place));
        return box;
    }

    /// <exception cref="CryptographicException">The box is damaged, or belongs to another place or key.</exception>
    public static string Open(byte[] key, string place, byte[] box)
    {
        if (box.Length < NonceBytes + TagBytes) throw new CryptographicException("Too short.");
        var plain = new byte[box.Length - NonceBytes - TagBytes];
        using var cipher = new AesGcm(key, TagBytes);
        cipher.Decrypt(box.AsSpan(..NonceBytes), box.AsSpan(NonceBytes..^TagBytes), box.AsSpan(^TagBytes..), plain,
            Encoding.UTF8.GetBytes(place));
        return Encoding.UTF8.GetString(plain);
    }

    private static byte[] Key(KeyStore keys, TenantId? tenant, string use)
    {
        var key = new byte[KeyPair.SeedBytes];
        var writer = tenant is null ? keys.Writer($"accounts/{use}") : keys.Writer($"accounts/{tenant}/{use}");
        writer.KeyPair.CopySeed(key);
        return key;
    }
}
