using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using NBitcoin.Secp256k1;

namespace Growr.Features.Relays;

/// <summary>A secret key of Nostr (BIP 340). Public keys are written as 64 lower-case hex digits.</summary>
internal sealed class NostrKey
{
    private readonly byte[] _secret;

    private NostrKey(byte[] secret, string publicKey) => (_secret, Public) = (secret, publicKey);

    public string Public { get; }

    /// <returns>Null unless the bytes are a valid key of 32 bytes.</returns>
    public static NostrKey? From(ReadOnlySpan<byte> secret)
    {
        if (secret.Length != Bytes || !ECPrivKey.TryCreate(secret, out var key)) return null;
        using (key) return new NostrKey(secret.ToArray(), Convert.ToHexStringLower(key.CreateXOnlyPubKey().ToBytes()));
    }

    public static NostrKey New() => From(RandomNumberGenerator.GetBytes(Bytes)) ?? New();

    public static bool IsPublic([NotNullWhen(true)] string? hex) => Point(hex) is not null;

    public static bool IsHex([NotNullWhen(true)] string? text, int bytes = Bytes) =>
        text?.Length == 2 * bytes && text.All(char.IsAsciiHexDigitLower);

    public static bool HasSigned(string author, string id, string signature) => IsHex(signature, 2 * Bytes)
        && SecpSchnorrSignature.TryCreate(Convert.FromHexString(signature), out var read)
        && Point(author)?.SigVerifyBIP340(read, Convert.FromHexString(id)) == true;

    /// <summary>The same arguments give the same ID. The time is in Unix seconds.</summary>
    public NostrEvent Sign(int kind, long createdAt, string[][] tags, string content)
    {
        var draft = NostrEvent.Unsigned(Public, kind, createdAt, tags, content);
        using var key = ECPrivKey.Create(_secret);
        var signature = key.SignBIP340(Convert.FromHexString(draft.Id), RandomNumberGenerator.GetBytes(Bytes));
        return draft with { Signature = Convert.ToHexStringLower(signature.ToBytes()) };
    }

    /// <summary>The x of the point that both sides can compute. The other key must pass <see cref="IsPublic"/>.
    /// </summary>
    public byte[] SharedWith(string other)
    {
        using var key = ECPrivKey.Create(_secret);
        return ECPubKey.Create([2, .. Convert.FromHexString(other)]).GetSharedPubkey(key).ToBytes()[1..];
    }

    public override string ToString() => Public[..8];

    private static ECXOnlyPubKey? Point(string? hex) =>
        IsHex(hex) && ECXOnlyPubKey.TryCreate(Convert.FromHexString(hex), out var point) ? point : null;

    private const int Bytes = 32;
}
