using System.Globalization;
using System.Numerics;

namespace Growr.Actors.Common;

/// <summary>An exact amount on a chain or on Lightning.</summary>
/// <param name="Token">BTC, RBTC, or the name of a dollar token.</param>
/// <param name="Units">How many of the token's smallest units, in decimal digits. It can exceed 64 bits.</param>
/// <param name="Digits">A whole token has 10 to this power of units: 8 for BTC, whose units are satoshis.</param>
public sealed record TokenAmount(string Token, string Units, int Digits)
{
    public const string Bitcoin = "BTC", RootstockBitcoin = "RBTC";
    public const int BitcoinDigits = 8, DigitsMax = 36;

    public static TokenAmount Satoshis(long count) => Of(Bitcoin, count, BitcoinDigits);

    public static TokenAmount Of(string token, BigInteger units, int digits)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(units);
        ArgumentOutOfRangeException.ThrowIfGreaterThan((uint)digits, (uint)DigitsMax);
        return new(token, units.ToString(CultureInfo.InvariantCulture), digits);
    }

    /// <summary>The units as a number.</summary>
    public BigInteger Count() => BigInteger.Parse(Units, NumberStyles.None, CultureInfo.InvariantCulture);

    /// <summary>Whole tokens with a point and without trailing zeros, such as "0.0005".</summary>
    public string ToDecimalString()
    {
        var padded = Units.PadLeft(Digits + 1, '0');
        return $"{padded[..^Digits]}.{padded[^Digits..]}".TrimEnd('0').TrimEnd('.');
    }

    public override string ToString() => $"{ToDecimalString()} {Token}";
}
