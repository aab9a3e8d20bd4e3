using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts.Approving;

/// <summary>Rejects or withdraws one of `proposals`. Any admin can. CONFLICT if it is no longer open.</summary>
/// <param name="Id">ID of the proposal that you have read.</param>
[Needs(Act.MoveLoans), Essential, OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record RejectProposal(string Id) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var proposals = call.Get<InboxProposals>();
        var subject = await proposals.SubjectOfAsync(call.OwnTenant, Id);
        await proposals.KindOf(Id).RejectAsync(call, subject, Id);
        return true;
    }
}
