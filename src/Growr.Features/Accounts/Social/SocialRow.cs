namespace Growr.Features.Accounts.Social;

/// <summary>An account elsewhere, by the keyed hash of its provider and subject, and whose it is.</summary>
internal sealed class SocialRow
{
    public required string Hash { get; init; }
    public required string UserId { get; init; }
}
