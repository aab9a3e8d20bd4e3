using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Identity.Jose;
using Growr.Hypercore.Crypto;

namespace Growr.Actors.Marketplace;

/// <summary>What a node says about itself. It is the only thing that is gossiped.</summary>
public sealed record NodeManifest
{
    public const string Type = "growr-node+jwt";
    public const int CharsMax = 4_096;
    public const int PeersMax = 8;
    public const int WitnessesMax = 8;
    public const int NameCharsMax = 120;

    [JsonPropertyName("iss")]
    public required string Did { get; init; }

    public required string Network { get; init; }

    /// <summary>Of two manifests of a node, the one with the higher number counts.</summary>
    [JsonRequired]
    public long Seq { get; init; }

    [JsonRequired]
    public long Iat { get; init; }

    [JsonRequired]
    public long Exp { get; init; }

    public string Name { get; init => field = TypedText.OneLine(value); } = "";

    /// <summary>The did:web that the node claims.</summary>
    public string? Web { get; init; }

    public string? Release { get; init; }

    public bool Mirror { get; init; }

    /// <summary>True asks whoever holds this manifest not to pass it on.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Unlisted { get; init; }

    public IReadOnlyList<NodePeer> Peers { get; init; } = [];

    public IReadOnlyList<string> Witnesses { get; init; } = [];

    public OrganizationSet Organizations { get; init; } = OrganizationSet.Empty;

    /// <summary>The signed text, which is passed on unchanged.</summary>
    [JsonIgnore]
    public string Text { get; private init; } = "";

    [JsonIgnore]
    public DateTimeOffset ExpiresAt => DateTimeOffset.FromUnixTimeSeconds(Exp);

    public bool HasKey(PublicKey key) => Peers.Any(peer => peer.Key == key);

    /// <summary>Whether it is time to sign it again, also because the clock was set back.</summary>
    public bool IsDue(DateTimeOffset now) => now.ToUnixTimeSeconds() - Iat is >= RenewalSeconds or < -AheadSecondsMax;

    /// <summary>Signs this content. Its number is the time, so it also grows after a restore.</summary>
    public NodeManifest Sign(ISigner signer, DateTimeOffset now, long highestSeq = 0)
    {
        var (seq, seconds) = (Math.Max(now.ToUnixTimeMilliseconds(), highestSeq + 1), now.ToUnixTimeSeconds());
        var dated = this with { Seq = seq, Iat = seconds, Exp = seconds + LifetimeSeconds };
        return dated with { Text = SignedForm.Sign(Type, dated, signer) };
    }

    /// <summary>Whether two manifests differ only in their number and times.</summary>
    public bool SaysTheSameAs(NodeManifest other) =>
        (Network, Name, Web, Release, Mirror, Unlisted, Organizations)
            == (other.Network, other.Name, other.Web, other.Release, other.Mirror, other.Unlisted, other.Organizations)
        && Peers.SequenceEqual(other.Peers) && Witnesses.SequenceEqual(other.Witnesses);

    /// <summary>Reads a manifest of a network that is in force.</summary>
    public static bool TryRead(
        string text, string network, DateTimeOffset now, [NotNullWhen(true)] out NodeManifest? manifest) =>
        TryRead(text, out manifest) && manifest.Network == network && manifest.IsInForce(now);

    /// <summary>Reads a genuine manifest of any network and time.</summary>
    public static bool TryRead(string text, [NotNullWhen(true)] out NodeManifest? manifest)
    {
        manifest = SignedForm.TryRead<NodeManifest>(text, Type, CharsMax, out var read) && read.IsWellFormed()
            ? read with { Text = text }
            : null;
        return manifest is not null;
    }

    public static NodeManifest ReadStored(string text) =>
        SignedForm.ReadStored<NodeManifest>(text) with { Text = text };

    public bool IsInForce(DateTimeOffset now) => now < ExpiresAt && Iat <= now.ToUnixTimeSeconds() + AheadSecondsMax;

    /// <summary>The key under whose discovery key the listed nodes of a network announce themselves.</summary>
    public static CoreKey TopicOf(string network) =>
        new(SHA256.HashData(Encoding.UTF8.GetBytes($"growr network\0{network}")));

    private bool IsWellFormed() =>
        Seq is >= 0 and < 1L << 53 && Iat is >= 0 and < 1L << 36 && Exp > Iat && Exp <= Iat + LifetimeSeconds
        && Name.Length <= NameCharsMax && Peers.Count <= PeersMax
        && Witnesses.Count <= WitnessesMax && Witnesses.All(SignedForm.IsDid)
        && Organizations is { Count: >= 0 and <= OrganizationSet.CountMax, Digest.Length: 64 };

    private const long LifetimeSeconds = 30 * TimeSpan.SecondsPerDay;
    private const long RenewalSeconds = 7 * TimeSpan.SecondsPerDay;
    private const long AheadSecondsMax = TimeSpan.SecondsPerHour;
}

/// <summary>One process of a node.</summary>
/// <param name="Key">The key that it proves in handshakes.</param>
/// <param name="Tcp">Where it can be dialled, as HOST:PORT.</param>
/// <param name="Dht">True if it can be dialled by its key.</param>
public sealed record NodePeer(PublicKey Key, string? Tcp = null, bool Dht = false);
