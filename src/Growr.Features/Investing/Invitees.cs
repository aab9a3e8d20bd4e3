using Growr.Features.Core.Store;

namespace Growr.Features.Investing;

/// <summary>
/// The names that organizations have typed when they invited investors. The name of an account is not shown until its
/// investor has answered, because anybody's address can be invited.
/// </summary>
internal sealed class Invitees(AccountsStore store, AccountKeys keys)
{
    public async Task KeepAsync(TenantId tenant, ActorId investor, string name)
    {
        await store.DoAsync(async db =>
        {
            var row = await db.Set<InviteeRow>().FindAsync(investor.Value, tenant.Value)
                ?? db.Add(new InviteeRow { UserId = investor.Value, TenantId = tenant.Value }).Entity;
            return row.Name = keys.Of(tenant).SealAlike($"{tenant}/{investor}", Field, name);
        });
    }

    /// <summary>Null if none was typed, and once the investor has left or was erased.</summary>
    public async Task<string?> FindAsync(TenantId tenant, ActorId investor) =>
        await store.DoAsync(db => db.Set<InviteeRow>().FindAsync(investor.Value, tenant.Value).AsTask()) is { } row
            ? keys.Of(tenant).OpenAlike($"{tenant}/{investor}", Field, row.Name)
            : null;

    public const string Field = "invitee";
}

/// <summary>The name is encrypted.</summary>
internal sealed class InviteeRow
{
    public required string UserId { get; init; }

    public required string TenantId { get; init; }

    public string Name { get; set; } = "";
}
