using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Watching;

internal static class WatchingTables
{
    extension(AccountsDb db)
    {
        public DbSet<ReadingRow> Readings => db.Set<ReadingRow>();

        public DbSet<CopiedRow> CopiedRows => db.Set<CopiedRow>();

        public DbSet<ProofRow> CopiedProofs => db.Set<ProofRow>();
    }
}

/// <summary>How far the books of one organization were read.</summary>
internal sealed class ReadingRow
{
    public required string Did { get; init; }

    public string NodeDid { get; set; } = "";

    public string? ProjectsBook { get; set; }

    public long ProjectsLength { get; set; }

    public string? LoansBook { get; set; }

    public long LoansLength { get; set; }

    /// <summary>Changes with the rows; null before the first sound reading.</summary>
    public string? Stamp { get; set; }

    public long SizeBytes { get; set; }

    /// <summary>When the rows were last known to be the newest.</summary>
    public DateTimeOffset? SeenAt { get; set; }

    /// <summary>The books and lengths that were malformed; null while the newest are sound.</summary>
    public string? Refused { get; set; }

    public DateTimeOffset? RefusedAt { get; set; }

    public bool HasReplacedBook { get; set; }

    public bool HasRestated { get; set; }
}

/// <summary>A checked row below <c>p/</c> or <c>agg/</c>.</summary>
internal sealed class CopiedRow
{
    public required string Did { get; init; }

    public required string Key { get; init; }

    public required string Value { get; set; }
}

/// <summary>One answer of <c>bookProof</c> for stored rows. In a cluster only one member has the copies.</summary>
internal sealed record ProofRow(string Did, string Prefix, string After, string Json);
