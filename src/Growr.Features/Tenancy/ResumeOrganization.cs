using Growr.Actors.Tenancy;
using Growr.Features.Core.Work;

namespace Growr.Features.Tenancy;

/// <summary>
/// Ends a suspension, or undoes a move. Projects stay deactivated until an admin activates them. After its last copy
/// an organization may have worked elsewhere, so it gets the `restoreChecklist`, and its payouts are held.
/// </summary>
[Needs(Act.ManageNode), OnRepeat(Repeat.RunAgain)]
internal sealed record ResumeOrganization(TenantId Id, string Reason) : Command<OrganizationView>
{
    protected override async Task<OrganizationView> RunAsync(Call call)
    {
        var node = call.Node;
        var move = node.MoveOf(Id);
        var resume = new OrganizationChange.Resume(Input.Words(Reason)) { Command = call.Command, Undone = move };
        if (move is { LastCopy: not null } && call.Receipt is null)
            await Task.Run(() => node.HoldAsAfterRestore(Id, move.At));
        var resumed = call.Change(Id, resume);
        await Task.Run(() => node.Tenancy.Departures.ForgetIfResumed(Id));
        if (move is not null && resumed.Move is null)
            await GoOnAsync(node);
        return await call.ShownAsync(resumed);
    }

    private async Task GoOnAsync(GrowrNode node)
    {
        if (node.Serves(Id) && !node.IsSandbox(Id) && node.Dates.Closing is { } closing)
        {
            // The days that have passed are closed before anything new is dated.
            node.Dates.FallBehind(Id);
            closing.Wake(Id);
        }
        await ProcessResumer.ResumeAsync(node.Actors, node.Folder.Journal, tenant => tenant == Id, node.Stopping);
    }
}
