using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Growr.Node.Hosting;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>
/// Bitcoin on its own chain, by the plain RPC of the operator's Bitcoin node. The node has only public keys, and the
/// office signs in its own wallet. The position on the chain, the transactions found and the coins are in tables.
/// </summary>
internal sealed class BitcoinFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Settings(new BitcoinSettings())
        .Made(on => new Lazy<Wallets>(on.Get<Wallets>))
        .WatchedRail<BitcoinRail>()
        .Travels(Fate.GoesBack, "bitcoin_positions", "bitcoin_transactions", "bitcoin_coins")
        .Table<ChainPositionRow>("bitcoin_positions", TableOwner.Organization, position =>
        {
            position.HasKey(row => new { row.TenantId, row.Follower });
            position.Property(row => row.Version).IsConcurrencyToken();
        })
        .Table<ChainTransactionRow>("bitcoin_transactions", TableOwner.Organization, found =>
        {
            found.HasKey(row => new { row.TenantId, row.Follower, row.Id });
            found.HasIndex(row => new { row.TenantId, row.Follower, row.ReportedUntil });
            found.HasIndex(row => new { row.TenantId, row.Follower, row.Version });
        })
        .Table<CoinRow>("bitcoin_coins", TableOwner.Organization, coin =>
        {
            coin.HasKey(row => new { row.TenantId, row.Coin });
            coin.Property(row => row.Branch).HasConversion<int>();
        });
}
