using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Rails.Balances;

/// <summary>Compares balances with the listed transactions, to find money that no list shows.</summary>
internal sealed class BalancesFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<ListedMoney>().Service<ProviderBalances>().Job<BalanceJob>().Add(BalanceReviewProposal.Kind)
        .Travels(Fate.GoesBack, "wallet_balances")
        .Table<BalanceRow>("wallet_balances", TableOwner.Organization, table =>
        {
            table.HasKey(row => new { row.TenantId, row.Provider, row.Token });
            table.Property(row => row.Version).IsConcurrencyToken();
        });
}
