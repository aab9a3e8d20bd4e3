using Growr.Actors.Payments;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Tenancy;
using Growr.Node.Hosting;

namespace Growr.Features.Payments;

/// <summary>Payouts, repayments and cash.</summary>
internal sealed class PaymentsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<CashCodes>().Service<PayoutObstacles>()
        .Service<HandEntries>().Service<ReusedReferences>().Service<IErasureGuard, HeldCashGuard>()
        .Service<UndividedTransfers>().Service<IEntryGuard, SettlementGuard>()
        .Service<RecentRepayments>().Service<IEntryGuard, RefundGuard>()
        .Service<IDeletionGuard, HeldMoneyGuard>().Add(TransferReversalProposal.Kind).Add(TransferTotalProposal.Kind)
        .Carried(carrying => carrying.NewKeys<PaymentEvents.PaymentAdded>("payment"))
        .Travels(Fate.GoesBack, "undivided_transfers", "undated_repayments")
        .Events(Fate.GoesBack, EntityKinds.Payments, EntityKinds.Proofs, EntityKinds.Floats)
        .Table<UndividedRow>("undivided_transfers", TableOwner.Organization, table => table.HasKey(row => row.Id))
        .Job<UndatedRepayments>()
        .Table<UndatedRow>("undated_repayments", TableOwner.Organization, table => table.HasKey(row => row.Id));
}
