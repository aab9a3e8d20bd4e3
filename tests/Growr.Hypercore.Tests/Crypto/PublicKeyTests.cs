using System.Globalization;
using System.Numerics;
using CsCheck;
using Growr.Hypercore.Crypto;

namespace Growr.Hypercore.Tests.Crypto;

public sealed class PublicKeyTests
{
    private static readonly BigInteger Prime = BigInteger.Pow(2, 255) - 19;
    private static readonly BigInteger D = BigInteger.Parse("052036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3", NumberStyles.HexNumber, CultureInfo.InvariantCulture);

    [Fact]
    public void Every_pair_has_a_point() => Gen.Byte.Array[32].ForAll(seed =>
    {
        using var pair = KeyPair.FromSeed(seed);
        Assert.True(pair.PublicKey.IsPoint);
        Assert.Equal(pair.PublicKey, PublicKey.FromSeed(seed));
    }, count: 200);

    [Fact, Slow]
    public void Bytes_are_a_point_exactly_when_their_first_coordinate_has_a_root() => Gen.Byte.Array[32].ForAll(
        bytes => Assert.Equal(HasRoot(bytes), new PublicKey(bytes).IsPoint), count: 2_000);

    [Fact]
    public void A_second_spelling_of_a_point_is_refused()
    {
        for (byte low = 0xed; low > 0; low++)
        {
            byte[] beyond = [low, .. Enumerable.Repeat((byte)0xff, 30), 0x7f];
            Assert.False(new PublicKey(beyond).IsPoint);
            byte[] reduced = [(byte)(low - 0xed), .. new byte[31]];
            Assert.Equal(HasRoot(reduced), new PublicKey(reduced).IsPoint);
        }
    }

    // RFC 8032, 5.1.3: x² = (y² - 1) / (d·y² + 1), and a product is a square when the quotient is.
    private static bool HasRoot(byte[] compressed)
    {
        byte[] withoutSign = [.. compressed[..31], (byte)(compressed[31] & 0x7f)];
        var y = new BigInteger(withoutSign, isUnsigned: true);
        var square = y * y % Prime;
        var product = (square + Prime - 1) * (D * square + 1) % Prime;
        return y < Prime && (product.IsZero || BigInteger.ModPow(product, (Prime - 1) / 2, Prime).IsOne);
    }
}
