using System.Security.Cryptography;
using Growr.Actors.Feeds;
using Growr.Actors.Identity;
using Growr.Features.Operating;
using Growr.Hypercore.Crypto;
using Growr.Node.Custody;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// The keys of a copy have the form of a node's keys, so the same code stores, opens and checks them. Their secret is
/// random, and only wraps the organization's seeds and data keys.
/// </summary>
internal static class CopyKeys
{
    /// <summary>Keys that consist of a new secret.</summary>
    public static NodeKeys NewSecret(BackupNote note) => new(note.At, note.Node,
        new() { [KeyStore.FileName] = RandomNumberGenerator.GetBytes(Corestore.PrimaryKeyBytes) });

    /// <summary>Takes one organization's part of its host's keys.</summary>
    public static NodeKeys Extract(NodeKeys host, BackupNote note, TenantId tenant, int issuerKeys)
    {
        var copy = NewSecret(note);
        using var hostSecret = host.OpenSecret();
        using var secret = copy.OpenSecret();
        var source = new PersonKeyFiles(hostSecret, host);
        new PersonKeyFiles(secret, copy).Adopt(source, tenant, SeedNames(source.Ring, tenant, issuerKeys));
        copy.Erasures = [.. host.Erasures.Where(erasure => erasure.Tenant == tenant)];
        copy.Put(RepeatedErasures.ListName, [.. RepeatedErasures.In(host).Where(erasure => erasure.Tenant == tenant)]);
        copy.Put(RepeatedMoves.ListName, [.. RepeatedMoves.In(host).Where(move => move.Record.Tenant == tenant)]);
        if (host.IsOfDrill) copy.MarkAsDrill();
        return copy;
    }

    /// <summary>
    /// Gives the organization of a copy new keys for texts and PINs. They exist only in memory until its arrival stores
    /// them, so no former host knows them, and an interrupted arrival leaves nothing that needs them.
    /// </summary>
    /// <exception cref="UserError">These are the keys of a whole node, or they have too many renewals.</exception>
    public static void Renew(NodeKeys keys)
    {
        using var secret = keys.OpenSecret();
        var ring = new KeyRing(secret, keys);
        if (ring.Owners.ToList() is not [var tenant]
            || secret.Writer(OrganizationSeeds.IdentityOf(tenant)).KeyPair.PublicKey.ToHex() != keys.Node)
            throw new UserError("--new-keys is only for the copy of one organization. Write one with growr backup "
                + "--organization.", UserError.Usage);
        var number = ring.RenewalsOf(tenant).Count + 1;
        if (number > OrganizationSeeds.RenewalsMax)
            throw new UserError(
                $"An organization can get new keys only {OrganizationSeeds.RenewalsMax} times. Leave out --new-keys.");
        var name = OrganizationSeeds.Renewal(tenant, number);
        var seed = RandomNumberGenerator.GetBytes(KeyPair.SeedBytes);
        secret.Adopt(name, () => KeyPair.FromSeed(seed));
        ring.Adopt(ring, tenant, [.. ring.SeedsOf(tenant), name]);
    }

    /// <summary>Whether two secrets, with the seeds of their rings, have the same key under a name.</summary>
    public static bool Share(KeyStore copy, KeyStore host, string name) =>
        copy.Writer(name).CoreKey == host.Writer(name).CoreKey;

    /// <exception cref="InvalidDataException">They name somebody else, or lack a seed.</exception>
    public static void RequireOwn(NodeKeys keys, TenantId tenant)
    {
        using var secret = keys.OpenSecret();
        var ring = new KeyRing(secret, keys);
        var seeds = ring.SeedsOf(tenant).ToHashSet();
        var owners = ring.Owners
            .Concat(keys.Erasures.Concat(RepeatedErasures.In(keys)).Select(erasure => erasure.Tenant))
            .Concat(RepeatedMoves.In(keys).Select(move => move.Record.Tenant));
        if (owners.Any(owner => owner != tenant) || ring.Destroyed.Any()
            || !seeds.IsSubsetOf(SeedNames(ring, tenant, IdentityLimits.IssuerKeysMax + seeds.Count))
            || !keys.Files.Keys.All(path => IsOwn(path, tenant)))
            throw new InvalidDataException("It has keys that are not the organization's.");
        if (!seeds.IsSupersetOf(OrganizationSeeds.NamesOf(tenant, issuerKeys: 1))
            || secret.Writer(OrganizationSeeds.IdentityOf(tenant)).KeyPair.PublicKey.ToHex() != keys.Node)
            throw new InvalidDataException("It lacks the organization's own keys.");
    }

    /// <summary>Adds what a copy says about erasures and damage to the lists of its new host.</summary>
    /// <param name="copy">The lists that the check has made.</param>
    /// <param name="host">Gets them.</param>
    /// <param name="isMember">People are erased by their ID alone, so a copy may name only its own.</param>
    public static void AddLists(NodeKeys copy, ICustody host, Func<ActorId, bool> isMember)
    {
        Add(NodeKeys.ErasuresName, copy.Erasures);
        Add(NodeKeys.AcceptedName, copy.AcceptedDamage);
        Add(RepeatedMoves.ListName, RepeatedMoves.In(copy));
        Add(RepeatedErasures.ListName, [.. RepeatedErasures.In(copy).Where(erasure => isMember(erasure.Person))]);

        void Add<T>(string name, IReadOnlyList<T> entries)
        {
            if (entries is not [])
                host.Change(keys => keys.Write(name, (host.Read<T[]>(name)?.Content ?? []).Union(entries).ToArray()));
        }
    }

    private static IEnumerable<string> SeedNames(KeyRing ring, TenantId tenant, int issuerKeys) =>
        OrganizationSeeds.NamesOf(tenant, issuerKeys).Concat(ring.RenewalsOf(tenant));

    private static bool IsOwn(string path, TenantId tenant) => path.Split('/') switch
    {
        [KeyStore.FileName] => true,
        [NodeFolder.CustodyName, var name] => name is KeyRing.Name or NodeKeys.ErasuresName
            or RepeatedErasures.ListName or RepeatedMoves.ListName or DrillMark.Name,
        [NodeFolder.CustodyName, var folder, _] => folder == PersonKeyFiles.FolderOf(tenant),
        _ => false,
    };
}
