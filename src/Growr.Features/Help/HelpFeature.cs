using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Help;

/// <summary>Questions of borrowers, for their agent and the office.</summary>
internal sealed class HelpFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .DeletedWithAccount((db, user) => db.HelpRequests.Where(row => row.UserId == user))
        .Travels(Fate.Stays, "help_requests")
        .Table<HelpRow>("help_requests", TableOwner.Organization, help =>
        {
            help.HasIndex(row => new { row.TenantId, row.AnsweredAt });
            help.HasIndex(row => row.UserId);
            help.Property(row => row.Kind).HasConversion<string>();
        });
}

internal static class HelpTables
{
    extension(AccountsDb db)
    {
        public DbSet<HelpRow> HelpRequests => db.Set<HelpRow>();
    }
}
