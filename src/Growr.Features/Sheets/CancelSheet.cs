using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Sheets;

/// <summary>
/// Cancels a sheet while nothing of it is booked. Unless its day is still to come, members who had something due are
/// told that no payment was recorded. If the agent is charged with cash on it, this is a proposal until a second admin
/// sends it too. `approveSheet` and `correctSheet` end the proposal.
/// </summary>
/// <param name="Id">ID of the sheet.</param>
/// <param name="Reason">The reason in words, up to 500 characters. It is kept for good, so name no borrower.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record CancelSheet(string Id, string Reason) : ApprovingCommand<ShownSheet>
{
    protected override async Task<ShownSheet> RunAsync(Call call)
    {
        var sheet = await call.SheetAsync(Id);
        var reason = call.Get<AccountKeys>().SealReason(call.Tenant, Input.Words(Reason));
        var first = sheet.CancelProposedBy is { } admin
            ? FirstAct.Last<SheetEvents.CancellationProposed>(admin, call.SheetIdOf(Id))
            : null;
        var isApproved = sheet.NeedsAdmin && sheet.Unbooked().IsPositive
            && !await call.Node.Entities.HasDone(call.SheetIdOf(Id), call.Command)
            && await call.Get<Approvals>().AgreeAsync(call, ApprovalRule.CancellingSheet, first) != Approved.NotYet;
        var shown = await call.ChangeAsync(new SheetCommands.CancelSheet(
            call.SheetIdOf(Id), call.Command, call.User, reason, isApproved ? sheet.Version : null));
        if (shown.Status == SheetStatus.Cancelled && call.Receipt is null)
            await MeetingDays.PassOnAsync(call, sheet);
        return shown;
    }
}
