using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;

namespace Growr.Node.Custody;

/// <summary>
/// What people were named from before their records had a seed for it: the node's secret and the user. Loans of that time bear these names,
/// so a record of that time keeps them until it is erased.
/// </summary>
internal static class FormerNames
{
    public static byte[] Of(KeyStore keys, ActorId user)
    {
        Span<byte> secret = stackalloc byte[KeyPair.SeedBytes];
        try
        {
            keys.Writer("accounts/persons").KeyPair.CopySeed(secret);
            var person = new byte[KeyPair.SeedBytes];
            HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, person, default, Encoding.UTF8.GetBytes($"growr/person/v1|{user}"));
            return person;
        }
        finally { CryptographicOperations.ZeroMemory(secret); }
    }
}

/// <summary>Gives the <see cref="FormerNames"/> of a credit record.</summary>
internal delegate byte[] FormerNameSource(EntityId record);
