using System.Collections.Immutable;
using System.Security.Cryptography;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Custody;

namespace Growr.Node.Custody;

/// <summary>
/// Keys of persons, one file each in the folder <c>custody</c>, apart from the journal and to be backed up apart from it: whose file is
/// destroyed, and gone from the backups of keys, cannot be read any more wherever copies of the journal are. In a cluster they are in a table.
/// </summary>
internal sealed class PersonKeyFiles(KeyStore root, ICustody custody) : IPersonKeys
{
    /// <param name="root">The node's secret.</param>
    /// <param name="folder">Where the files are.</param>
    public PersonKeyFiles(KeyStore root, string folder) : this(root, new CustodyFolder(folder)) { }

    /// <summary>The keys of organizations, which wrap persons' keys.</summary>
    public KeyRing Ring { get; } = new(root, custody);

    /// <summary>Where they are kept.</summary>
    public ICustody Custody => custody;

    /// <summary>Learns what other members of a cluster have changed, and clears away keys that were destroyed.</summary>
    public void Refresh()
    {
        Ring.Refresh();
        (custody as CustodyRows)?.Clean();
    }

    public PersonKey? Find(TenantId tenant, ActorId person, string keyId)
    {
        for (WrappedKey? before = null; ;)
        {
            if (Keys(tenant, person).FirstOrDefault(key => key.Id == keyId) is not { } wrapped) return null;
            try { return Open(tenant, person.Value, wrapped); }
            // A rotation has wrapped it anew meanwhile, and destroyed what it was wrapped with.
            catch (CryptographicException) when (wrapped != before) { before = wrapped; }
        }
    }

    public PersonKey Add(TenantId tenant, ActorId person)
    {
        Ring.NewestOf(tenant);      // when it is the first, it is made by a change of its own
        var added = Change(keys =>
        {
            var made = KeyRing.Using(RandomNumberGenerator.GetBytes(Envelope.KeyBytes), key => Wrap(tenant, person.Value, $"pk-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8))}", key));
            keys.Write(NameOf(tenant, person), new PersonKeyring(person.Value, Keys(tenant, person).Add(made)));
            return made;
        });
        return Open(tenant, person.Value, added);
    }

    public void Destroy(TenantId tenant, ActorId person, string keyId) => Change(keys =>
    {
        var known = Keys(tenant, person);
        var left = known.RemoveAll(key => key.Id == keyId);
        if (left.IsEmpty) keys.Destroy(NameOf(tenant, person));
        else if (left.Length < known.Length) keys.Write(NameOf(tenant, person), new PersonKeyring(person.Value, left));
        return left;
    });

    /// <summary>Destroys all keys under one name, also those that a crash has left unused.</summary>
    public void DestroyAll(TenantId tenant, ActorId holder)
    {
        foreach (var key in Keys(tenant, holder))
            Destroy(tenant, holder, key.Id);
    }

    /// <summary>A new data key for an organization; every person's key is wrapped anew, and the old data keys are destroyed. A cut is made good by calling again.</summary>
    /// <param name="tenant">Which.</param>
    /// <param name="sealOthersAnew">Does the same to everything else that the organization's keys seal.</param>
    public Task RotateTenantAsync(TenantId tenant, Func<Task> sealOthersAnew)
    {
        Ring.Add(tenant);
        return FinishRotationAsync(tenant, sealOthersAnew);
    }

    /// <summary>The same with the newest key that the organization already has.</summary>
    public async Task FinishRotationAsync(TenantId tenant, Func<Task> sealOthersAnew)
    {
        var id = Ring.NewestOf(tenant);
        Change(keys =>
        {
            foreach (var name in keys.NamesIn(Named(tenant.Value)))
            {
                var person = custody.Read<PersonKeyring>(name)!.Content;
                keys.Write(name, person with
                {
                    Keys = [.. person.Keys.Select(key => KeyRing.Using(Opened(tenant, person.Person, key), plain => Wrap(tenant, person.Person, key.Id, plain)))],
                });
            }
            return id;
        });
        await sealOthersAnew();
        Ring.KeepFrom(tenant, id);
    }

    /// <summary>Destroys the keys of an organization and of all its people, for good.</summary>
    public void DestroyAll(TenantId tenant)
    {
        Ring.Destroy(tenant);
        DestroyPeople(tenant);
    }

    /// <summary>The same for an organization that may arrive again.</summary>
    public void Remove(TenantId tenant)
    {
        Ring.Remove(tenant);
        DestroyPeople(tenant);
    }

    /// <summary>Takes the keys of an organization and its people from another custody, with some seeds.</summary>
    public void Adopt(PersonKeyFiles source, TenantId tenant, IEnumerable<string> seeds)
    {
        Ring.Adopt(source.Ring, tenant, seeds);
        AdoptPeople(source, tenant, _ => true);
    }

    /// <summary>Takes the keys of some people from another custody that has the same data keys.</summary>
    public void AdoptPeople(PersonKeyFiles source, TenantId tenant, Func<ActorId, bool> isMeant)
    {
        // One at a time: people of other organizations wait for their keys meanwhile.
        foreach (var person in source.PeopleOf(tenant).Where(isMeant))
        {
            var own = new PersonKeyring(person.Value, source.Keys(tenant, person));
            custody.Change(keys => keys.Write(NameOf(tenant, person), own));
        }
    }

    /// <summary>Those who have keys.</summary>
    public IEnumerable<ActorId> PeopleOf(TenantId tenant) => custody.Change(keys => keys.NamesIn(FolderOf(tenant)))
        .Select(name => custody.Read<PersonKeyring>(name)?.Content).OfType<PersonKeyring>()
        .Select(person => new ActorId(person.Person));

    /// <summary>Whether a person has keys, and all of them open.</summary>
    public bool AreSound(TenantId tenant, ActorId person) => Keys(tenant, person) is { IsEmpty: false } keys
        && keys.All(key => KeyRing.Opens(() => KeyRing.Using(Opened(tenant, person.Value, key), _ => true)));

    public void DestroyOf(TenantId tenant, ActorId person) => custody.Change(keys =>
    {
        keys.Destroy(NameOf(tenant, person));
        return person;
    });

    /// <summary>Where the keys of an organization's people are.</summary>
    public static string FolderOf(TenantId tenant) => Named(tenant.Value);

    private void DestroyPeople(TenantId tenant)
    {
        // One at a time: people of other organizations wait for their keys meanwhile.
        foreach (var name in custody.Change(keys => keys.NamesIn(Named(tenant.Value))))
            custody.Change(keys =>
            {
                keys.Destroy(name);
                return name;
            });
    }

    /// <summary>A new master key for the node.</summary>
    public void RotateMaster() => Ring.RotateMaster();

    private T Change<T>(Func<ICustodyChange, T> change) => custody.Change(keys =>
    {
        // From now on no other member makes or destroys a key, so none is wrapped with one that is about to go.
        Ring.Refresh();
        return change(keys);
    });

    private ImmutableArray<WrappedKey> Keys(TenantId tenant, ActorId person) => custody.Read<PersonKeyring>(NameOf(tenant, person))?.Content.Keys ?? [];

    private PersonKey Open(TenantId tenant, string person, WrappedKey wrapped) => new(wrapped.Id, Opened(tenant, person, wrapped));

    private byte[] Opened(TenantId tenant, string person, WrappedKey wrapped) =>
        Ring.With(tenant, wrapped.Box.KeyId, data => KeyRing.Open(data, Place(wrapped.Box.KeyId, tenant, person, wrapped.Id), wrapped));

    private WrappedKey Wrap(TenantId tenant, string person, string id, byte[] key)
    {
        var wrapping = Ring.NewestOf(tenant);
        return new WrappedKey(id, Ring.With(tenant, wrapping, data => KeyRing.Seal(data, wrapping, Place(wrapping, tenant, person, id), key)));
    }

    private static string Place(string wrapping, TenantId tenant, string person, string id) => Envelope.Place("wrap", wrapping, tenant.Value, person, id);

    private static string NameOf(TenantId tenant, ActorId person) => $"{Named(tenant.Value)}/{Named(person.Value)}.json";

    // Ids may hold what a file's name may not.
    private static string Named(string id) => Convert.ToHexStringLower(ShortHashes.Sha256(id).AsSpan(0, 16));

    private sealed record PersonKeyring(string Person, ImmutableArray<WrappedKey> Keys);
}
