using Growr.Actors.Tenancy;
using Growr.Features.Backups.Age;

namespace Growr.Features.Backups;

/// <summary>
/// Encrypts backups to a recovery key from now on, and begins one. Earlier backups need the earlier key, and are
/// deleted after 30 days.
/// </summary>
/// <param name="Recipient">The public half of the key, from `newRecoveryKey` or age-keygen.</param>
[Needs(Act.ManageNode), OnRepeat(Repeat.KeptAnswer)]
internal sealed record SetBackupRecipient(string Recipient) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var job = call.Get<BackupJob>();
        if (job.Settings?.Recipient is not null)
            throw new RefusedError(Codes.IllegalState, "The node was started with a recovery key. Change it there.");
        var recipient = AgeRecipient.Parse(Recipient)
            ?? throw RefusedError.Invalid("recipient", "This is not the public half of a recovery key.");
        await job.EncryptToAsync(recipient, call);
        return true;
    }
}
