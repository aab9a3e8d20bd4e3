using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Payments;

/// <summary>Approves what another admin has proposed with `proposeManualEntry` or `reverseCashEntry`.</summary>
/// <param name="Id">ID of the proposal.</param>
[Needs(Act.MoveLoans)]
internal sealed record ConfirmCashEntry(string Id) : ApprovingCommand<CashEntry>
{
    protected override async Task<CashEntry> RunAsync(Call call)
    {
        var entry = await CashBook.ProposedAsync(call, Id);
        if (entry.Proposal is { DecidedBy: null, By: var first })
            await call.Get<Approvals>().RequireAsync(call, ApprovalRule.ChangingCashBook, first);
        return await CashBook.DecideAsync(call, entry, isConfirmed: true);
    }
}
