using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>Confirms a refund that another admin has entered with `proposeRefund`.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="FundingKey">The refund: `key` of its row in `outOfOrderRefunds`.</param>
[Needs(Act.HandleFunding), OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmRefund(ProjectKey ProjectKey, FundingKey FundingKey) : ApprovingCommand<FundingRowView>
{
    protected override async Task<FundingRowView> RunAsync(Call call)
    {
        var account = await call.AccountAsync(ProjectKey);
        var proposal = (account.OutOfOrder ?? []).FirstOrDefault(one => one.Row.Key == FundingKey)
            ?? throw RefusedError.NotFound("No such refund waits for a second admin.");
        var entry = new HandEntry.FundingConfirmation(call.FundsOf(ProjectKey), FundingKey)
        {
            Reuse = call.ReuseOf(account, proposal.Row),
        };
        return await call.Get<HandEntries>().EnterAsync(call, entry, () => SendAsync(call, account, proposal));
    }

    private async Task<FundingRowView> SendAsync(Call call, FundingView account, OutOfOrderRefund proposal)
    {
        await call.RequireFreeReferenceAsync(account, FundingKey, proposal.Row.Proof);
        if (proposal.ConfirmedBy is null)
            await call.RequireNoCostDebtAsync(account, proposal.Row);
        var first = FirstAct.Last<FundingEvents.RefundProposed>(
            proposal.ProposedBy, call.FundsOf(ProjectKey), proposed => proposed.Row.Key == FundingKey);
        Approved? approved = proposal.ConfirmedBy is null
            ? await call.Get<Approvals>().RequireAsync(call, ApprovalRule.RefundingOutOfOrder, first)
            : null;
        var confirm = new FundingCommands.ConfirmRefund(call.FundsOf(ProjectKey), call.Command, call.User, FundingKey);
        var loans = await call.RefundSumsAsync(account, proposal.Row.FundingId);
        confirm = confirm with { IsAlone = approved == Approved.Alone, Loans = loans };
        (await call.Node.Funding.Send(confirm)).OrThrow();
        await HealthLetters.TellOfRefundAsync(call, account, proposal.Row);
        return await call.ShownAsync(ProjectKey, FundingKey, account.IntentsIn(proposal.Row));
    }
}
