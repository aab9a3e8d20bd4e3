using System.Security.Cryptography;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Hypercore.Crypto;
using Growr.Node.Custody;

namespace Growr.Node.Running;

/// <summary>Each organization's key for hashes of codes, derived from the node's seed.</summary>
public sealed class TenantKeys(KeyStore keys) : ITenantKeys
{
    private readonly KeyRing? _ring;

    /// <summary>Knows the new keys that an organization has got after a theft.</summary>
    internal TenantKeys(GrowrNode node) : this(node.Keys) => _ring = node.PersonKeys.Ring;

    public byte[] BlindingKey(TenantId tenant) => SeedOf(keys.Writer($"blinding/{tenant}"));

    public byte[] CodeKey(TenantId tenant) => _ring?.RenewalsOf(tenant) is [.., var newest]
        ? HMACSHA256.HashData(SeedOf(keys.Writer(newest)), "one-time codes"u8)
        : BlindingKey(tenant);

    private static byte[] SeedOf(FeedWriter writer)
    {
        var key = new byte[KeyPair.SeedBytes];
        writer.KeyPair.CopySeed(key);
        return key;
    }
}
