namespace Growr.Features.Operating;

/// <summary>What features below Backups can ask of the node's automatic backups.</summary>
internal interface IAutomaticBackups
{
    /// <summary>Whether something that was stored at a time would survive a restore.</summary>
    Task<BackupCover> CoverAsync(DateTimeOffset storedAt);

    /// <summary>Begins a backup unless one is due or under way, and does not wait for it.</summary>
    Task HurryAsync();
}

/// <summary>Whether the node's automatic backups have something.</summary>
/// <param name="IsAwaited">True while the newest good backup is older, or there is none yet.</param>
/// <param name="IsOff">True if the operator has set up no automatic backups, so that the node cannot tell.</param>
public sealed record BackupCover(bool IsAwaited, bool IsOff);
