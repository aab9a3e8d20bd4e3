using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Node.Lists;

/// <summary>
/// Encrypts whose a row is. The same account gives the same text within a project, so that its rows can be looked up,
/// and another in each other project. Without the key, the text says no more than the borrower's DID there.
/// </summary>
public sealed class OwnerKey(byte[] key)
{
    public static OwnerKey Of(GrowrNode node, TenantId tenant)
    {
        var seed = new byte[KeyPair.SeedBytes];
        node.Keys.Writer("lists/owners").KeyPair.CopySeed(seed);
        return new(HMACSHA256.HashData(seed, Encoding.UTF8.GetBytes(tenant.Value)));
    }

    public string Seal(ActorId person, ProjectKey project) => SealAll([person], project)[0];

    /// <summary>Making the cipher takes longer than using it.</summary>
    public string[] SealAll(IEnumerable<ActorId> people, ProjectKey project) =>
        Array.ConvertAll(Encrypted(people, project.Value), Convert.ToBase64String);

    /// <summary>The account of a row's borrower; null for none.</summary>
    public ActorId? Open(OwnedRow row)
    {
        if (row.Owner.Sealed is not { } text)
            return null;
        using var aes = Cipher();
        return new(Encoding.UTF8.GetString(
            aes.DecryptCbc(Convert.FromBase64String(text), VectorOf(row.ProjectKey.Value))));
    }

    /// <summary>What stands for an agent in rows and sums.</summary>
    public ActorId? AliasOf(ActorId? agent) => agent is { } id
        ? new ActorId(Convert.ToHexStringLower(Encrypted([id], place: "")[0].AsSpan(^Block..)))
        : null;

    private byte[][] Encrypted(IEnumerable<ActorId> people, string place)
    {
        using var aes = Cipher();
        aes.IV = VectorOf(place);
        using var encryptor = aes.CreateEncryptor();
        return
        [
            .. people.Select(person => Encoding.UTF8.GetBytes(person.Value))
                .Select(id => encryptor.TransformFinalBlock(id, 0, id.Length)),
        ];
    }

    private Aes Cipher()
    {
        var aes = Aes.Create();
        aes.Key = key;
        return aes;
    }

    private static byte[] VectorOf(string place) => SHA256.HashData(Encoding.UTF8.GetBytes(place))[..Block];

    private const int Block = 16;
}
