using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Growr.Features.Integrations;

/// <summary>A key with which a program acts for the admin who made it, within narrow rights.</summary>
/// <param name="Id">ID of the key. The audit log has it as `actor`.</param>
/// <param name="Name">What the key is for.</param>
/// <param name="OwnerId">ID of the admin who made it.</param>
/// <param name="Rights">All that it may do.</param>
/// <param name="Status">Whether it works.</param>
/// <param name="CreatedAt">When it was made.</param>
/// <param name="ExpiresAt">When it stops working.</param>
/// <param name="LastUsedAt">When it was last used, to within five minutes; null if it never was.</param>
internal sealed record ApiKey(
    ActorId Id, string Name, ActorId OwnerId, ImmutableArray<ApiRight> Rights, ApiKeyStatus Status,
    DateTimeOffset CreatedAt, DateTimeOffset ExpiresAt, DateTimeOffset? LastUsedAt)
{
    public static ApiKey Of(ApiKeyRow row, bool hasOwner, DateTimeOffset now) => new(
        new(row.Id), row.Name, new(row.OwnerId), NameList.Read<ApiRight>(row.Rights),
        row.RevokedAt is not null ? ApiKeyStatus.Revoked
        : now >= row.ExpiresAt ? ApiKeyStatus.Expired
        : hasOwner ? ApiKeyStatus.Active
        : ApiKeyStatus.OwnerInactive,
        row.CreatedAt, row.ExpiresAt, row.LastUsedAt);
}

/// <summary>Whether an API key works.</summary>
[JsonConverter(typeof(CodeEnumConverter<ApiKeyStatus>))]
internal enum ApiKeyStatus
{
    /// <summary>It works.</summary>
    Active,

    /// <summary>Its end has passed.</summary>
    Expired,

    /// <summary>An admin has revoked it, for good.</summary>
    Revoked,

    /// <summary>Its owner is blocked or has left. It works again if the owner is unblocked.</summary>
    OwnerInactive,
}
