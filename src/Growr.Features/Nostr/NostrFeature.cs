using System.Data.Common;
using Growr.Features.Core.Store;
using Growr.Features.Nostr.Gifts;
using Growr.Features.Rails.Watching;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Nostr;

/// <summary>
/// Public projects on Nostr: a profile, posts, and gifts to a Lightning address. Whatever is signed waits in a table
/// until relays have it, so no request waits for a relay.
/// </summary>
internal sealed class NostrFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Settings(new NostrSettings([]))
        .Service<ProjectIdentities>().Service<RelayDialer>().Service<Profiles>().Service<GiftInvoices>()
        .Job<Courier>().Job<ProfileJob>().Job<ReplyCache>()
        .SightingListener<GiftPlaces>().CapitalListener<GiftReceipts>()
        .StoredByName<NostrProblem>()
        .Carried(ProjectIdentities.Carry)
        .Travels(Fate.Split(KeepPublished), "nostr_profiles", "nostr_events").Travels(Fate.GoesBack, "gifts")
        .Table<ProfileRow>("nostr_profiles", TableOwner.Organization, profile =>
        {
            profile.HasKey(row => new { row.TenantId, row.ProjectKey });
            profile.HasIndex(row => row.Name).IsUnique();
        })
        .Table<EventRow>("nostr_events", TableOwner.Organization, signed =>
        {
            signed.HasIndex(row => new { row.TenantId, row.ProjectKey, row.At });
            signed.HasIndex(row => row.DueAt);
        })
        .Table<GiftRow>("gifts", TableOwner.Organization, gift =>
        {
            gift.HasKey(row => new { row.TenantId, row.Hash });
            gift.HasIndex(row => new { row.TenantId, row.ProjectKey, row.AskedAt });
            gift.HasIndex(row => new { row.TenantId, row.PaidAt });
        })
        .AfterRestore("nostr_events", DropWaitingPosts)
        .Exported<NostrFile>();

    // Relays and givers have them. A project that is lost takes its rows along.
    private static void KeepPublished(MovingData data)
    {
        foreach (var project in data.Entities(EntityKinds.Projects))
            data.Tables.Run("""
                INSERT OR REPLACE INTO main.nostr_profiles SELECT * FROM present.nostr_profiles
                    WHERE "ProjectKey" = @p1;
                INSERT OR REPLACE INTO main.nostr_events SELECT * FROM present.nostr_events
                    WHERE "ProjectKey" = @p1 AND ("Kind" <> 1 OR "DueAt" IS NULL);
                """, project.Key);
    }

    // The project may have become private since the backup. Profiles and receipts do no harm when they come twice.
    private static void DropWaitingPosts(DbConnection tables, long events)
    {
        using var command = tables.CreateCommand();
        command.CommandText = """
            DELETE FROM nostr_events WHERE "Kind" = 1 AND "SentAt" IS NULL;
            UPDATE nostr_events SET "DueAt" = NULL WHERE "Kind" = 1;
            """;
        command.ExecuteNonQuery();
    }
}

internal static class NostrTables
{
    extension(AccountsDb db)
    {
        public DbSet<ProfileRow> NostrProfiles => db.Set<ProfileRow>();
        public DbSet<EventRow> NostrEvents => db.Set<EventRow>();
        public DbSet<GiftRow> Gifts => db.Set<GiftRow>();

        public IQueryable<EventRow> EventsOf(TenantId tenant, ProjectKey project) =>
            db.NostrEvents.Where(row => row.TenantId == tenant.Value && row.ProjectKey == project.Value);

        /// <summary>Newest first.</summary>
        public IQueryable<EventRow> PostsOf(TenantId tenant, ProjectKey project) =>
            db.EventsOf(tenant, project).Where(row => row.Kind == EventKinds.Post).OrderByDescending(row => row.At);

        public IQueryable<GiftRow> GiftsOf(TenantId tenant, ProjectKey project) =>
            db.Gifts.Where(row => row.TenantId == tenant.Value && row.ProjectKey == project.Value);
    }
}
