namespace Growr.Features.Integrations;

/// <summary>An API key without its secret, which follows from its ID and the node's own secret.</summary>
internal sealed class ApiKeyRow
{
    public required string Id { get; init; }
    public required string TenantId { get; init; }
    public required string OwnerId { get; init; }
    public required string Name { get; init; }

    /// <summary>As <see cref="NameList"/> writes them.</summary>
    public required string Rights { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }
    public required DateTimeOffset ExpiresAt { get; init; }
    public DateTimeOffset? RevokedAt { get; set; }
    public DateTimeOffset? LastUsedAt { get; set; }
}
