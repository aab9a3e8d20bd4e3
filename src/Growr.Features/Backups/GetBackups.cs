using System.Collections.Immutable;
using Growr.Actors.Tenancy;

namespace Growr.Features.Backups;

/// <summary>The automatic backups of this node or of one organization, as of the last try to make one.</summary>
/// <param name="OrganizationId">For the copies of this organization. Only operators can leave it out.</param>
[Named("backups"), Needs(Act.ManageUsers), OpenAfterMove]
internal sealed record GetBackups(TenantId? OrganizationId = null) : Query<BackupStatus>
{
    protected override Task<BackupStatus> RunAsync(Call call) => call.OwnerOfBackups(OrganizationId) is { } tenant
        ? call.Get<OrganizationCopies>().StatusAsync(tenant)
        : call.Get<BackupJob>().StatusAsync();
}

/// <summary>The state of a node's automatic backups, or of an organization's copies.</summary>
/// <param name="Place">The folder or bucket; null if the node makes no backups.</param>
/// <param name="Recipient">The public half of the recovery key. No backup is made while it is null.</param>
/// <param name="LastGoodAt">The last moment whose data is in a backup that passed the check.</param>
/// <param name="IsOverdue">Whether there is no good backup, or the next one is over an hour late.</param>
/// <param name="IsDue">Whether a backup is being made or is about to begin. A copy is due until it is stored.</param>
/// <param name="Progress">How far it has come, if this cluster member makes it.</param>
/// <param name="Fault">What went wrong at the last try, or else the message of the first alert.</param>
/// <param name="Kept">The backups that thinning has left, the newest first.</param>
internal sealed record BackupStatus(
    string? Place, string? Recipient, DateTimeOffset? LastGoodAt, bool IsOverdue, bool IsDue, string? Progress,
    string? Fault, ImmutableArray<StoredBackup> Kept)
{
    /// <summary>What an operator must decide, the most urgent first.</summary>
    public ImmutableArray<BackupAlert> Alerts { get; init; } = [];

    /// <summary>A check for which there was no room, and a reading or deletion that has failed; in English.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>Whether the folder is on the same disk as the data, and would be lost with it.</summary>
    public bool IsOnDataDisk { get; init; }

    /// <summary>The bucket of an organization as it was typed, with its region.</summary>
    internal string? Bucket { get; init; }

    /// <summary>Whether the last characters of an organization's recovery key can be checked.</summary>
    internal bool KnowsKeyEnding { get; init; }

    /// <summary>True in the answer to a change that waits for a second admin.</summary>
    internal bool IsOnlyProposed { get; init; }

    /// <summary>By archive, the organizations that have rotated their key since; null is the node itself.</summary>
    internal ILookup<string, string?>? RotatedSince { get; init; }
}
