using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Backups;

/// <summary>
/// Turns your organization's copies off, and forgets the bucket's keys. A second admin must send the same command, or
/// use `confirmProposal`. The copies in the bucket stay, and are no longer thinned out.
/// </summary>
[Needs(Act.ManageOrganization), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record StopOrganizationBackup : ApprovingCommand<BackupStatus>
{
    protected override async Task<BackupStatus> RunAsync(Call call)
    {
        await call.Get<Proposals>().SubmitAsync(call, CopyStopProposal.Kind, "copies", new CopyStop());
        return await call.Get<OrganizationCopies>().StatusAsync(call.OwnTenant);
    }
}
