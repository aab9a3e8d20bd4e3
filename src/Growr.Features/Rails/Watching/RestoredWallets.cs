using System.Data.Common;
using Growr.Features.Core.Work;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// A restored node does not know which addresses were given since the backup, so its wallets give none again. They are
/// watched once admins let them go on.
/// </summary>
internal static class RestoredWallets
{
    /// <summary>The time of the backup, which may be older than any wallet.</summary>
    public static readonly Mark<DateTimeOffset> From = Mark.Instant("restored:wallets");

    // Rows may be a moment ahead of the journal, so those of the last days are told again. In milliseconds.
    private const long Recent = 2 * TimeSpan.MillisecondsPerDay;

    public static void Stop(DbConnection tables, HoldScope scope)
    {
        tables.Run($"""
            UPDATE wallets
            SET "IsPaused" = true, "IsRestored" = true, "IsCurrent" = false, "PlacesVersion" = "PlacesVersion" + 1
            WHERE {scope.Rows}
            """);
        tables.Run($"""
            UPDATE wallet_sightings SET "DueAt" = 0
            WHERE {scope.Rows} AND "LookedAt" > (SELECT max("LookedAt") FROM wallet_sightings) - @p1
            """, Recent);
    }
}
