namespace Growr.Features.Nostr.Gifts;

/// <summary>An invoice that a stranger has asked for. Until it is paid, the journal knows nothing of it.</summary>
internal sealed class GiftRow
{
    public required string TenantId { get; init; }

    /// <summary>The payment hash.</summary>
    public required string Hash { get; init; }

    public required string ProjectKey { get; init; }
    public required string SourceId { get; init; }

    /// <summary>The number of the wallet that has made the invoice.</summary>
    public required int Wallet { get; init; }

    public required long Sat { get; init; }
    public required string Invoice { get; init; }

    /// <summary>The zap request exactly as it came; null for a plain gift.</summary>
    public required string? Request { get; init; }

    /// <summary>A keyed hash of the client's network address; null once the invoice is paid.</summary>
    public required string? Asker { get; set; }

    /// <summary>No two gifts of a project have the same.</summary>
    public required DateTimeOffset AskedAt { get; init; }

    public required DateTimeOffset ExpiresAt { get; init; }
    public DateTimeOffset? PaidAt { get; set; }

    /// <summary>The entry that counts it. It is stored together with the receipts.</summary>
    public string? FundingKey { get; set; }
}
