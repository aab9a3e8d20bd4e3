using Growr.Features.Accounts.Approving;
using Growr.Node.Hosting;

namespace Growr.Features.Loans;

/// <summary>Loans, from the decision to their end.</summary>
internal sealed class LoansFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Events(Fate.GoesBack, EntityKinds.Days, EntityKinds.Loans, EntityKinds.Behalf)
        .CarriedAnywhere(BorrowerTexts.Carry).Carried(ImportedKeys.Carry)
        .Service<LoanLookup>().Service<ApplicantLocks>().Service<PendingCodes>()
        .Service<FreeCapital>().Service<LateTopUps>().Service<TopUpQuotes>().Add(CancellationProposal.Kind)
        .Job<EarlyDaysJob>().Add(ClockProposal.Kind)
        .Service<ILoanReasons, BorrowerTexts>().Service<PayoutTargets>().Service<Guarantors>();
}
