using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// The secrets that were hashed with the node's keys, and so cannot move with their organization. Each PIN or password
/// is hashed again when its owner next types it.
/// </summary>
internal sealed class SharedSecrets(GrowrNode node, AccountsStore store)
{
    public Task<LostSecrets> CountAsync(TenantId tenant) => store.DoAsync(async db =>
    {
        var types = await Of(db, tenant).Select(row => row.Type).ToListAsync();
        var pins = types.Count(UserLifecycle.UsesPhone);
        var codes = db.RecoveryCodes;
        var withCodes = node.FindOrganization(tenant) is { HasOwnKeys: true } ? 0 : await db.Users
            .CountAsync(row => row.TenantId == tenant.Value && codes.Any(code => code.UserId == row.Id));
        return new LostSecrets(pins, types.Count - pins, withCodes);
    });

    /// <summary>The state that is kept before going back stays on this node, and undoing needs its hashes.</summary>
    public static void Drop(MovingData data)
    {
        if (data.Organization.GoingBack is not { Holds: true })
            data.Change(db => Of(db, data.Tenant)
                .ExecuteUpdate(set => set.SetProperty(row => row.SecretHash, SecretHasher.Lost)));
    }

    private static IQueryable<UserRow> Of(AccountsDb db, TenantId tenant) =>
        db.Users.Where(row => row.TenantId == tenant.Value && row.SecretHash!.StartsWith(SecretHasher.SharedPrefix));
}

/// <summary>How many people would lose each kind of secret in a move.</summary>
/// <param name="Pins">Borrowers and agents who would need a new PIN.</param>
/// <param name="Passwords">Staff who would need a new password.</param>
/// <param name="RecoveryCodes">Staff who would need new recovery codes for their authenticator.</param>
internal sealed record LostSecrets(int Pins, int Passwords, int RecoveryCodes);
