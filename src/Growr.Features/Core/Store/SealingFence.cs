using Growr.Node.Custody;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Core.Store;

/// <summary>
/// Keeps members of a cluster from storing what is sealed with an old data key while another member replaces that key:
/// it would be lost for good when the key is destroyed. Whoever stores something sealed shares a lock, and looks which
/// keys still count. Whoever replaces a key needs the lock alone to say so. After that everything that the old key
/// sealed is there to be read, and nothing is added to it.
/// </summary>
/// <param name="ring">The keys as this member knows them.</param>
internal sealed class SealingFence(KeyRing ring)
{
    /// <summary>To be called first in a transaction that stores the changes of a unit of work.</summary>
    /// <exception cref="DbUpdateConcurrencyException">One is sealed with a key that is being replaced. Now this member
    /// knows the new one, and the unit can be done again.</exception>
    public async Task EnterAsync(AccountsDb db)
    {
        var used = (
            from entry in db.ChangeTracker.Entries<ISealedRow>()
            where entry.State is EntityState.Added or EntityState.Modified
            from column in entry.Properties
            where entry.State == EntityState.Added || column.IsModified
            let key = column.CurrentValue is byte[] box ? AccountKeys.KeyOf(box) : null
            where key is not null
            select (Tenant: entry.Entity.TenantId, Number: KeyRing.NumberOf(key))
        ).ToHashSet();
        if (used.Count == 0)
            return;
        await db.Database.ExecuteSqlRawAsync(Share);
        // A statement of its own, because it must see what was stored while the lock was waited for.
        var tenants = used.Select(one => one.Tenant).Distinct().ToArray();
        var floors = await db
            .Database.SqlQuery<Floor>(
                $"""SELECT tenant AS "Tenant", oldest AS "Oldest" FROM growr_sealing WHERE tenant = ANY({tenants})"""
            )
            .ToDictionaryAsync(floor => floor.Tenant, floor => floor.Oldest);
        if (!used.Any(one => one.Number < floors.GetValueOrDefault(one.Tenant)))
            return;
        ring.Refresh();
        throw new DbUpdateConcurrencyException("Another member is replacing the data key.");
    }

    /// <summary>Lets only a key and newer ones count, as part of a unit of work.</summary>
    public static async Task RaiseAsync(AccountsDb db, TenantId tenant, string oldest)
    {
        await db.Database.ExecuteSqlRawAsync(Locks.Sealing.Statement);
        await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO growr_sealing (tenant, oldest) VALUES ({tenant.Value}, {KeyRing.NumberOf(oldest)})
            ON CONFLICT (tenant) DO UPDATE SET oldest = GREATEST(growr_sealing.oldest, excluded.oldest)
            """
        );
    }

    private static readonly string Share = (Locks.Sealing with { IsShared = true }).Statement;

    private sealed record Floor(string Tenant, int Oldest);
}
