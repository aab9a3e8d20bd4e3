using Growr.Features.Core.Store;
using Growr.Features.Core.Work;

namespace Growr.Features.Rails;

/// <summary>
/// After a restore no money leaves through a provider until its statement was compared. A hold is a row among the
/// followers, because the restore writes it into the tables of whichever release made the backup.
/// </summary>
internal sealed class RestoreHolds(AccountsStore store)
{
    public static string NameOf(string provider) => $"held:{provider}";

    /// <summary>From when the books may lack payouts; null if none are held.</summary>
    public async Task<DateTimeOffset?> SinceAsync(TenantId tenant, string provider) =>
        await store.DoAsync(db => FollowerRow.ReadAsync(db, tenant, NameOf(provider))) is > 0 and var milliseconds
            ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds)
            : null;

    public async Task<bool> AreOnAsync(Rail rail) => await SinceAsync(rail.Tenant, rail.Kind.Name) is not null;

    public Task LiftAsync(TenantId tenant, string provider) => store.DoAsync(async db =>
    {
        if (await db.Followers.FindAsync(tenant.Value, NameOf(provider)) is { } hold)
            db.Followers.Remove(hold);
        return true;
    });
}
