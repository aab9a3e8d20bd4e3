using Growr.Node.Hosting;

namespace Growr.Features.Tenancy;

/// <summary>Organizations as a whole.</summary>
internal sealed class TenancyFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Service<FoundingTurn>().Service<OrganizationExporter>()
        .Add(HolidayProposal.Kind).Add(CommitteeProposal.Kind).Add(BankAccountProposal.Kind).Job<Branches>();
}
