using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts.Naming;

/// <summary>Organizations' own senders and host names. They work only at this host, so no copy has them.</summary>
internal sealed class NamingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<HostNames>()
        .StaysBehind(Fate.Stays, "organization_names")
        .Table<NamesRow>("organization_names", TableOwner.Organization, table =>
        {
            table.HasKey(row => row.TenantId);
            table.HasIndex(row => row.HostName).IsUnique();
            table.HasIndex(row => row.SmsKey).IsUnique();
            table.HasIndex(row => row.MailKey).IsUnique();
        })
        .Table<HostNameRow>("host_names", TableOwner.Nobody, table => table.HasKey(row => row.Name));
}

internal static class NamingTables
{
    extension(AccountsDb db)
    {
        public DbSet<NamesRow> Names => db.Set<NamesRow>();
        public DbSet<HostNameRow> UsedHostNames => db.Set<HostNameRow>();
    }
}
