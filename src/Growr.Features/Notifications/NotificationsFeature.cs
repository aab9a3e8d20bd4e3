using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Notifications;

/// <summary>Text messages about loans: receipts, decisions and reminders.</summary>
internal sealed class NotificationsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<BorrowerNews>().Service<AgentNews>().Service<GuarantorTexts>()
        .Job<TextQueue>()
        .DeletedWithAccount((db, user) => db.Texts.Where(row => row.UserId == user))
        .StaysBehind(Fate.GoesBack, "texts")
        .Table<TextRow>("texts", TableOwner.Organization, text =>
        {
            text.HasIndex(row => new { row.TenantId, row.DueAt });
            text.Property(row => row.Kind).HasConversion<string>();
        })
        // Since the backup, the real node has sent what waits here.
        .AfterRestore("texts", (tables, _) => tables.Run("DELETE FROM texts"))
        .Cursor(TextQueue.Cursor, skipsRestored: true);
}

internal static class TextsTables
{
    extension(AccountsDb db)
    {
        public DbSet<TextRow> Texts => db.Set<TextRow>();
    }
}
