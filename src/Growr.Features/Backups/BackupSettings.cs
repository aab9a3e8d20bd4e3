using Growr.Features.Backups.Age;
using Growr.Features.Backups.Places;

namespace Growr.Features.Backups;

/// <summary>How a node backs itself up. The demo has no such settings, so it does not warn of missing backups.
/// </summary>
/// <param name="Place">Null if the operator has named none.</param>
internal sealed record BackupSettings(IBackupPlace? Place)
{
    public static readonly TimeSpan UsualEvery = TimeSpan.FromHours(1);

    public TimeSpan Every { get; init; } = UsualEvery;

    /// <summary>Whether real organizations wait for the recovery key. It is false for a trial.</summary>
    public bool IsRequired { get; init; }

    /// <summary>Takes the place of the key that an operator has set through the API.</summary>
    public AgeRecipient? Recipient { get; init; }

    /// <summary>The ID of an alert that the operator has resolved on the command line.</summary>
    public string? ResolvedAlert { get; init; }
}
