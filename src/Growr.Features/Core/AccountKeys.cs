using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Custody;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Node.Custody;

namespace Growr.Features.Core;

/// <summary>
/// Seals what tells who a person is with the data key of her organization, and makes the keyed hashes by which contacts are found with keys that derive from
/// the node's secret: the tables alone show nobody, and let nobody guess PINs.
/// </summary>
/// <remarks>The node's keys stay behind when an organization moves. What must travel uses <c>Of</c>.</remarks>
internal sealed class AccountKeys(KeyStore keys, KeyRing ring, KeyOwners? owners = null)
{
    private readonly KeySet _shared = new(keys, owner: null);
    private readonly KeyOwners _owners = owners ?? KeyOwners.None;
    private readonly ConcurrentDictionary<TenantId, OrganizationKeys> _organizations = [];

    /// <summary>The keys of an organization. People without one get the node's.</summary>
    public OrganizationKeys Of(TenantId tenant)
    {
        if (_organizations.TryGetValue(tenant, out var known)) return known;
        var isOfNode = tenant == MembershipRules.Node || tenant == Caller.Public.Tenant;
        if (isOfNode || _owners.Find(tenant) is not { } organization) return new(_shared);
        if (!organization.HasOwnKeys) return _organizations.GetOrAdd(tenant, new OrganizationKeys(_shared));
        var own = new KeySet(keys, tenant, RenewalsOf(tenant));
        var carried = new CarriedAnswers(own, () => _owners.CarriedBy(tenant));
        return _organizations.GetOrAdd(tenant, new OrganizationKeys(own, carried));
    }

    /// <summary>An older organization gets keys of its own when it goes back to a backup.</summary>
    public void Forget(TenantId tenant) => _organizations.TryRemove(tenant, out _);

    /// <summary>The keys of the organization with the ID in a row.</summary>
    public OrganizationKeys Of(string tenant) => Of(new TenantId(tenant));

    /// <summary>How often an organization's keys for texts and PINs were replaced.</summary>
    public int RenewalsOf(TenantId tenant) => ring.RenewalsOf(tenant).Count;

    /// <summary>A <see cref="SealedBox"/> in UTF-8. It opens in this row and field alone.</summary>
    public byte[] Seal(ISealedRow row, string field, string text)
    {
        var tenant = new TenantId(row.TenantId);
        var id = ring.NewestOf(tenant);
        return JsonSerializer.SerializeToUtf8Bytes(ring.With(tenant, id, key => KeyRing.Seal(key, id, Place(row, field, id), Encoding.UTF8.GetBytes(text))), BoxForm);
    }

    /// <exception cref="CryptographicException">Damaged, moved from another place, or sealed with a key that is gone.</exception>
    public string Open(ISealedRow row, string field, byte[] box)
    {
        // Until organizations had keys for this, boxes were nonce, cipher text and tag, under the node's.
        if (!box.AsSpan().StartsWith(BoxStart)) return _shared.Open(row.Id, field, box);
        var known = JsonSerializer.Deserialize<SealedBox>(box, BoxForm)!;
        return ring.With(new TenantId(row.TenantId), known.KeyId, key => Encoding.UTF8.GetString(KeyRing.Open(key, Place(row, field, known.KeyId), new WrappedKey($"The {field} of user {row.Id}", known))));
    }

    /// <summary>The id of the data key that sealed a box; null for the node's key, and for an empty box.</summary>
    public static string? KeyOf(byte[] box) => box.AsSpan().StartsWith(BoxStart) ? JsonSerializer.Deserialize<SealedBox>(box, BoxForm)!.KeyId : null;

    /// <summary>
    /// For a command, which must be the same when it is sent again: the nonce follows from what is sealed and where, so all it shows is that a text came twice.
    /// </summary>
    public string SealAlike(string place, string field, string text) => _shared.SealAlike(place, field, text);

    /// <summary>Opens what <see cref="SealAlike"/> sealed.</summary>
    public string OpenAlike(string place, string field, string box) => _shared.OpenAlike(place, field, box);

    /// <summary>By what a contact, or a door at one, is found: lower hex. Its key stays: most of what was hashed is kept nowhere, so it cannot be hashed anew.</summary>
    public string Lookup(string purpose, string text) => _shared.Lookup(purpose, text);

    /// <summary>What is hashed instead of a PIN or password: without the node's secret nobody can try any.</summary>
    public byte[] Peppered(TenantId? owner, int renewals, string user, string secret) =>
        (owner is null ? _shared : new KeySet(keys, owner, Math.Min(renewals, OrganizationSeeds.RenewalsMax)))
        .Peppered(user, secret);

    /// <summary>The secret of a token that follows from something only its owner has.</summary>
    public byte[] TokenSecret(string purpose, string text) => _shared.TokenSecret(purpose, text);

    /// <summary>The id of what a command makes: a retry makes the same one, and nobody else can make it. Looks random.</summary>
    public string MadeBy(string purpose, ActorId by, CommandId command) => _shared.MadeBy(purpose, by, command);

    public override string ToString() => "account keys";

    private static string Place(ISealedRow row, string field, string key) =>
        Envelope.Place("account", row.TenantId, key, row.Id, field);

    private static readonly JsonSerializerOptions BoxForm = WireTypes.JsonOptions();

    // A nonce that begins so comes once in 2^56.
    private static ReadOnlySpan<byte> BoxStart => "{\"v\":1,"u8;
}
