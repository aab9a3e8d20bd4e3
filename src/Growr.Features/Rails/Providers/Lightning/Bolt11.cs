using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using NBitcoin.Secp256k1;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>A Lightning invoice (BOLT 11). Routes and features are left to the wallet.</summary>
/// <param name="Text">In lower case.</param>
/// <param name="Network">main, test, signet or regtest.</param>
/// <param name="Msat">Null if the payer chooses the amount.</param>
/// <param name="Hash">The payment hash, in lower-case hex.</param>
/// <param name="Payee">The key that has signed it, in hex.</param>
/// <param name="CreatedAt">By the payee's clock.</param>
/// <param name="ExpiresAt">By the same clock.</param>
internal sealed partial record Bolt11(
    string Text, string Network, long? Msat, string Hash, string Payee, DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt)
{
    public const long MsatPerSat = 1000, MsatMax = 21_000_000 * 100_000_000L * MsatPerSat;

    public string? Description { get; init; }

    public string? DescriptionHash { get; init; }

    /// <summary>Null for anything that is not a signed invoice, or that two wallets could read differently.</summary>
    public static Bolt11? Read(string? text)
    {
        if (text is null || LongBech32.Read(text) is not var (prefix, groups)
            || groups.Length < TimeGroups + SignatureGroups
            || Prefix().Match(prefix) is not { Success: true, Groups: var parts }
            || !TryMsat(parts[2].Value, parts[3].Value, out var msat)
            || FieldsOf(groups.AsSpan(TimeGroups..^SignatureGroups)) is not { } fields
            || HexOf(Field.Hash) is not { } hash || fields.GetValueOrDefault(Field.Expiry)?.Length > TimeGroups
            || SignerOf(prefix, groups) is not { } payee || (HexOf(Field.Payee) ?? payee) != payee) return null;
        var network = parts[1].Value switch { "bc" => "main", "tb" => "test", "tbs" => "signet", _ => "regtest" };
        var createdAt = DateTimeOffset.FromUnixTimeSeconds(NumberOf(groups[..TimeGroups]));
        var seconds = fields.TryGetValue(Field.Expiry, out var expiry) ? NumberOf(expiry) : UsualExpirySeconds;
        return new(text.ToLowerInvariant(), network, msat, hash, payee, createdAt, createdAt.AddSeconds(seconds))
        {
            Description = BytesOf(Field.Description) is { } words ? Encoding.UTF8.GetString(words) : null,
            DescriptionHash = HexOf(Field.DescriptionHash),
        };

        byte[]? BytesOf(Field name) => fields.TryGetValue(name, out var value) ? LongBech32.BytesOf(value) : null;
        string? HexOf(Field name) => BytesOf(name) is { } bytes ? Convert.ToHexStringLower(bytes) : null;
    }

    /// <summary>Whether a text is the secret that the payee gives in return for the money.</summary>
    public static bool IsPreimage(string? hex, string hash) => hex is { Length: 64 } && hex.All(char.IsAsciiHexDigit)
        && Convert.ToHexStringLower(Sha256(Convert.FromHexString(hex))) == hash;

    public static long SatRoundingUp(long msat) => (msat + MsatPerSat - 1) / MsatPerSat;

    public override string ToString() => $"invoice {Hash}";

    private static bool TryMsat(string digits, string multiplier, out long? msat)
    {
        msat = null;
        if (digits.Length == 0) return true;
        var pico = Int128.Parse(digits, CultureInfo.InvariantCulture) * multiplier switch
        {
            "p" => 1L,
            "n" => 1_000L,
            "u" => 1_000_000L,
            "m" => 1_000_000_000L,
            _ => 1_000_000_000_000L,
        };
        if (pico % 10 == 0 && pico / 10 <= MsatMax) msat = (long)(pico / 10);
        return msat is not null;
    }

    // A repeated field is refused: with two hashes, the wallet might pay one while the node waits for the other.
    private static Dictionary<Field, byte[]>? FieldsOf(ReadOnlySpan<byte> rest)
    {
        var fields = new Dictionary<Field, byte[]>();
        while (rest.Length >= 3 && (rest[1] * 32) + rest[2] is var length && length <= rest.Length - 3)
        {
            var isRead = (Field)rest[0] switch
            {
                Field.Hash or Field.DescriptionHash => length == 52,
                Field.Payee => length == 53,
                var other => other is Field.Expiry or Field.Description,
            };
            if (isRead && !fields.TryAdd((Field)rest[0], rest.Slice(3, length).ToArray())) return null;
            rest = rest[(3 + length)..];
        }
        return rest.IsEmpty ? fields : null;
    }

    private static string? SignerOf(string prefix, ReadOnlySpan<byte> groups)
    {
        var signature = LongBech32.BytesOf(groups[^SignatureGroups..]);
        var signed = Sha256(
            [.. Encoding.ASCII.GetBytes(prefix), .. LongBech32.BytesOf(groups[..^SignatureGroups], isPadded: true)]);
        return signature[64] <= 3
            && SecpRecoverableECDSASignature.TryCreateFromCompact(signature.AsSpan(..64), signature[64], out var read)
            && ECPubKey.TryRecover(Context.Instance, read, signed, out var key)
                ? Convert.ToHexStringLower(key.ToBytes())
                : null;
    }

    private static long NumberOf(byte[] groups) => groups.Aggregate(0L, (number, group) => (number * 32) + group);

    private static byte[] Sha256(byte[] bytes) => System.Security.Cryptography.SHA256.HashData(bytes);

    [GeneratedRegex("^ln(bc|tb|tbs|bcrt)(?:([1-9][0-9]{0,19})([munp]?))?$")]
    private static partial Regex Prefix();

    private enum Field { Hash = 1, Expiry = 6, Description = 13, Payee = 19, DescriptionHash = 23 }

    private const int TimeGroups = 7, SignatureGroups = 104, UsualExpirySeconds = 3600;
}
