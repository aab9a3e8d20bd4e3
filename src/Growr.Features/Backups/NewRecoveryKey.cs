using Growr.Actors.Tenancy;
using Growr.Features.Backups.Age;

namespace Growr.Features.Backups;

/// <summary>
/// Makes a random recovery key, which the node neither stores nor uses. Keep the secret, and then call
/// `setBackupRecipient` or `setOrganizationBackup`.
/// </summary>
[Needs(Act.ManageUsers)]
internal sealed record NewRecoveryKey : Query<RecoveryKeyPair>
{
    // The node uses the key only after the operator has confirmed it, so a page that never arrived cannot lead to
    // backups that nobody can open.

    protected override Task<RecoveryKeyPair> RunAsync(Call call)
    {
        call.Needs(Scope.AdminsOfAnyOrganization, Scope.UsersOfOwnOrganization);
        var key = RecoveryKey.New();
        return Task.FromResult(new RecoveryKeyPair(key.Reveal(), $"{key.Recipient}"));
    }
}

/// <summary>A recovery key in the format of age.</summary>
/// <param name="Secret">Opens the backups.</param>
/// <param name="Recipient">The public half, to which backups are encrypted.</param>
internal sealed record RecoveryKeyPair(string Secret, string Recipient)
{
    public override string ToString() => Recipient;
}
