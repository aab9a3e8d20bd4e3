namespace Growr.Features.Accounts;

/// <summary>A session as far as it survives a restart: a family of refresh tokens, of which the last one is good once.</summary>
internal sealed class SessionRow
{
    public required string Id { get; init; }
    public required string UserId { get; init; }
    public required string TenantId { get; init; }
    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>When its person last came back.</summary>
    public required DateTimeOffset RefreshedAt { get; set; }

    /// <summary>When the last refresh token is worth nothing any more.</summary>
    public required DateTimeOffset ExpiresAt { get; set; }
    public DateTimeOffset? EndedAt { get; set; }
    public SessionEnd? EndedBy { get; set; }

    /// <summary>Counts changes, as in <see cref="UserRow.Version"/>.</summary>
    public long Version { get; set; }
}

/// <summary>Why a session is over.</summary>
internal enum SessionEnd { SignedOut, Revoked, UserBlocked, RefreshTokenReused, SecondFactorChanged, OrganizationSuspended, UserLeft, UserErased, PinReset, Recovered, PasswordReset, ContactChanged }

/// <summary>One refresh token, by its hash. Used ones are kept: whoever shows one again is a thief, or was robbed.</summary>
internal sealed class RefreshRow
{
    public required string Hash { get; init; }
    public required string SessionId { get; init; }
    public bool IsUsed { get; set; }

    /// <summary>Of the access token that came with it, which counts only while this one is not used.</summary>
    public string? AccessHash { get; set; }
    public DateTimeOffset? AccessEndsAt { get; set; }
    public DateTimeOffset? AccessUsedAt { get; set; }
    public bool? IsAccessLimited { get; set; }
}
