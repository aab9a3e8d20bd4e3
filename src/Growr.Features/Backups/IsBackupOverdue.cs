using Growr.Actors.Tenancy;

namespace Growr.Features.Backups;

/// <summary>Whether the node that hosts your organization lacks a recent automatic backup.</summary>
[Needs(Act.ManageOrganization)]
internal sealed record IsBackupOverdue : Query<bool>
{
    protected override async Task<bool> RunAsync(Call call) => (await call.Get<BackupJob>().StatusAsync()).IsOverdue;
}
