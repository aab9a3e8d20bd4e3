using System.Text.Encodings.Web;
using System.Text.Json;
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

    /// <summary>See <see cref="CopySpace"/>.</summary>
    public long CopiedBytes { get; set; }

    /// <summary>The last year in which something was copied.</summary>
    public int CopiedYear { get; set; }

    /// <summary>The part of <see cref="CopiedBytes"/> from before that year.</summary>
    public long EarlierBytes { get; set; }

    /// <summary>When the rows were last known to be the newest.</summary>
    public DateTimeOffset? SeenAt { get; set; }

    /// <summary>The books and lengths that were malformed; null while the newest are sound.</summary>
    public string? Refused { get; set; }

    public DateTimeOffset? RefusedAt { get; set; }

    public bool HasReplacedBook { get; set; }

    public bool HasRestated { get; set; }

    public long CopiedIn(int year) => year == CopiedYear ? CopiedBytes - EarlierBytes : 0;
}

/// <summary>
/// The checked rows below <c>p/</c> and <c>agg/</c> of one organization. They are one value, because 50,000 statements
/// would hold up every other writer of SQLite.
/// </summary>
internal sealed class CopiedRow
{
    public required string Did { get; init; }

    public string Json { get; private set; } = "{}";

    public Dictionary<string, string> Read() => JsonSerializer.Deserialize<Dictionary<string, string>>(Json)!;

    public void Write(Dictionary<string, string> rows) => Json = JsonSerializer.Serialize(rows, Plain);

    private static readonly JsonSerializerOptions Plain =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
}

/// <summary>One answer of <c>bookProof</c> for stored rows. In a cluster only one member has the copies.</summary>
internal sealed record ProofRow(string Did, string Prefix, string After, string Json);
