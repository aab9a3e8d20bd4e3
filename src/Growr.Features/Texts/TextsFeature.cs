using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Texts;

/// <summary>Text messages about loans: receipts, decisions and reminders.</summary>
internal sealed class TextsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<BorrowerNews>()
        .Job<TextRounds>()
        .Table<TextRow>("texts", TableOwner.Organization, text =>
        {
            text.HasIndex(row => new { row.TenantId, row.DueAt });
            text.Property(row => row.Kind).HasConversion<string>();
        })
        // Since the backup, the real node has sent what waits here.
        .AfterRestore("texts", (tables, events) =>
        {
            tables.Run("DELETE FROM texts");
            tables.Run("""UPDATE followers SET "Offset" = @p1 WHERE "Name" = @p2""", events, TextRounds.Follower);
        });
}

internal static class TextsTables
{
    extension(AccountsDb db)
    {
        public DbSet<TextRow> Texts => db.Set<TextRow>();
    }
}
