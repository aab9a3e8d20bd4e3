using Growr.Node.Hosting;

namespace Growr.Features.Imports;

/// <summary>Lists of the members, loans and security that an organization had before, and of repayments.</summary>
internal sealed class ImportsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<MemberImport>().Service<LoanImport>().Service<ListedGuarantors>().Service<RepaymentImport>()
        .Service<GuarantorImport>().Service<CollateralImport>();
}
