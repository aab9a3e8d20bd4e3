using System.Collections.Concurrent;
using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;

namespace Growr.Node.Running;

/// <summary>
/// Under which names the organizations of this node issue, and with which keys. Where others reach the node an organization is a did:web, whose document is served
/// and whose keys may change; elsewhere it is a did:key. What it issued as a did:key before stays good: that key verifies for it, too.
/// </summary>
internal sealed class IssuerIdentities(KeyStore keys, string publicUrl, Func<TenantId, bool> hasArrived)
{
    private readonly ConcurrentDictionary<TenantId, ImmutableArray<DateTimeOffset>> _retiredAt = new();
    private readonly ConcurrentDictionary<string, TenantId> _organizations = new();
    private readonly ConcurrentDictionary<TenantId, Names> _names = new();

    /// <summary>An organization that has moved is a foreign issuer for its former neighbours.</summary>
    public required Func<TenantId, bool> HasMoved { private get; init; }

    /// <summary>The number of an organization's first issuer key at this host. Former hosts have the others.</summary>
    public required Func<TenantId, int> FirstKeyOf { get; init; }

    /// <summary>The key an organization verifies and signs papers with, which is its name.</summary>
    public ISigner KeyOf(TenantId tenant) => SignerOf($"did/{tenant}", _names.GetValueOrDefault(tenant)?.KeyId);

    /// <summary>What an organization issued with at a time, as the name it has now.</summary>
    public ISigner IssuerOf(TenantId tenant, DateTimeOffset at)
    {
        if (WebNameOf(tenant) is not { } did) return KeyOf(tenant);
        var number = Math.Max(RetiredAt(tenant).Count(end => end <= at), FirstKeyOf(tenant));
        return SignerOf(KeyName(tenant, number), MethodId(did, number));
    }

    /// <summary>The organization's did:web; null where nobody else reaches the node.</summary>
    public string? WebNameOf(TenantId tenant) =>
        _names.TryGetValue(tenant, out var names) ? names.Web : WebName("orgs", tenant.Value);

    /// <summary>Takes over which keys an organization has had, unless more are known.</summary>
    public void Use(TenantId tenant, IssuerKeys known)
    {
        _retiredAt.AddOrUpdate(tenant, known.RetiredAt,
            (_, before) => before.Length > known.RetiredAt.Length ? before : known.RetiredAt);
        _names[tenant] = new Names(KeyOf(tenant).KeyId, WebNameOf(tenant));
        _organizations[KeyOf(tenant).Did()] = tenant;
        if (WebNameOf(tenant) is { } did) _organizations[did] = tenant;
    }

    /// <summary>Whose name a DID is; null for others than organizations of this node.</summary>
    /// <remarks>
    /// A did:web of any host counts if it ends with an organization's ID, because the node may have had that address.
    /// A stored list of names would lack the addresses that it had under earlier releases.
    /// Only its own keys verify under such a name. A copy can claim the ID of any issuer, so the former names of an
    /// organization that has arrived count only when it asks itself.
    /// </remarks>
    public TenantId? OrganizationOf(string did, TenantId? asker = null) =>
        OwnerOf(did, asker) is { } tenant && _names.ContainsKey(tenant) && !HasMoved(tenant) ? tenant : null;

    /// <summary>The same, but also for an organization that has moved away or was deleted.</summary>
    public TenantId? OwnerOf(string did, TenantId? asker = null) =>
        _organizations.TryGetValue(did, out var tenant) ? tenant
        : did.Split(':') is ["did", "web", _, .., "orgs", var id] && Ids.IsValid(id) && _names.ContainsKey(new(id))
            && (asker?.Value == id || !hasArrived(new(id)))
            ? new TenantId(id)
            : null;

    /// <summary>A deleted organization has no document.</summary>
    public void Forget(TenantId tenant)
    {
        _retiredAt.TryRemove(tenant, out _);
        _names.TryRemove(tenant, out _);
    }

    /// <summary>The document of an organization's did:web; null where it has none.</summary>
    public DidDocument? DocumentOf(TenantId tenant) => WebNameOf(tenant) is { } did ? Resolve(did) : null;

    /// <summary>The document of a present or former did:web of an organization here; null for other DIDs.</summary>
    public DidDocument? Resolve(string did, TenantId? asker = null)
    {
        if (!did.StartsWith(DidWeb.Prefix, StringComparison.Ordinal) || OrganizationOf(did, asker) is not { } tenant
            || !_retiredAt.ContainsKey(tenant))
            return null;
        var retired = RetiredAt(tenant);
        var listed = KeyNumbersOf(tenant).Where(number => number >= FirstKeyOf(tenant));
        return new DidDocument(did, [.. listed.Select(number =>
            new VerificationMethod(MethodId(did, number), VerificationKey.Of(keys.Writer(KeyName(tenant, number)).KeyPair.PublicKey), number < retired.Length ? After(retired[number]) : null, IsForAssertions: true))]);
    }

    /// <summary>Whether a former host could have signed in an organization's name with a key.</summary>
    public bool IsExposed(TenantId tenant, string issuer, string keyId) =>
        FirstKeyOf(tenant) > 0 && Resolve(issuer, tenant)?.Methods.Any(one => one.Id == keyId) != true;

    /// <summary>All keys with which an organization has signed credentials, each as a did:key.</summary>
    public ImmutableArray<string> KeysOf(TenantId tenant) =>
    [
        KeyOf(tenant).Did(),
        .. KeyNumbersOf(tenant).Select(number => SignerOf(KeyName(tenant, number), keyId: null).Did()),
    ];

    private Ed25519Signer SignerOf(string name, string? keyId)
    {
        var writer = keys.Writer(name);
        return new(writer.Manifest.Signers[0].PublicKey, () => writer.KeyPair, keyId);
    }

    /// <summary>The key that signs the node's manifest. Other nodes know it by the did:key of this.</summary>
    public static ISigner KeyOfNode(KeyStore keys) => new Ed25519Signer(keys.Writer("node-did").KeyPair);

    /// <summary>The document of the node itself; null where nobody else reaches it.</summary>
    public DidDocument? DocumentOfNode() => WebName() is { } did
        ? new DidDocument(did, [new VerificationMethod(MethodId(did, 0), KeyOfNode(keys).Key, null, IsForAssertions: true)])
        : null;

    private string? WebName(params ReadOnlySpan<string> below) =>
        publicUrl != NodeSettings.PublicUrlDefault && DidWeb.TryName(new Uri(publicUrl), out var did, below) ? did : null;

    private IEnumerable<int> KeyNumbersOf(TenantId tenant) => Enumerable
        .Range(0, Math.Max(RetiredAt(tenant).Length, FirstKeyOf(tenant)) + 1).TakeLast(IdentityLimits.IssuerKeysMax);

    private ImmutableArray<DateTimeOffset> RetiredAt(TenantId tenant) => _retiredAt.GetValueOrDefault(tenant, []);

    // Credentials and documents tell whole seconds: one of the last second must not seem to come after its key's end.
    private static DateTimeOffset After(DateTimeOffset end) => DateTimeOffset.FromUnixTimeSeconds(end.ToUnixTimeSeconds() + 1);

    private static string KeyName(TenantId tenant, int number) => $"issuer/{tenant}/{number}";

    private static string MethodId(string did, int number) => $"{did}#key-{number + 1}";

    /// <summary>They never change, and each application needs them several times.</summary>
    private sealed record Names(string KeyId, string? Web);
}
