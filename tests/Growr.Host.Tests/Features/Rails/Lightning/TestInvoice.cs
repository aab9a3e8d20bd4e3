using System.Security.Cryptography;
using System.Text;
using Growr.Features.Core;
using Growr.Features.Relays;
using NBitcoin.Secp256k1;
using SHA256 = System.Security.Cryptography.SHA256;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>A signed invoice on regtest that has only a hash and an expiry. Times are in Unix seconds.</summary>
internal sealed record TestInvoice(string Text, string Hash, string Preimage, long Sat, long ExpiresAt)
{
    public static TestInvoice Of(long sat, long now, long seconds)
    {
        var preimage = RandomNumberGenerator.GetBytes(32);
        var (hash, prefix) = (SHA256.HashData(preimage), $"lnbcrt{sat * 10}n");
        byte[] body = [.. Groups(now, 7), .. Field(1, Groups(hash)), .. Field(6, Groups(seconds, 4))];
        var signed = SHA256.HashData([.. Encoding.ASCII.GetBytes(prefix), .. LongBech32.BytesOf(body, isPadded: true)]);
        using var key = ECPrivKey.Create(preimage);
        Assert.True(key.TrySignRecoverable(signed, out var signature));
        var compact = new byte[64];
        signature!.WriteToSpanCompact(compact, out var recovery);
        return new(LongBech32.Write(prefix, [.. body, .. Groups([.. compact, (byte)recovery])]),
            Convert.ToHexStringLower(hash), Convert.ToHexStringLower(preimage), sat, now + seconds);
    }

    private static byte[] Field(byte type, byte[] value) => [type, .. Groups(value.Length, 2), .. value];

    private static byte[] Groups(long number, int count) =>
        [.. Enumerable.Range(0, count).Reverse().Select(place => (byte)((number >> (5 * place)) & 31))];

    private static byte[] Groups(byte[] bytes) => LongBech32.Read(Nip19.Write("any", bytes))!.Value.Groups;
}
