using Growr.Actors.Tenancy;

namespace Growr.Features.Backups;

/// <summary>
/// Resolves one of the `alerts` of `backups` as its kind describes, and begins a backup. False if the alert has ended
/// or changed.
/// </summary>
/// <param name="Id">ID of the alert.</param>
/// <param name="OrganizationId">For the copies of this organization. Only operators can leave it out.</param>
[Needs(Act.ManageUsers), OnRepeat(Repeat.KeptAnswer)]
internal sealed record ResolveBackupAlert(string Id, TenantId? OrganizationId = null) : Command<bool>
{
    protected override Task<bool> RunAsync(Call call) => call.OwnerOfBackups(OrganizationId) is { } tenant
        ? call.Get<OrganizationCopies>().ResolveAsync(tenant, Id)
        : call.Get<BackupJob>().ResolveAsync(Id);
}
