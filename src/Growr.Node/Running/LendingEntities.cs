using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Tenancy;
using Growr.Node.Hosting;

namespace Growr.Node.Running;

/// <summary>The entities that the books and the end of the day need, and the gateways to them.</summary>
internal sealed class LendingEntities : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Entity<BusinessDay, IBusinessDayCommand, IBusinessDayEvent>(EntityKinds.Days).Messages(BusinessDayWire.Types)
        .Made(on => new BusinessDates(on.Entities, on.Get<TimeProvider>()) { Guard = on.Guard })
        .Service<SandboxDays>().Service<DateCheck>()
        .Entity<Project, IProjectCommand, IProjectEvent>(EntityKinds.Projects).Messages(ProjectWire.Types)
        .Made(on => new ProjectGateway(on.Router, CriteriaProblems.Of, GrowrNode.Deadline))
        .Entity<Loan, ILoanCommand, ILoanEvent>(EntityKinds.Loans).Messages(LoanWire.Types)
        .Made(on => new LendingGateway(on.Router, new TenantKeys(on), GrowrNode.Deadline))
        .Entity<Behalf, IBehalfCommand, IBehalfEvent>(EntityKinds.Behalf).Messages(BehalfWire.Types)
        .Made(on => new BehalfGateway(on.Router, new TenantKeys(on), GrowrNode.Deadline))
        .Entity<FundingAccount, IFundingCommand, IFundingEvent>(EntityKinds.Funding).Messages(FundingWire.Types)
        .Made(on => new FundingGateway(
            on.Router, tenant => new ReceiptSigner(on.Verifiers.SignerOf(tenant), on.IsSandbox(tenant)),
            GrowrNode.Deadline))
        .Entity<ProjectInvestor, IIntentCommand, IIntentEvent>(EntityKinds.Intents).Messages(IntentWire.Types)
        .Made(on => new IntentGateway(on.Router, GrowrNode.Deadline))
        .Entity<Payment, IPaymentCommand, IPaymentEvent>(EntityKinds.Payments).Messages(PaymentWire.Types)
        .Entity<Proof, IProofCommand, IProofEvent>(EntityKinds.Proofs).Messages(ProofWire.Types)
        .Entity<CashFloat, ICashFloatCommand, ICashFloatEvent>(EntityKinds.Floats).Messages(CashFloatWire.Types)
        .Made(on => new PaymentTrial(
            on.Router, AwakeEntities.In(on.Actors), on.ProofHolders, on.Get<TimeProvider>(), GrowrNode.Deadline))
        .Made(on => new PaymentGateway(on.Router, new TenantKeys(on), on.Get<PaymentTrial>(), GrowrNode.Deadline));
}
