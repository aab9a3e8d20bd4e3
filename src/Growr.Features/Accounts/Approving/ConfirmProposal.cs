using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts.Approving;

/// <summary>Approves one of `proposals`, and makes its change. CONFLICT if it is no longer open.</summary>
/// <param name="Id">ID of the proposal that you have read.</param>
[Needs(Act.MoveLoans), Essential, OpenAfterMove, OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record ConfirmProposal(string Id) : ApprovingCommand<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var proposals = call.Get<InboxProposals>();
        // The confirmation of a move is repeated when the organization has left.
        if (call.Receipt is null)
            call.Node.RequireNotMoved(call.Tenant);
        var subject = await proposals.SubjectOfAsync(call.OwnTenant, Id);
        await proposals.KindOf(Id).ConfirmAsync(call, subject, Id);
        return true;
    }
}
