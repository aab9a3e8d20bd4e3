using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Accounts.Approving;

/// <summary>Who must agree to a decision, and how an organization changes that.</summary>
internal sealed class ApprovingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<Approvals>().Service<SoleDecisions>().Service<PolicyChanges>()
        .Table<SoleDecisionRow>("sole_decisions", TableOwner.Organization,
            table => table.HasIndex(row => row.TenantId));
}
