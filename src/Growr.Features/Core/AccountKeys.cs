using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Custody;
using Growr.Features.Core.Store;
using Growr.Hypercore.Crypto;
using Growr.Node.Custody;

namespace Growr.Features.Core;

/// <summary>
/// Seals what tells who a person is with the data key of her organization, and makes the keyed hashes by which contacts are found with keys that derive from
/// the node's secret: the tables alone show nobody, and let nobody guess PINs.
/// </summary>
internal sealed class AccountKeys(KeyStore keys, KeyRing ring)
{
    private readonly byte[] _sealing = Key(keys, "accounts/seal");
    private readonly KeyedHash _lookups = new(Key(keys, "accounts/lookup"));
    private readonly KeyedHash _secrets = new(Key(keys, "accounts/secret"));
    private readonly KeyedHash _ids = new(Key(keys, "accounts/ids"));

    /// <summary>A <see cref="SealedBox"/> in UTF-8. It opens in this row and field alone.</summary>
    public byte[] Seal(ISealedRow row, string field, string text)
    {
        var tenant = new TenantId(row.TenantId);
        var id = ring.NewestOf(tenant);
        return JsonSerializer.SerializeToUtf8Bytes(ring.With(tenant, id, key => KeyRing.Seal(key, id, Place(row, field, id), Encoding.UTF8.GetBytes(text))), BoxForm);
    }

    /// <exception cref="CryptographicException">Damaged, moved from another place, or sealed with a key that is gone.</exception>
    public string Open(ISealedRow row, string field, byte[] box)
    {
        // Until organizations had keys for this, boxes were nonce, cipher text and tag, under the node's.
        if (!box.AsSpan().StartsWith(BoxStart)) return Open(row.Id, field, box);
        var known = JsonSerializer.Deserialize<SealedBox>(box, BoxForm)!;
        return ring.With(new TenantId(row.TenantId), known.KeyId, key => Encoding.UTF8.GetString(KeyRing.Open(key, Place(row, field, known.KeyId), new WrappedKey($"The {field} of user {row.Id}", known))));
    }

    /// <summary>The id of the data key that sealed a box; null for the node's key, and for an empty box.</summary>
    public static string? KeyOf(byte[] box) => box.AsSpan().StartsWith(BoxStart) ? JsonSerializer.Deserialize<SealedBox>(box, BoxForm)!.KeyId : null;

    /// <summary>
    /// For a command, which must be the same when it is sent again: the nonce follows from what is sealed and where, so all it shows is that a text came twice.
    /// LIMIT: events keep it and are never written anew, so its key is the node's and cannot be rotated.
    /// </summary>
    public string SealAlike(string place, string field, string text) => Base64Url.EncodeToString(Seal(place, field, text, Mac(_lookups, $"nonce\0{place}/{field}", text)[..NonceBytes]));

    /// <summary>Opens what <see cref="SealAlike"/> sealed.</summary>
    public string OpenAlike(string place, string field, string box) => Open(place, field, Base64Url.DecodeFromChars(box));

    /// <summary>AES-256-GCM: nonce, cipher text, tag.</summary>
    private byte[] Seal(string place, string field, string text, byte[] nonce)
    {
        var plain = Encoding.UTF8.GetBytes(text);
        var box = new byte[NonceBytes + plain.Length + TagBytes];
        nonce.CopyTo(box, 0);
        using var cipher = new AesGcm(_sealing, TagBytes);
        cipher.Encrypt(box.AsSpan(0, NonceBytes), plain, box.AsSpan(NonceBytes, plain.Length), box.AsSpan(NonceBytes + plain.Length), Place(place, field));
        return box;
    }

    /// <exception cref="CryptographicException">Damaged, moved from another place, or sealed by another node.</exception>
    private string Open(string place, string field, byte[] box)
    {
        if (box.Length < NonceBytes + TagBytes) throw new CryptographicException("Too short.");
        var plain = new byte[box.Length - NonceBytes - TagBytes];
        using var cipher = new AesGcm(_sealing, TagBytes);
        cipher.Decrypt(box.AsSpan(0, NonceBytes), box.AsSpan(NonceBytes, plain.Length), box.AsSpan(NonceBytes + plain.Length), plain, Place(place, field));
        return Encoding.UTF8.GetString(plain);
    }

    /// <summary>By what a contact, or a door at one, is found: lower hex. Its key stays: most of what was hashed is kept nowhere, so it cannot be hashed anew.</summary>
    public string Lookup(string purpose, string text) => Convert.ToHexStringLower(Mac(_lookups, purpose, text));

    /// <summary>What is hashed instead of a PIN or password: without the node's secret nobody can try any.</summary>
    public byte[] Peppered(string user, string secret) => Mac(_secrets, user, secret);

    /// <summary>The secret of a token that follows from something only its owner has.</summary>
    public byte[] TokenSecret(string purpose, string text) => Mac(_secrets, $"token {purpose}", text);

    /// <summary>The id of what a command makes: a retry makes the same one, and nobody else can make it. Looks random.</summary>
    public string MadeBy(string purpose, ActorId by, CommandId command)
    {
        var bytes = Mac(_ids, $"{purpose}\0{by}", command.Value)[..16];
        bytes[6] = (byte)(bytes[6] & 0x0F | 0x40);
        bytes[8] = (byte)(bytes[8] & 0x3F | 0x80);
        return new Guid(bytes, bigEndian: true).ToString();
    }

    public override string ToString() => "account keys";

    private static byte[] Mac(KeyedHash key, string purpose, string text) => key.Of($"{purpose}\0{text}");

    private static string Place(ISealedRow row, string field, string key) =>
        Envelope.Place("account", row.TenantId, key, row.Id, field);

    private static byte[] Place(string place, string field) => Encoding.UTF8.GetBytes($"{place}/{field}");

    private static byte[] Key(KeyStore keys, string name)
    {
        var key = new byte[KeyPair.SeedBytes];
        keys.Writer(name).KeyPair.CopySeed(key);
        return key;
    }

    private const int NonceBytes = 12;
    private const int TagBytes = 16;

    private static readonly JsonSerializerOptions BoxForm = WireTypes.JsonOptions();

    // A nonce that begins so comes once in 2^56.
    private static ReadOnlySpan<byte> BoxStart => "{\"v\":1,"u8;
}
