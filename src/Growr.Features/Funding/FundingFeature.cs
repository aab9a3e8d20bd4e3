using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Node.Hosting;

namespace Growr.Features.Funding;

/// <summary>The capital of projects.</summary>
internal sealed class FundingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Events(Fate.GoesBack, EntityKinds.Funding)
        .Service<FundedLoans>().Made<IFundedLoans>(running => running.Get<FundedLoans>())
        .Service<JuniorSharing>().Service<SharingHistory>().Add(CostDebtProposal.Kind)
        .Forgets<SharingHistory>((history, tenant) => history.Forget(tenant))
        .Job<CashSharing>().Made<ICashSharing>(running => running.Get<CashSharing>())
        .Service<ICostRepayment, CostRepayment>()
        .Service<HealthLetters>().Made<IHealthLetters>(running => running.Get<HealthLetters>());
}
