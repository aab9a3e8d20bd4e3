using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;

namespace Growr.Features.Core;

/// <summary>What <see cref="AccountKeys"/> must know to choose an organization's keys.</summary>
/// <param name="Find">Gives null for an unknown organization.</param>
/// <param name="CarriedBy">Reads the answers that it has brought along.</param>
internal sealed record KeyOwners(Func<TenantId, Organization?> Find, Func<TenantId, List<CarriedRow>> CarriedBy)
{
    public static KeyOwners None { get; } = new(_ => null, _ => []);

    public static KeyOwners Of(GrowrNode node) => new(
        tenant => node.FindOrganization(tenant) ?? FindNew(node, tenant),
        tenant => node.Get<AccountsStore>().Read(tables => CarriedAnswers.Read(tables, tenant)));

    // Another member of the cluster may just have made it, and the node's keys would be the wrong ones.
    private static Organization? FindNew(GrowrNode node, TenantId tenant)
    {
        (node.Folder.Organizations as OrganizationRows)?.Refresh();
        return node.FindOrganization(tenant);
    }
}
