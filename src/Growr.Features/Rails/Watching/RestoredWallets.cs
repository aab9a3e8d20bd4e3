using System.Data.Common;
using Growr.Node.Tenancy;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// A restored node does not know which addresses were given since the backup, so its wallets give none again. They are
/// watched once admins let them go on.
/// </summary>
internal static class RestoredWallets
{
    /// <summary>A row among the followers with the time of the backup, which may be older than any wallet.</summary>
    public const string Marker = "restored:wallets";

    // Rows may be a moment ahead of the journal, so those of the last days are told again. In milliseconds.
    private const long Recent = 2 * TimeSpan.MillisecondsPerDay;

    public static void Mark(DbConnection tables, long events)
    {
        var isOpen = tables.Has(DeletionFence.Names)
            ? $"\"TenantId\" NOT IN (SELECT name FROM {DeletionFence.Names})"
            : "true";
        tables.Run($"""
            INSERT INTO followers ("TenantId", "Name", "Offset")
            SELECT "TenantId", @p1, max("At") FROM audit WHERE {isOpen} GROUP BY "TenantId"
            ON CONFLICT ("TenantId", "Name") DO UPDATE SET "Offset" = excluded."Offset"
            """, Marker);
    }

    public static void Stop(DbConnection tables, long events)
    {
        tables.Run("""UPDATE wallets SET "IsPaused" = true, "IsRestored" = true, "IsCurrent" = false""");
        tables.Run("""UPDATE wallets SET "PlacesVersion" = "PlacesVersion" + 1""");
        tables.Run("DELETE FROM wallet_proposals");
        tables.Run("""
            UPDATE wallet_sightings SET "DueAt" = 0
            WHERE "LookedAt" > (SELECT max("LookedAt") FROM wallet_sightings) - @p1
            """, Recent);
        tables.Run(
            """UPDATE followers SET "Offset" = @p1 WHERE "Name" = @p2 AND "Offset" > @p1""",
            events, SightingRounds.Follower);
    }
}
