using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using Akka.Cluster;
using Growr.Actors.Common;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Node.Clustering;

/// <summary>
/// What a member publishes about itself. As text it is three parts of base64url with dots between them: the JSON, the
/// member's signature over it, and the signature by which the node's key vouches for the member's name and key.
/// </summary>
internal sealed record MemberEntry
{
    public required string Name { get; init; }

    /// <summary>In hex. It signs the entry, and peers know the member by it.</summary>
    public required string Key { get; init; }

    public required IReadOnlyList<string> Roles { get; init; }

    public required string Release { get; init; }

    /// <summary>Tells two builds of one release apart.</summary>
    public required string Build { get; init; }

    /// <summary>Where other members reach it, as HOST:PORT.</summary>
    public required string Address { get; init; }

    /// <summary>Where clients reach it; null without the role gateway or a public URL.</summary>
    public string? Url { get; init; }

    /// <summary>Where it listens for peers; null without the role swarm.</summary>
    public string? PeerAddress { get; init; }

    /// <summary>For the cluster's manifest; null for a member that answers no calls of other nodes.</summary>
    public NetworkReach? Reach { get; init; }

    /// <summary>Of two entries of a member, the one with the higher number counts.</summary>
    public long Sequence { get; init; }

    public DateTimeOffset ExpiresAt { get; init; }

    public static MemberEntry Of(GrowrNode node, PublicKey key)
    {
        var (settings, address) = (node.Settings, Cluster.Get(node.Actors).SelfAddress);
        var isPublic = settings.Has(MemberRoles.Gateway) && settings.PublicUrl != NodeSettings.PublicUrlDefault;
        return new MemberEntry
        {
            Name = settings.Member!.Name,
            Key = key.ToHex(),
            Roles = settings.Member.Roles,
            Release = $"{settings.Member.Release}",
            Build = $"{typeof(MemberEntry).Module.ModuleVersionId:N}",
            Address = $"{address.Host}:{address.Port}",
            Url = isPublic ? settings.PublicUrl : null,
            PeerAddress = node.PeerAddress,
            Reach = NetworkReach.Of(node),
        };
    }

    public string Sign(KeyPair member, KeyPair node)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(this, Options);
        byte[][] parts = [json, member.Sign(Signed(json)), node.Sign(Vouched())];
        return string.Join('.', parts.Select(part => Base64Url.EncodeToString(part)));
    }

    /// <returns>Null for a text that is malformed, or not signed by a member of this node.</returns>
    public static MemberEntry? Verify(string text, PublicKey node)
    {
        if (text.Length > CharsMax)
            return null;
        try
        {
            return
                Array.ConvertAll(text.Split('.'), part => Base64Url.DecodeFromChars(part))
                    is [var json, var signature, var voucher]
                && JsonSerializer.Deserialize<MemberEntry>(json, Options) is { } entry
                && KeyPair.Verify(node, entry.Vouched(), voucher)
                && KeyPair.Verify(new PublicKey(Convert.FromHexString(entry.Key)), Signed(json), signature)
                ? entry
                : null;
        }
        catch (Exception malformed) when (malformed is FormatException or JsonException)
        {
            return null;
        }
    }

    // Both keys have other uses, whose signatures must not count here.
    private static byte[] Signed(byte[] json) => [.. "growr member entry\0"u8, .. json];

    private byte[] Vouched() => Encoding.UTF8.GetBytes($"growr member key\0{Name}\0{Key}");

    private const int CharsMax = 8_192;

    // Unknown fields are ignored: a newer release may add some.
    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        RespectNullableAnnotations = true,
    };
}
