using System.Data.Common;
using Growr.Features.Rails.Providers;
using Growr.Node.Tenancy;

namespace Growr.Features.Rails;

/// <summary>
/// Keeps restored tables from paying: since the backup the real node has sent what waits
/// in them, and a copy that somebody only looks at must not speak to providers.
/// </summary>
internal static class RestoredRails
{
    // Rows may be a moment ahead of the journal, so those of the last days are looked at again. In milliseconds.
    private const long Recent = 2 * TimeSpan.MillisecondsPerDay;

    public static void Stop(DbConnection tables, long events)
    {
        using var command = tables.CreateCommand();
        command.CommandText = FormattableString.Invariant($"""
            UPDATE rails SET "IsPaused" = true;
            UPDATE rail_items SET "DueAt" = 0 WHERE "At" > (SELECT max("At") - {Recent} FROM rail_items);
            UPDATE followers SET "Offset" = {events}
            WHERE "Name" = '{MobileMoney.Follower}' AND "Offset" > {events};
            """);
        command.ExecuteNonQuery();
        HoldPayouts(tables);
    }

    // Also for providers that are not connected: that may have been done after the backup. Whatever is lost came after
    // the organization's last entry in the audit log. The hold of an earlier restore stays.
    private static void HoldPayouts(DbConnection tables)
    {
        var isOpen = tables.Has(DeletionFence.Names)
            ? $"\"TenantId\" NOT IN (SELECT name FROM {DeletionFence.Names})"
            : "true";
        foreach (var provider in MoneyProviders.All)
            tables.Run($"""
                INSERT INTO followers ("TenantId", "Name", "Offset")
                SELECT "TenantId", @p1, max("At") FROM audit WHERE {isOpen} GROUP BY "TenantId" ON CONFLICT DO NOTHING
                """, RestoreHolds.NameOf(provider.Name));
    }
}
