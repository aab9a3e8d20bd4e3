using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Rails;

/// <summary>
/// Takes a prompt off `promptsWithoutReceipt`. A second admin must send this too, or use `confirmProposal`. False while
/// that is still to come.
/// </summary>
/// <param name="Code">Its code.</param>
/// <param name="Reason">The reason in words. Whoever proposes this must give one.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record DismissPrompt([property: Id] string Code, string? Reason = null) : ApprovingCommand<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var change = new PromptDismissal(Input.Id(Code), Input.OptionalWords(Reason));
        return await call.Get<Proposals>().SubmitAsync(call, PromptDismissalProposal.Kind, change.Code, change)
            == ProposalOutcome.Done;
    }
}
