using Growr.Actors.Rails;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Watching;

/// <summary>
/// Money that comes in on watched rails. <see cref="PayPlaces"/> gives addresses and invoices, a
/// <see cref="WalletPoller"/> stores what is seen there, and <see cref="SightingProcessor"/> has it booked.
/// </summary>
internal sealed class WatchingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Entity<AddressCounter, TakeAddress, AddressTaken>(AddressCounter.Kind).Messages(WatchWire.Types)
        .Settings(new Explorers([]))
        .Service<Wallets>().Service<WalletConnections>().Service<WalletStates>()
        .Service<PayPlaces>().Service<WalletAddresses>().Service<IWatchedSources, WatchedSources>()
        .Service<SightingProcessor>().Service<Bookings>()
        .Service<QuotedValues>()
        .Service<WatchedMoney>().Service<IEntryGuard, SightingGuard>()
        .Job<WalletWatcher>().Job<WalletPolls>().Job<SightingQueue>().Job<WalletMetrics>()
        .BeforeServingAndAfterArrival(on => on.Get<Wallets>().FindUseAsync()).Exported<WalletsFile>()
        .Carried(MovedWalletKeys.Carry).OnArrival(MovedWalletKeys.Arrive)
        .Forgets<Wallets>((wallets, tenant) => wallets.Forget(one => one == tenant))
        .Travels(Fate.GoesBack, "wallets", "wallet_places", "wallet_codes", "wallet_sightings")
        .Events(Fate.GoesBack, AddressCounter.Kind)
        .Table<WalletRow>("wallets", TableOwner.Organization, table =>
        {
            table.HasKey(row => new { row.TenantId, row.Provider, row.Number });
            table.Property(row => row.Version).IsConcurrencyToken();
        })
        .Table<WalletKeyRow>("wallet_keys", TableOwner.Nobody, table => table.HasKey(row => row.Id))
        .Table<PlaceRow>("wallet_places", TableOwner.Organization, table =>
        {
            table.HasKey(row => new { row.Place, row.Provider, row.TenantId });
            table.HasIndex(row => new { row.TenantId, row.Provider, row.AddedIn });
            table.HasIndex(row => new { row.TenantId, row.Owner });
            table.HasIndex(row => new { row.KeyId, row.Number });
        })
        .Table<PlaceCodeRow>("wallet_codes", TableOwner.Organization, table =>
        {
            table.HasKey(row => row.Code);
            table.HasIndex(row => new { row.TenantId, row.Place });
        })
        .Table<SightingRow>("wallet_sightings", TableOwner.Organization, table =>
        {
            table.HasKey(row => new { row.TenantId, row.Key });
            table.HasIndex(row => new { row.TenantId, row.DueAt });
            table.HasIndex(row => new { row.TenantId, row.IsListed });
            table.HasIndex(row => new { row.TenantId, row.Hash });
            table.HasIndex(row => new { row.TenantId, row.Place });
            table.HasIndex(row => new { row.TenantId, row.LoanKey });
            table.HasIndex(row => new { row.TenantId, row.IntentId });
            table.HasIndex(row => new { row.TenantId, row.SeenAt });
            table.HasIndex(row => new { row.TenantId, row.Quote });
            table.Property(row => row.Version).IsConcurrencyToken();
        })
        .Cursor(SightingQueue.Cursor)
        .HoldAfterRestore(Mark.Table,
            (tables, scope) => RestoredWallets.From.SetToBackupTime(tables, keepsEarlier: false, scope))
        .HoldAfterRestore("proposals", (tables, scope) => tables.Run($"""
            DELETE FROM proposals
            WHERE {scope.Rows} AND "Decision" IN ('ConnectingWallet', 'ConnectingProvider', '{RailProposalKind.Ended}')
            """))
        .HoldAfterRestore("wallets", RestoredWallets.Stop);
}

internal static class WatchingTables
{
    extension(AccountsDb db)
    {
        public DbSet<WalletRow> Wallets => db.Set<WalletRow>();
        public DbSet<WalletKeyRow> WalletKeys => db.Set<WalletKeyRow>();
        public DbSet<PlaceRow> Places => db.Set<PlaceRow>();
        public DbSet<PlaceCodeRow> PlaceCodes => db.Set<PlaceCodeRow>();
        public DbSet<SightingRow> Sightings => db.Set<SightingRow>();

        public IQueryable<WalletRow> WalletsOf(TenantId tenant, string provider) =>
            db.Wallets.Where(row => row.TenantId == tenant.Value && row.Provider == provider);

        public IQueryable<SightingRow> SightingsOf(TenantId tenant) =>
            db.Sightings.Where(row => row.TenantId == tenant.Value);

        /// <summary>The row through which a wallet's places are watched, for a change of these places.</summary>
        public async Task<WalletRow> ChangePlacesAsync(
            TenantId tenant, IWatchedRail kind, int wallet, DateTimeOffset now)
        {
            var number = kind.HasInvoices ? wallet : 0;
            var line = await db.Wallets.FindAsync(tenant.Value, kind.Name, number)
                ?? db.AddWallet(tenant, kind, number, now);
            (line.PlacesVersion, line.Version) = (line.PlacesVersion + 1, line.Version + 1);
            return line;
        }

        public WalletRow AddWallet(TenantId tenant, IWatchedRail kind, int number, DateTimeOffset now) =>
            db.Wallets.Add(new()
            {
                TenantId = tenant.Value,
                Provider = kind.Name,
                Number = number,
                ConnectedAt = now,
                Since = now,
                ReadUntil = now,
            }).Entity;

        public PlaceRow AddPlace(WalletRow line, string place) => db.Places.Add(
            new() { TenantId = line.TenantId, Provider = line.Provider, Place = place, AddedIn = line.PlacesVersion })
            .Entity;
    }
}
