using Growr.Features.Backups.Age;
using Growr.Features.Backups.Places;

namespace Growr.Features.Backups;

/// <summary>How a node backs itself up. The demo has no such settings, so it does not warn of missing backups.
/// </summary>
/// <param name="Place">Null if the operator has named none.</param>
/// <param name="Write">Writes the archive, whose format belongs to the program's commands.</param>
internal sealed record BackupSettings(IBackupPlace? Place, Func<BackupOrder, WrittenBackup> Write)
{
    public TimeSpan Every { get; init; } = TimeSpan.FromHours(1);

    /// <summary>Takes the place of the key that an operator has set through the API.</summary>
    public AgeRecipient? Recipient { get; init; }
}

/// <summary>Asks for a checked archive of a running node, and for its keys.</summary>
/// <param name="Node">Which node.</param>
/// <param name="Archive">Makes an empty stream for the archive, which the writer disposes.</param>
/// <param name="Keys">The same for the keys.</param>
/// <param name="Scratch">A folder that the writer can create.</param>
/// <param name="Tell">Takes lines of progress.</param>
/// <param name="Stop">Ends the work.</param>
internal sealed record BackupOrder(
    NodeSettings Node, Func<Stream> Archive, Func<Stream> Keys, string Scratch, Action<string> Tell,
    CancellationToken Stop);

/// <summary>What an archive contains.</summary>
/// <param name="At">The moment that a restore leads back to.</param>
/// <param name="DataKeys">The keys that it needs, as <c>organization/key</c>.</param>
/// <param name="Damage">What the check has found, in sentences.</param>
internal sealed record WrittenBackup(DateTimeOffset At, IReadOnlyList<string> DataKeys, IReadOnlyList<string> Damage);
