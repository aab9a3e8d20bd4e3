namespace Growr.Features.Accounts;

/// <summary>A recovery code that was not used yet, by its keyed hash.</summary>
internal sealed class RecoveryRow
{
    public required string Hash { get; init; }
    public required string UserId { get; init; }
}
