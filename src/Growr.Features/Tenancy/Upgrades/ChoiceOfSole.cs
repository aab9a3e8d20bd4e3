using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Upgrades;
using Growr.Node.Hosting;

namespace Growr.Features.Tenancy.Upgrades;

/// <summary>An organization that had the policy BASIC and two separate admins can work under STRICT, and so gets no
/// choice of SOLE.</summary>
internal sealed class ChoiceOfSole : IFeature
{
    public void AddTo(NodeBuilder node) => node.UpgradeStep("basic-into-strict", ConvertAsync);

    private static async Task ConvertAsync(GrowrNode node, TenantId tenant)
    {
        if (node.FindOrganization(tenant) is not { MayChooseSole: true } organization
            || !await node.Get<AdminAccounts>().HasTwoPersonsAsync(tenant))
            return;
        var end = new OrganizationChange.EndChoiceOfSole { Command = new($"basic-into-strict:{organization.Version}") };
        node.ChangeOrganization(tenant, end).OrThrow();
    }
}
