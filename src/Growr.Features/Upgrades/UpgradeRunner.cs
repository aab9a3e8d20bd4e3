using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Upgrades;

/// <summary>Runs each <see cref="UpgradeStep"/> for the organizations that lack its mark.</summary>
internal sealed class UpgradeRunner(GrowrNode node, AccountsStore store, ILogger<UpgradeRunner> log)
{
    private IEnumerable<UpgradeStep> Steps => node.Features.All<UpgradeStep>();

    /// <summary>An organization whose data cannot be converted is stopped, and does not delay the others.</summary>
    public async Task RunAsync()
    {
        foreach (var step in Steps)
        {
            if (await WaitingForAsync(step) is [])
                continue;
            // The members of a cluster start together. One converts, and the others wait and then find the marks.
            await using var turn =
                node.Folder.Journal is PostgresDatabase server ? await server.HoldAsync(Locks.Upgrade) : null;
            await RunAsync(step, await WaitingForAsync(step));
        }
    }

    /// <summary>A new organization has nothing to convert.</summary>
    public Task SkipAsync(TenantId tenant) =>
        store.WriteAsync([.. Steps.Select(step => step.Ended.Adding(tenant, node.Now))]);

    private async Task RunAsync(UpgradeStep step, List<TenantId> waiting)
    {
        var converted = new List<TenantId>();
        if (waiting.Remove(MembershipRules.Node))
        {
            await step.ConvertAsync(node, MembershipRules.Node);
            converted.Add(MembershipRules.Node);
        }
        // A demo's organizations lack the marks too, and nobody needs to hear of them.
        if (waiting is not [] && node.Folder.Release.IsOutdated)
            log.LogInformation("Upgrade step {Step}, organizations: {Count}", step.Name, waiting.Count);
        foreach (var tenant in waiting)
            if (await node.Guard.RequireAsync(tenant, () => step.ConvertAsync(node, tenant)))
                converted.Add(tenant);
        await store.WriteAsync([.. converted.Select(tenant => step.Ended.Adding(tenant, node.Now))]);
    }

    private async Task<List<TenantId>> WaitingForAsync(UpgradeStep step) =>
    [
        .. node.Organizations.Where(HasWholeData).Select(organization => organization.Id)
            .Append(MembershipRules.Node).Except(await step.Ended.OwnersAsync(store)),
    ];

    private bool HasWholeData(Organization organization) =>
        !node.Guard.IsDamaged(organization) && !node.Tenancy.Deletions.Has(organization.Id)
        && organization.GoingBack is not { Stage: GoingBackStage.Storing };
}
