using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Payments;

/// <summary>Approves another admin's manual entry, reversal, handover, or back-dated deposit or withdrawal.</summary>
/// <param name="Id">ID of the proposal.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmCashEntry(string Id) : ApprovingCommand<CashEntry>
{
    protected override async Task<CashEntry> RunAsync(Call call)
    {
        var entry = await CashBook.ProposedAsync(call, Id);
        var rule = entry.Rule();
        if (entry.Status == CashEntryStatus.Proposed)
            await Shortages.RequireHeldAsync(call, entry.Facts, entry.AgentId);
        if (entry.Proposal is { DecidedBy: null } proposal)
            await call.Get<Approvals>().RequireAsync(call, rule, proposal.Reason is null
                ? FirstAct.At(proposal.By, entry.At)
                : FirstAct.Last<CashFloatEvents.ReversalProposed>(
                    proposal.By, call.FloatOf(entry.AgentId), proposed => proposed.ProposalId == Id));
        var decided = await CashBook.DecideAsync(call, entry, isConfirmed: true);
        if (entry.Facts.IsManual())
            await call.Get<ICashSharing>().ShareAsync(call.Tenant);
        return decided;
    }
}
