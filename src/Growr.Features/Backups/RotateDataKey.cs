using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Backups;

/// <summary>
/// Encrypts the personal data of your organization with a new key, and destroys the old one. For operators: the data of
/// the node's own people.
/// </summary>
[Needs(Act.ManageUsers), OnRepeat(Repeat.KeptAnswer)]
internal sealed record RotateDataKey : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        if (call.Scope is not (Scope.UsersOfOwnOrganization or Scope.AdminsOfAnyOrganization))
            throw new RefusedError(Codes.Forbidden, "Only an admin of the organization can do this.");
        // A repeat makes one more key, which does no harm.
        // LIMIT: no record of the organization opens meanwhile, a few milliseconds for each of its borrowers.
        await Task.Run(() => call.Get<DataKeys>().RotateAsync(call.Tenant));
        await call.Get<BackupJob>().RequestAsync();
        return true;
    }
}
