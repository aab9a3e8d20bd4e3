using Growr.Features.Core.Store;
using Growr.Features.Rails.Watching;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>How far a <see cref="ChainFollower"/> has read.</summary>
internal sealed class ChainPositionRow
{
    public required string TenantId { get; init; }
    public required string Follower { get; init; }

    /// <summary>See <see cref="ChainTrail"/>.</summary>
    public string Trail { get; set; } = "";

    /// <summary>Raised in the same commit as every change of the follower's transactions.</summary>
    public long Version { get; set; }
}

/// <summary>A transaction that pays or spends from a watched address.</summary>
internal sealed class ChainTransactionRow
{
    public required string TenantId { get; init; }
    public required string Follower { get; init; }
    public required string Id { get; init; }

    /// <summary>Hardware wallets need them to sign, and a pruned Bitcoin node forgets them.</summary>
    public required byte[] Bytes { get; set; }

    /// <inheritdoc cref="SeenTransaction.IsOwn"/>
    public bool? IsOwn { get; set; }

    public DateTimeOffset? At { get; set; }
    public int? Height { get; set; }
    public string? Block { get; set; }
    public bool IsGone { get; set; }

    /// <summary>The height up to which each new block is news about it; null outside blocks.</summary>
    public int? ReportedUntil { get; set; }

    /// <summary>The version of the position at its last change.</summary>
    public long Version { get; set; }
}

/// <summary>A coin of a connected wallet. The Bitcoin node is asked again before it is spent.</summary>
internal sealed class CoinRow
{
    public required string TenantId { get; init; }
    public required string Coin { get; init; }
    public required string Address { get; init; }
    public int Wallet { get; init; }
    public Branch Branch { get; init; }
    public int Number { get; init; }
    public long Sat { get; init; }

    /// <inheritdoc cref="WalletCoin.Height"/>
    public int? Height { get; init; }

    public string? SpentBy { get; set; }
}

internal static class BitcoinTables
{
    extension(AccountsDb db)
    {
        public DbSet<ChainPositionRow> ChainPositions => db.Set<ChainPositionRow>();
        public DbSet<ChainTransactionRow> ChainTransactions => db.Set<ChainTransactionRow>();
        public DbSet<CoinRow> Coins => db.Set<CoinRow>();
    }
}
