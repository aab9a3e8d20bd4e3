using System.Text.Json;
using Growr.Actors.Investing;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;

namespace Growr.Features.Investing;

/// <summary>
/// The accounts of investors on other nodes. They are kept apart from those of people, so nothing that signs in,
/// invites, resets or sends mail can find one.
/// </summary>
internal sealed class GuestAccounts(AccountsStore store, AccountKeys keys)
{
    public ActorId IdOf(TenantId tenant, string did) => IdOf(keys.Of(tenant), tenant, did);

    public static ActorId IdOf(OrganizationKeys keys, TenantId tenant, string did) =>
        GuestId.Of(keys.CarriedLookup("guest", $"{tenant}/{did}")[..KeyChars]);

    /// <returns>Null for an investor of this node.</returns>
    public async Task<Guest?> FindAsync(ActorId id)
    {
        if (!GuestId.IsOne(id)
            || await store.DoAsync(db => db.Set<GuestRow>().FindAsync(id.Value).AsTask()) is not { } row)
            return null;
        return new Guest(row.Did, Opened("name", row.Name), Opened("contact", row.Contact), row.NodeDid)
        {
            Company = Opened("company", row.Company) is { } json
                ? JsonSerializer.Deserialize<InvestorProfile>(json)
                : null,
        };

        string? Opened(string field, string? box) =>
            box is null ? null : keys.Of(row.TenantId).OpenAlike(row.Id, field, box);
    }

    /// <summary>
    /// Makes an account, or adds what it lacks. A name stays, so that nobody is approved under one and signs under
    /// another. A company is replaced, because a fund can take over, and the contract shows it before anybody signs.
    /// </summary>
    public async Task<ActorId> KeepAsync(TenantId tenant, Guest guest)
    {
        var id = IdOf(tenant, guest.Did);
        var company = guest.Company is null ? null : JsonSerializer.Serialize(guest.Company);
        return await store.DoAsync(async db =>
        {
            var row = await db.Set<GuestRow>().FindAsync(id.Value)
                ?? db.Add(new GuestRow { Id = id.Value, TenantId = tenant.Value, Did = guest.Did }).Entity;
            row.Name ??= Sealed("name", guest.Name);
            row.Contact ??= Sealed("contact", guest.Contact);
            row.Company = Sealed("company", company) ?? row.Company;
            row.NodeDid ??= guest.NodeDid;
            return id;
        });

        string? Sealed(string field, string? text) =>
            text is null ? null : keys.Of(tenant).SealAlike(id.Value, field, text);
    }

    public Task SetContactAsync(ActorId id, string contact) => store.DoAsync(async db =>
    {
        var row = (await db.Set<GuestRow>().FindAsync(id.Value))!;
        return row.Contact = keys.Of(row.TenantId).SealAlike(id.Value, "contact", contact);
    });

    /// <summary>The DIDs stay: contracts name the one, and a block must still find the other.</summary>
    public Task EraseAsync(ActorId id) => store.DoAsync(async db =>
    {
        var row = (await db.Set<GuestRow>().FindAsync(id.Value))!;
        return row.Name = row.Contact = row.Company = null;
    });

    private const int KeyChars = 32;
}

/// <summary>An investor on another node. Only the key is proven: nobody has checked the name or the contact.</summary>
/// <param name="Did">The DID with which the investor signs for this organization.</param>
/// <param name="Name">The name that was given first; null if none was.</param>
/// <param name="Contact">How to reach the investor, in their own words. The node sends nothing there.</param>
/// <param name="NodeDid">The DID of the investor's node; null if it has not named itself.</param>
public sealed record Guest(string Did, string? Name = null, string? Contact = null, string? NodeDid = null)
{
    internal InvestorProfile? Company { get; init; }

    public override string ToString() => "investor on another node";
}

/// <summary>Name, contact and company are encrypted.</summary>
internal sealed class GuestRow
{
    public required string Id { get; init; }

    public required string TenantId { get; init; }

    public required string Did { get; init; }

    public string? Name { get; set; }

    public string? Contact { get; set; }

    public string? Company { get; set; }

    public string? NodeDid { get; set; }
}
