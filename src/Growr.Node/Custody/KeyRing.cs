using System.Collections.Immutable;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Custody;
using Growr.Hypercore.Crypto;

namespace Growr.Node.Custody;

/// <summary>A key under the key of the layer above it.</summary>
internal sealed record WrappedKey(string Id, SealedBox Box);

/// <summary>
/// The upper layers of keys: the node's secret wraps the master key, and the master key wraps a data key for each organization. Rotating
/// the master key wraps the others anew and touches nothing else. Safe for many threads: who only opens a key waits for nobody, and reads no file.
/// </summary>
internal sealed class KeyRing(KeyStore root, ICustody custody)
{
    private readonly Lock _turn = new();
    // Replaced whole, so each reader has keys that belong together.
    private volatile Kept<Rings> _known = WithSeedsIn(root, Newest(custody));
    // An opened key goes with its wrapped form, which the node's secret in the same memory would open anyway.
    private readonly ConditionalWeakTable<WrappedKey, byte[]> _opened = [];

    /// <param name="root">The node's secret.</param>
    /// <param name="path">The file that has the keys.</param>
    public KeyRing(KeyStore root, string path) : this(root, new CustodyFolder(Path.GetDirectoryName(path)!)) { }

    /// <summary>Whether other members of a cluster change the keys, too.</summary>
    public bool IsShared => custody.IsShared;

    /// <summary>
    /// All data keys in a copy of the keys, as <c>organization/key</c>; several for one that is rotated.
    /// </summary>
    public static IReadOnlyList<string> DataKeysIn(ICustody copy) => [.. Newest(copy).Content.Tenants
        .SelectMany(pair => pair.Value.Select(key => $"{pair.Key}/{key.Id}"))];

    /// <summary>Tells an older data key of an organization from a newer one.</summary>
    public static int NumberOf(string id) => int.Parse(id.AsSpan(id.LastIndexOf('-') + 1), CultureInfo.InvariantCulture);

    /// <summary>Learns which keys other members of a cluster have made or destroyed.</summary>
    public void Refresh()
    {
        if (custody.Read<Rings>(Name, _known.Version) is { } newer) Use(newer);
    }

    /// <summary>Id of the newest data key of an organization; made when there is none.</summary>
    public string NewestOf(TenantId tenant) => (_known.Content.Tenants.TryGetValue(tenant.Value, out var keys) && !keys.IsEmpty
        ? keys
        : Change(rings => rings.Tenants.GetValueOrDefault(tenant.Value, []).Length > 0 ? rings : WithNext(rings, tenant)).Tenants[tenant.Value])[^1].Id;

    /// <summary>Does something with a data key, which is cleared afterwards.</summary>
    /// <exception cref="CryptographicException">There is no such key any more, or the file does not belong to this node's secret.</exception>
    public T With<T>(TenantId tenant, string id, Func<byte[], T> use)
    {
        if (Find(_known.Content, tenant, id) is null) Refresh();
        var rings = _known.Content;
        var wrapped = Find(rings, tenant, id) ?? throw Gone(tenant, id);
        return Using([.. _opened.GetValue(wrapped, _ => With(rings, tenant, id, key => key.ToArray()))], use);
    }

    /// <summary>Tries an organization's data keys and seeds. A master key that does not open is not its fault.
    /// </summary>
    /// <exception cref="CryptographicException">One of them is damaged.</exception>
    public void RequireSound(TenantId tenant)
    {
        var rings = _known.Content;
        if (!MastersOpen(rings)) return;
        OpenDataKeys(rings, tenant);
        foreach (var seed in (rings.Seeds ?? []).GetValueOrDefault(tenant.Value, []))
            CryptographicOperations.ZeroMemory(
                Using(Root(), secret => Open(secret, Place(RootId, "seed", seed.Id), seed)));
    }

    /// <summary>Somebody whose stored data key is damaged. Null if there is none, or a master key is damaged.</summary>
    public TenantId? FindOwnerOfDamagedKey()
    {
        var rings = Newest(custody).Content;
        if (!MastersOpen(rings)) return null;
        foreach (var owner in rings.Tenants.Keys.Select(id => new TenantId(id)))
            try { OpenDataKeys(rings, owner); }
            catch (CryptographicException) { return owner; }
        return null;
    }

    private void OpenDataKeys(Rings rings, TenantId tenant)
    {
        foreach (var key in rings.Tenants.GetValueOrDefault(tenant.Value, [])) With(rings, tenant, key.Id, _ => true);
    }

    /// <summary>Whether the node's secret opens the master keys.</summary>
    public bool MastersOpen() => MastersOpen(_known.Content);

    private bool MastersOpen(Rings rings) => rings.Masters.All(master => Using(Root(), secret =>
        Envelope.TryOpen(secret, Place(RootId, "node", master.Id), master.Box, out var opened)
        && Using(opened, _ => true)));

    /// <summary>Whether an organization still has a data key that a rotation has replaced.</summary>
    public bool HasOlderKeys(TenantId tenant) => DataKeysOf(tenant).Count > 1;

    /// <summary>A further data key of an organization, from now on its newest.</summary>
    public string Add(TenantId tenant) => Change(rings => WithNext(rings, tenant)).Tenants[tenant.Value][^1].Id;

    /// <summary>Destroys the data keys of an organization that are older than one: nothing is sealed with them any more.</summary>
    public void KeepFrom(TenantId tenant, string id) => Change(rings =>
    {
        var known = rings.Tenants[tenant.Value];
        // Another rotation, begun later, may have destroyed it already.
        return known.FirstOrDefault(key => key.Id == id) is { } oldest && oldest != known[0]
            ? rings with { Tenants = rings.Tenants.SetItem(tenant.Value, known[known.IndexOf(oldest)..]) }
            : rings;
    });

    /// <summary>Destroys all data keys of an organization. Its empty entry stays, and it never gets another.</summary>
    public void Destroy(TenantId tenant) => Change(rings =>
        DestroyedIn(rings).Contains(tenant) ? rings : Without(rings, tenant) with
        {
            Tenants = rings.Tenants.SetItem(tenant.Value, []),
        });

    /// <summary>Takes an organization's data keys and some <see cref="OrganizationSeeds"/> from another ring.</summary>
    public void Adopt(KeyRing source, TenantId tenant, IEnumerable<string> seeds)
    {
        Change(known =>
        {
            var rings = Without(known.Masters.IsEmpty ? known with { Masters = [FirstMaster()] } : known, tenant);
            var master = rings.Masters[^1].Id;
            var keys = source.DataKeysOf(tenant).Select(id => new WrappedKey(id, source.With(tenant, id, key =>
                WithMaster(rings, master, wrapping => Seal(wrapping, master, Place(master, tenant.Value, id), key)))));
            var wrapped = seeds.Select(name => new WrappedKey(name, Using(source.SeedOf(name), seed =>
                Using(Root(), secret => Seal(secret, RootId, Place(RootId, "seed", name), seed)))));
            return rings with
            {
                // An empty entry would mean that it was deleted.
                Tenants = source.DataKeysOf(tenant) is [] ? rings.Tenants : rings.Tenants.Add(tenant.Value, [.. keys]),
                Seeds = (rings.Seeds ?? []).Add(tenant.Value, [.. wrapped]),
            };
        });
    }

    /// <summary>Takes from another ring the data keys of an organization that are missing or damaged here, and its
    /// damaged seeds.</summary>
    /// <exception cref="CryptographicException">The rings have different keys under one name.</exception>
    public void Complete(KeyRing source, TenantId tenant) => Change(known =>
    {
        if (DestroyedIn(known).Contains(tenant)) throw new CryptographicException($"{tenant} was deleted.");
        var rings = known.Masters.IsEmpty ? known with { Masters = [FirstMaster()] } : known;
        var master = rings.Masters[^1].Id;
        var keys = rings.Tenants.GetValueOrDefault(tenant.Value, []).ToDictionary(key => key.Id);
        foreach (var id in source.DataKeysOf(tenant))
            if (!Opens(() => With(rings, tenant, id, _ => true)))
                keys[id] = new(id, source.With(tenant, id, key => WithMaster(
                    rings, master, wrapping => Seal(wrapping, master, Place(master, tenant.Value, id), key))));
            else if (!With(rings, tenant, id, own => source.With(tenant, id, other => own.SequenceEqual(other))))
                throw new CryptographicException($"It has another data key {id}.");
        return keys.Count == 0 ? known : rings with
        {
            Tenants = rings.Tenants.SetItem(tenant.Value, [.. keys.Values.OrderBy(key => NumberOf(key.Id))]),
            Seeds = rings.Seeds?.TryGetValue(tenant.Value, out var seeds) == true
                ? rings.Seeds.SetItem(tenant.Value, [.. seeds.Select(Sound)])
                : rings.Seeds,
        };

        WrappedKey Sound(WrappedKey seed) => Using(Root(), secret =>
        {
            var place = Place(RootId, "seed", seed.Id);
            return !source.SeedsOf(tenant).Contains(seed.Id) || Opens(() => Using(Open(secret, place, seed), _ => true))
                ? seed
                : new(seed.Id, Using(source.SeedOf(seed.Id), plain => Seal(secret, RootId, place, plain)));
        });
    });

    internal static bool Opens(Func<bool> open)
    {
        try { return open(); }
        catch (CryptographicException) { return false; }
    }

    /// <summary>Forgets the keys of an organization that may arrive again.</summary>
    public void Remove(TenantId tenant) => Change(rings => Without(rings, tenant));

    /// <summary>The names of the seeds that an organization has brought along.</summary>
    public IEnumerable<string> SeedsOf(TenantId tenant) =>
        (_known.Content.Seeds ?? []).GetValueOrDefault(tenant.Value, []).Select(seed => seed.Id);

    /// <summary>All who have data keys or seeds.</summary>
    public IEnumerable<TenantId> Owners =>
        _known.Content.Tenants.Keys.Union((_known.Content.Seeds ?? []).Keys).Select(id => new TenantId(id));

    private List<string> DataKeysOf(TenantId tenant) =>
        [.. _known.Content.Tenants.GetValueOrDefault(tenant.Value, []).Select(key => key.Id).OrderBy(NumberOf)];

    private static Rings Without(Rings rings, TenantId tenant) =>
        rings with { Tenants = rings.Tenants.Remove(tenant.Value), Seeds = rings.Seeds?.Remove(tenant.Value) };

    private static IEnumerable<WrappedKey> SeedsIn(Rings? rings) => (rings?.Seeds ?? []).Values.SelectMany(own => own);

    // Only new seeds are adopted, because the keys of the others are in use.
    private static Kept<Rings> WithSeedsIn(KeyStore keys, Kept<Rings> rings, Rings? before = null)
    {
        var seeds = SeedsIn(rings.Content).Except(SeedsIn(before));
        // The key that opens the seeds cannot be one of them.
        foreach (var wrapped in seeds.Where(seed => seed.Id != RootName))
            keys.Adopt(wrapped.Id, () => Using(
                Using(SeedOf(keys, RootName), secret => Open(secret, Place(RootId, "seed", wrapped.Id), wrapped)),
                seed => KeyPair.FromSeed(seed)));
        return rings;
    }

    /// <summary>The number of the newest key of each ring; the master's has no owner.</summary>
    public IEnumerable<(TenantId? Owner, int Number)> Generations()
    {
        Refresh();
        var rings = _known.Content;
        return rings.Tenants.Select(ring => (Owner: (TenantId?)new TenantId(ring.Key), Keys: ring.Value))
            .Prepend((Owner: null, Keys: rings.Masters)).Where(ring => !ring.Keys.IsEmpty)
            .Select(ring => (ring.Owner, NumberOf(ring.Keys[^1].Id)));
    }

    /// <summary>The organizations whose keys were all destroyed.</summary>
    public IEnumerable<TenantId> Destroyed => DestroyedIn(_known.Content);

    /// <summary>The same in a copy of the keys.</summary>
    public static IEnumerable<TenantId> DestroyedIn(ICustody copy) => DestroyedIn(Newest(copy).Content);

    private static IEnumerable<TenantId> DestroyedIn(Rings rings) =>
        rings.Tenants.Where(pair => pair.Value.IsEmpty).Select(pair => new TenantId(pair.Key));

    /// <summary>A new master key: every data key is wrapped anew, and the old master key is destroyed.</summary>
    public void RotateMaster() => Change(rings =>
    {
        var id = Next("mk", rings.Masters);
        var (made, key) = NewMaster(id);
        try
        {
            return new Rings([made], rings.Tenants.ToImmutableDictionary(pair => pair.Key, pair => pair.Value.Select(old =>
                With(rings, new TenantId(pair.Key), old.Id, data =>
                    new WrappedKey(old.Id, Seal(key, id, Place(id, pair.Key, old.Id), data)))).ToImmutableArray()))
            {
                Seeds = rings.Seeds,
            };
        }
        finally { CryptographicOperations.ZeroMemory(key); }
    });

    /// <summary>Changes the newest keys there are. Nobody gets them before they are stored: what a key sealed that was never stored is lost.</summary>
    private Rings Change(Func<Rings, Rings> change)
    {
        var changed = custody.Change(keys =>
        {
            var known = Newest(custody);
            var next = change(known.Content);
            return ReferenceEquals(next, known.Content) ? known : keys.Write(Name, next);
        });
        Use(changed);
        return changed.Content;
    }

    private void Use(Kept<Rings> rings)
    {
        lock (_turn)
            if (rings.Version > _known.Version) _known = WithSeedsIn(root, rings, _known.Content);
    }

    private static Kept<Rings> Newest(ICustody custody) => custody.Read<Rings>(Name)
        ?? new Kept<Rings>(new Rings([], ImmutableDictionary<string, ImmutableArray<WrappedKey>>.Empty), 0);

    private Rings WithNext(Rings known, TenantId tenant)
    {
        if (DestroyedIn(known).Contains(tenant)) throw new CryptographicException($"{tenant} was deleted.");
        var rings = known.Masters.IsEmpty ? known with { Masters = [FirstMaster()] } : known;
        var (keys, master) = (rings.Tenants.GetValueOrDefault(tenant.Value, []), rings.Masters[^1].Id);
        var id = Next("dk", keys);
        var made = Using(RandomNumberGenerator.GetBytes(Envelope.KeyBytes), key =>
            new WrappedKey(id, WithMaster(rings, master, wrapping => Seal(wrapping, master, Place(master, tenant.Value, id), key))));
        return rings with { Tenants = rings.Tenants.SetItem(tenant.Value, keys.Add(made)) };
    }

    private WrappedKey FirstMaster()
    {
        var (made, key) = NewMaster(Next("mk", []));
        CryptographicOperations.ZeroMemory(key);
        return made;
    }

    private (WrappedKey Made, byte[] Key) NewMaster(string id)
    {
        var key = RandomNumberGenerator.GetBytes(Envelope.KeyBytes);
        return (new WrappedKey(id, Using(Root(), secret => Seal(secret, RootId, Place(RootId, "node", id), key))), key);
    }

    private static WrappedKey? Find(Rings rings, TenantId tenant, string id) =>
        rings.Tenants.GetValueOrDefault(tenant.Value, []).FirstOrDefault(key => key.Id == id);

    private T With<T>(Rings rings, TenantId tenant, string id, Func<byte[], T> use) => Find(rings, tenant, id) is { } wrapped
        ? WithMaster(rings, wrapped.Box.KeyId, master => Using(Open(master, Place(wrapped.Box.KeyId, tenant.Value, id), wrapped), use))
        : throw Gone(tenant, id);

    private static CryptographicException Gone(TenantId tenant, string id) =>
        new($"Data key {id} of {tenant} is gone.");

    private T WithMaster<T>(Rings rings, string id, Func<byte[], T> use)
    {
        var wrapped = rings.Masters.FirstOrDefault(key => key.Id == id) ?? throw new CryptographicException($"Master key {id} is gone.");
        return Using(Using(Root(), secret => Open(secret, Place(RootId, "node", id), wrapped)), use);
    }

    private byte[] Root() => SeedOf(RootName);

    private byte[] SeedOf(string name) => SeedOf(root, name);

    private static byte[] SeedOf(KeyStore keys, string name)
    {
        var secret = new byte[KeyPair.SeedBytes];
        keys.Writer(name).KeyPair.CopySeed(secret);
        return secret;
    }

    internal static T Using<T>(byte[] ownedKey, Func<byte[], T> use)
    {
        try { return use(ownedKey); }
        finally { CryptographicOperations.ZeroMemory(ownedKey); }
    }

    internal static byte[] Open(byte[] key, string place, WrappedKey wrapped) => Envelope.TryOpen(key, place, wrapped.Box, out var opened)
        ? opened
        : throw new CryptographicException($"{wrapped.Id} cannot be opened with {wrapped.Box.KeyId}. Restore keys and data of the same node.");

    internal static SealedBox Seal(byte[] key, string keyId, string place, byte[] plain) =>
        Envelope.Seal(key, keyId, place, plain, RandomNumberGenerator.GetBytes(Envelope.NonceBytes));

    internal static string Next(string kind, ImmutableArray<WrappedKey> known) => string.Create(CultureInfo.InvariantCulture,
        $"{kind}-{(known.IsEmpty ? 1 : int.Parse(known[^1].Id.AsSpan(kind.Length + 1), CultureInfo.InvariantCulture) + 1)}");

    private static string Place(params string[] parts) => Envelope.Place("wrap", parts);

    private const string RootId = "root", RootName = "custody/root";
    internal const string Name = "keyring.json";

    private sealed record Rings(
        ImmutableArray<WrappedKey> Masters, ImmutableDictionary<string, ImmutableArray<WrappedKey>> Tenants)
    {
        /// <summary>By organization. They share the file with its data keys, so they cannot be lost unseen.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableDictionary<string, ImmutableArray<WrappedKey>>? Seeds { get; init; }
    }
}
