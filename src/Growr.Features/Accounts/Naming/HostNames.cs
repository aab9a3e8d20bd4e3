using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts.Naming;

/// <summary>Finds whose a host name is. Nothing is cached, so a change holds at once on all cluster members.</summary>
internal sealed class HostNames(GrowrNode node, AccountsStore store)
{
    /// <summary>The node's usual name.</summary>
    public string Usual { get; } = new Uri(node.Settings.PublicUrl).IdnHost.TrimEnd('.');

    /// <summary>The node's usual name and IP addresses cost no statement.</summary>
    /// <returns>Whether an organization has ever had the name, and which one has it now.</returns>
    public async ValueTask<(bool IsUsed, Organization? Owner)> FindAsync(string host)
    {
        if (host == Usual || NameRules.HostNameOf(host) is not { } name || name == Usual)
            return (false, null);
        var owners = await store.DoAsync(db => db.UsedHostNames.Where(used => used.Name == name)
            .Select(used => db.Set<NamesRow>().Where(row => row.HostName == used.Name).Select(row => row.TenantId)
                .FirstOrDefault())
            .ToListAsync());
        return (owners.Count > 0, owners is [{ } owner] ? node.FindOrganization(new TenantId(owner)) : null);
    }
}
