using System.Buffers.Binary;
using System.Buffers.Text;
using System.Security.Cryptography;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Jose;
using Growr.Features.Core.Store;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Accounts;

/// <summary>
/// A recovery code for a member of a cluster. It may come from the machine of another member, so it is known by the
/// secret that all members share, and that it was used is noted in the accounts.
/// </summary>
internal sealed class SharedRecoveryCode(KeyStore keys, AccountsStore store, TimeProvider clock) : IRecoveryCode
{
    /// <summary>Makes a code: when it ends, something random, and what only the secret makes of these.</summary>
    public static string Make(KeyStore keys, DateTimeOffset until)
    {
        var code = RandomNumberGenerator.GetBytes(CodeBytes);
        BinaryPrimitives.WriteUInt32BigEndian(code, (uint)until.ToUnixTimeSeconds());
        Mac(keys, code).CopyTo(code, CodeBytes - MacBytes);
        return Base64Url.EncodeToString(code);
    }

    public bool IsRight(string code) =>
        Base64UrlText.TryDecode(code, CharsMax, out var read)
        && read.Length == CodeBytes
        && CryptographicOperations.FixedTimeEquals(read.AsSpan(CodeBytes - MacBytes), Mac(keys, read))
        && clock.GetUtcNow().ToUnixTimeSeconds() < BinaryPrimitives.ReadUInt32BigEndian(read);

    public async Task<bool> TakeAsync(string code) =>
        IsRight(code)
        && await store.DoAsync(async db =>
        {
            var used = $"recovery:{code}";
            if (await db.Commands.FindAsync(used) is not null)
                return false;
            db.Commands.Add(
                new CommandRow
                {
                    Id = used,
                    Digest = "",
                    At = clock.GetUtcNow(),
                }
            );
            return true;
        });

    public override string ToString() => "recovery code";

    private static byte[] Mac(KeyStore keys, byte[] code)
    {
        Span<byte> secret = stackalloc byte[KeyPair.SeedBytes];
        keys.Writer("recovery code").KeyPair.CopySeed(secret);
        return HMACSHA256.HashData(secret, code.AsSpan(0, CodeBytes - MacBytes))[..MacBytes];
    }

    private const int MacBytes = 16;
    private const int CodeBytes = 36;
    private const int CharsMax = 48;
}
