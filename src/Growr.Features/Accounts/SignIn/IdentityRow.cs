namespace Growr.Features.Accounts;

/// <summary>A keyed hash of what an identity credential says of a user; it tells nobody who that is.</summary>
internal sealed class IdentityRow
{
    public required string Hash { get; init; }
    public required string UserId { get; init; }
}
