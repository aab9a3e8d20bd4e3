using Growr.Actors.Rails;
using Growr.Features.Accounting;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Rails.Watching;
using Growr.Node.Hosting;

namespace Growr.Features.Rails.Spending;

/// <summary>Money that leaves wallets: payouts to borrowers, refunds to investors, fees, and what nobody ordered.
/// </summary>
internal sealed class SpendingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Entity<WalletPayout, IWalletPayoutCommand, IWalletPayoutEvent>(WalletPayout.Kind)
        .Messages(WalletPayoutWire.Types)
        .Service<SpendingStore>().Service<SpendReconciler>().Service<SpendingHolds>().Service<SpendCopies>()
        .Service<Payees>().Service<PayoutDrafts>().Service<PayoutSender>().Service<SpendingMetrics>()
        .Service<ILedgerSource, SpendFees>().Service<IPayoutAddresses, WalletTargets>()
        .Service<IEntryGuard, SpendGuard>().Service<IPayoutMethod, WalletPayoutMethod>()
        .SightingListener<SpendListener>()
        .Job<PayoutJob>().Exported<SpendsFile>()
        .Carried(CarriedSpending.Carry)
        .Travels(Fate.GoesBack, "wallet_payouts", "wallet_spends").Events(Fate.GoesBack, WalletPayout.Kind)
        .Table<PayoutRow>("wallet_payouts", TableOwner.Organization,
            table => table.HasKey(row => new { row.TenantId, row.Key }))
        .Table<SpendRow>("wallet_spends", TableOwner.Organization, table =>
        {
            table.HasKey(row => new { row.TenantId, row.Provider, row.Proof });
            table.HasIndex(row => new { row.TenantId, row.CopyOf });
            table.Property(row => row.Version).IsConcurrencyToken();
        })
        .HoldAfterRestore("wallet_spends", SpendingHolds.Begin)
        // The hold deletes the spend that stands for a former wallet's coins, so its dismissal must go too.
        .HoldAfterRestore("proposals", (tables, scope) => tables.Run($"""
            DELETE FROM proposals
            WHERE {scope.Rows} AND "Decision" = 'DismissingSpend' AND "Subject" LIKE '%{UnknownSpend.OldCoins}'
            """));
}
