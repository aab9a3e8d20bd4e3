using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;

namespace Growr.Features.Accounts;

/// <summary>
/// What the first operator proves that he may see this node's terminal with. Made anew at each start and kept in memory; worth nothing
/// once there is an operator.
/// </summary>
/// <param name="shared">For a member of a cluster: the secret from which all members make the same code.</param>
internal sealed class SetupCode(KeyStore? shared = null)
{
    private readonly string _code = Base64Url.EncodeToString(
        shared is null ? RandomNumberGenerator.GetBytes(CodeBytes) : MadeOf(shared));

    public bool IsRight(string code) => CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(_code), Encoding.UTF8.GetBytes(code));

    /// <summary>The secret word, for the terminal alone.</summary>
    public string Reveal() => _code;

    public override string ToString() => "setup code";

    private static byte[] MadeOf(KeyStore keys)
    {
        Span<byte> secret = stackalloc byte[KeyPair.SeedBytes];
        keys.Writer("setup code").KeyPair.CopySeed(secret);
        return SHA256.HashData(secret)[..CodeBytes];
    }

    private const int CodeBytes = 18;
}
