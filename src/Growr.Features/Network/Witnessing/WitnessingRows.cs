using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Features.Core.Store;
using Growr.Hypercore.Crypto;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Witnessing;

/// <summary>A book that this mirror was asked to keep for an organization.</summary>
internal sealed class MirroredBookRow
{
    public required string Organization { get; init; }
    public required string Key { get; init; }

    /// <summary>The space that is set aside for it, before its blocks are copied.</summary>
    public long SizeBytes { get; set; }

    /// <summary>True once it is known to be public or encrypted. Only then is the copy served, or deleted.</summary>
    public bool IsKept { get; set; }

    /// <summary>True while it has grown beyond the space that is left.</summary>
    public bool IsStopped { get; set; }

    /// <summary>The head that was signed, or copied from a mirror, last. It is changed by compare-and-set.</summary>
    public long SignedLength { get; set; }
    public string? SignedHash { get; set; }

    public CoreKey Book => CoreKey.TryParse(Key, out var key) ? key : throw new InvalidDataException(Key);

    public CosignedHead? Signed => SignedHash is null ? null : new(Book, (ulong)SignedLength, SignedHash);
}

/// <summary>A witness's first cosignature of a month, or its newest.</summary>
internal sealed class CosignatureRow
{
    public const int Newest = 0;

    public required string Organization { get; init; }
    public required string Witness { get; init; }

    /// <summary>A month such as 202701, or <see cref="Newest"/>. A mirror's last one at a host is below 0.</summary>
    public int Month { get; init; }

    public required string Text { get; set; }

    /// <summary>Set if the organization is ours, so that the row is deleted with it.</summary>
    public string? TenantId { get; init; }
}

/// <summary>The proof that a book has two histories. One that counts is never deleted.</summary>
internal sealed class ConflictRow
{
    public required string Organization { get; init; }
    public required string Book { get; init; }
    public required string Json { get; init; }
    public DateTimeOffset FoundAt { get; init; }

    /// <summary>True for the one proof of an organization that is kept although it does not count.</summary>
    public bool IsSetAside { get; init; }

    /// <summary>When the operator accepted the books that replace this one.</summary>
    public DateTimeOffset? AcceptedAt { get; set; }

    /// <summary>Null if the proof came after the acceptance.</summary>
    public string? AcceptedReason { get; set; }

    public Conflict Read() => JsonSerializer.Deserialize<Conflict>(Json, PeerJson.Options)!;
}

/// <summary>A node that has yet to be told of a conflict.</summary>
internal sealed class ConflictReportRow
{
    public required string Node { get; init; }
    public required string Organization { get; init; }
    public required string Book { get; init; }
    public DateTimeOffset EndsAt { get; init; }
}

/// <summary>The newest status list that a witness has for one of an organization's two names as an issuer.</summary>
internal sealed class WitnessedListRow
{
    public required string Issuer { get; init; }
    public required string Organization { get; init; }
    public string Uri { get; set; } = "";
    public string Token { get; set; } = "";
    public DateTimeOffset IssuedAt { get; set; }
}

internal static class WitnessingTables
{
    extension(AccountsDb db)
    {
        public DbSet<MirroredBookRow> MirroredBooks => db.Set<MirroredBookRow>();
        public DbSet<CosignatureRow> Cosignatures => db.Set<CosignatureRow>();
        public DbSet<ConflictRow> Conflicts => db.Set<ConflictRow>();
        public DbSet<ConflictReportRow> ConflictReports => db.Set<ConflictReportRow>();
        public DbSet<WitnessedListRow> WitnessedLists => db.Set<WitnessedListRow>();
    }
}
