using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Payments;

/// <summary>Payouts, repayments and cash.</summary>
internal sealed class PaymentsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<CashCodes>().Service<PayoutObstacles>().Service<Reversals>()
        .Service<HandEntries>().Service<IErasureGuard, HeldCashGuard>()
        .Job<UndatedRepayments>()
        .Table<UndatedRow>("undated_repayments", TableOwner.Organization, table => table.HasKey(row => row.Id))
        .Table<ReversalRow>("reversal_requests", TableOwner.Organization, table => table.HasIndex(row => row.TenantId));
}
