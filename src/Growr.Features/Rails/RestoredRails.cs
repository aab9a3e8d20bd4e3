using System.Data.Common;
using Growr.Features.Core.Work;
using Growr.Features.Rails.Providers;

namespace Growr.Features.Rails;

/// <summary>
/// Keeps restored tables from paying: since the backup the real node has sent what waits
/// in them, and a copy that somebody only looks at must not speak to providers.
/// </summary>
internal static class RestoredRails
{
    // Rows may be a moment ahead of the journal, so those of the last days are looked at again. In milliseconds.
    private const long Recent = 2 * TimeSpan.MillisecondsPerDay;

    public static void Stop(DbConnection tables, HoldScope scope)
    {
        tables.Run($"""
            UPDATE rails SET "IsPaused" = true, "Version" = "Version" + 1 WHERE NOT "IsPaused" AND ({scope.Rows})
            """);
        tables.Run($"""
            UPDATE rail_items SET "DueAt" = 0 WHERE {scope.Rows} AND "At" > (SELECT max("At") FROM rail_items) - @p1
            """, Recent);
        // Providers that are not connected are held too, because they may have been connected after the backup.
        foreach (var provider in MoneyProviders.All)
            RestoreHolds.Of(provider.Name).SetToBackupTime(tables, keepsEarlier: true, scope);
    }
}
