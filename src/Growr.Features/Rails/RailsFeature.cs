using Growr.Actors.Rails;
using Growr.Features.Accounting;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Notifications;
using Growr.Features.Payments;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails;

/// <summary>Mobile money: what came, what is expected, and what is sent.</summary>
internal sealed class RailsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Entity<Arrival, IArrivalCommand, IArrivalEvent>(EntityKinds.Arrivals)
        .Entity<Expected, IExpectedCommand, IExpectedEvent>(EntityKinds.Expected)
        .Entity<Payout, IPayoutCommand, IPayoutEvent>(EntityKinds.Payouts)
        .Messages(RailWire.Types)
        .Add(ReturnProposal.Kind).Add(AssignmentProposal.Kind).Add(SettlementProposal.Kind)
        .Add(PayoutDismissalProposal.Kind).Add(ArrivalDismissalProposal.Kind).Add(PromptDismissalProposal.Kind)
        .Add(ResumptionProposal.Kind)
        .Service<IPaybills, RailAccounts>().Service<RailReports>().Service<RestoreHolds>()
        .Service<ArrivalProcessor>().Service<PromptProcessor>().Service<PayoutProcessor>()
        .Service<LoanFinder>()
        .Service<AlikeRepayments>().Service<DividedArrivals>().Service<IProviderChecks, CheckedArrivals>()
        .Service<IBorrowerData, ErasedPayers>().Service<ILedgerSource, UnmatchedPostings>()
        .Service<RailRefusals>().Service<ProviderConnections>()
        .Job<MobileMoney>().Cursor(MobileMoney.Cursor).Job<RailMetrics>()
        .Service<IEntryGuard, MobileMoneyGuard>().Service<IPayoutMethod, MobilePayoutMethod>()
        .OnLeaving(RailAccounts.BlankSecrets)
        .Forgets<RailAccounts>((rails, tenant) => rails.Forget(tenant))
        .Carried(CarriedOrders.Carry)
        .Travels(Fate.GoesBack, "rails", "rail_items")
        // Money that has left is not sent twice, because payouts are held until a statement explains it.
        .Events(Fate.GoesBack, EntityKinds.Arrivals, EntityKinds.Expected, EntityKinds.Payouts)
        .Table<RailRow>("rails", TableOwner.Organization, rail =>
        {
            rail.HasKey(row => new { row.TenantId, row.Provider });
            rail.Property(row => row.Version).IsConcurrencyToken();
        })
        .Table<RailItemRow>("rail_items", TableOwner.Organization, item =>
        {
            item.HasKey(row => new { row.TenantId, row.Kind, row.Key });
            item.HasIndex(row => new { row.TenantId, row.DueAt });
            item.HasIndex(row => new { row.TenantId, row.IsListed });
            item.HasIndex(row => new { row.TenantId, row.Moved, row.Provider });
            item.Property(row => row.Version).IsConcurrencyToken();
        })
        // Every admin can learn the address, by having it registered with a server of their own.
        .OnDeparture((db, admin) => db.Rails.Where(row => row.TenantId == admin.TenantId)
            .ForEachAsync(row => (row.ExposedAddressId, row.Version) = (row.AddressId, row.Version + 1)))
        .HoldAfterRestore("rails", RestoredRails.Stop);
}

internal static class RailsTables
{
    extension(AccountsDb db)
    {
        public DbSet<RailRow> Rails => db.Set<RailRow>();
        public DbSet<RailItemRow> RailItems => db.Set<RailItemRow>();
    }
}
