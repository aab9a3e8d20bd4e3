using Growr.Features.Core.Store;
using Growr.Features.Investing;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Features.Tenancy;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Escrow;

/// <summary>
/// Bitcoin that waits for two of investor, organization and arbiter. Nothing is booked here: a claim pays the
/// contract's address, and is found there like any other capital.
/// </summary>
internal sealed class EscrowFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<IEntryGuard, EscrowGuard>().Service<IDeletionGuard, EscrowGuard>()
        .Service<ISourceGuard, EscrowKeys>().Service<IEscrows, Escrows>()
        .Service<EscrowExits>().Service<EscrowClaims>()
        .Job<EscrowWatcher>()
        .Carried(Escrows.Carry)
        .Travels(Fate.GoesBack, "escrows", "escrow_lines")
        .Table<EscrowRow>("escrows", TableOwner.Organization, table =>
        {
            table.HasKey(row => new { row.TenantId, row.IntentId });
            table.HasIndex(row => row.Address).IsUnique();
            table.Property(row => row.Version).IsConcurrencyToken();
        })
        .Table<EscrowLineRow>("escrow_lines", TableOwner.Organization, table =>
        {
            table.HasKey(row => row.TenantId);
            table.Property(row => row.Version).IsConcurrencyToken();
        });
}

internal sealed class EscrowRow
{
    public required string TenantId { get; init; }
    public required string IntentId { get; init; }
    public required string Address { get; init; }

    /// <summary>Its <see cref="EscrowState"/>, encrypted.</summary>
    public string Box { get; set; } = "";

    /// <inheritdoc cref="EscrowState.HeldSince"/>
    public int? HeldSince { get; set; }

    /// <summary>Whether something is <see cref="EscrowState.Unsent"/>.</summary>
    public bool HasUnsent { get; set; }

    public long Version { get; set; }
}

/// <summary>How far the chain was read for the escrows of an organization.</summary>
internal sealed class EscrowLineRow
{
    public required string TenantId { get; init; }
    public string? Cursor { get; set; }

    /// <summary>From when blocks are read again for a new escrow; null once that is done.</summary>
    public DateTimeOffset? Since { get; set; }

    public int Height { get; set; }
    public string? Trouble { get; set; }
    public long Version { get; set; }
}

internal static class EscrowTables
{
    extension(AccountsDb db)
    {
        public DbSet<EscrowRow> Escrows => db.Set<EscrowRow>();
        public DbSet<EscrowLineRow> EscrowLines => db.Set<EscrowLineRow>();

        public IQueryable<EscrowRow> EscrowsOf(TenantId tenant) =>
            db.Escrows.Where(row => row.TenantId == tenant.Value);
    }
}
