using System.Text;
using Growr.Actors.Common;
using Org.BouncyCastle.Crypto.Digests;

namespace Growr.Actors.Investing;

/// <summary>Addresses of Rootstock. Their letter case is a checksum that includes the chain (EIP-1191).</summary>
public static class RootstockAddress
{
    public const int MainChain = 30, TestChain = 31, LocalChain = 33;

    public static bool HasForm(string text) =>
        text is ['0', 'x', .. { Length: 40 } digits] && digits.All(char.IsAsciiHexDigit);

    /// <summary>
    /// Whether money can go there. An address in one case has no checksum. That of Ethereum (EIP-55) is taken too,
    /// since most wallets show it on every chain.
    /// </summary>
    /// <param name="text">As it was typed.</param>
    /// <param name="chain">Null for any chain of Rootstock.</param>
    public static bool IsValid(string text, int? chain = null) =>
        HasForm(text) && text[2..].Any(digit => digit != '0')
        && (!text.Any(char.IsAsciiLetterUpper) || !text[2..].Any(char.IsAsciiLetterLower) || HasChecksum(text, chain));

    /// <summary>Refuses a valid address without a checksum; null for any other text.</summary>
    /// <remarks>Some wallets show only lower case, so the refusal has a form that passes.</remarks>
    public static Refusal? RefusalWithoutChecksum(string text, string field) => IsValid(text) && !HasChecksum(text)
        ? Refusal.Invalid(field, $"This Rootstock address has no checksum, so a typing error would go unnoticed. Copy "
            + $"it from the wallet with its capital letters. If the wallet shows none, compare each character with "
            + $"{WithChecksum(text, chain: null)}, and enter that.")
        : null;

    /// <summary>An address with the checksum of a chain, or without a chain that of Ethereum.</summary>
    public static string WithChecksum(string address, int? chain)
    {
        var digits = address[2..].ToLowerInvariant();
        var hash = Convert.ToHexString(Keccak(Encoding.ASCII.GetBytes(chain is null ? digits : $"{chain}0x{digits}")));
        return "0x" + string.Concat(digits.Select((one, at) => hash[at] >= '8' ? char.ToUpperInvariant(one) : one));
    }

    /// <summary>The address, in lower case, of the 64 bytes of a public key's two coordinates.</summary>
    public static string OfKey(ReadOnlySpan<byte> point) => "0x" + Convert.ToHexStringLower(Keccak(point).AsSpan(12));

    /// <summary>Keccak-256, whose padding is not that of SHA-3.</summary>
    public static byte[] Keccak(ReadOnlySpan<byte> bytes)
    {
        var (digest, hash) = (new KeccakDigest(256), new byte[32]);
        digest.BlockUpdate(bytes);
        digest.DoFinal(hash);
        return hash;
    }

    private static bool HasChecksum(string address, int? chain = null)
    {
        int?[] chains = chain is null ? [null, MainChain, TestChain, LocalChain] : [null, chain];
        return chains.Any(one => WithChecksum(address, one) == address);
    }
}
