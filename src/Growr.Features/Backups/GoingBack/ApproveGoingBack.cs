using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Backups;

/// <summary>
/// Lets your organization go back to a backup before the notice has ended. A second admin must send the same command,
/// or use `confirmProposal`. False while that is still to come.
/// </summary>
/// <param name="Id">The ID that `goingBack` shows.</param>
[Needs(Act.ManageOrganization), Essential, OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record ApproveGoingBack(string Id) : ApprovingCommand<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var backupAt = call.Organization.GoingBack?.BackupAt ?? throw new RefusedError(GoingBack.NotWaiting);
        var wanted = new WantedBackup(Input.Id(Id, "id"), backupAt);
        return await call.Get<Proposals>().SubmitAsync(call, GoingBackProposal.Kind, "backup", wanted)
            == ProposalOutcome.Done;
    }
}
