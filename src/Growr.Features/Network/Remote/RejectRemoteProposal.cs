using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Network.Remote;

/// <summary>Ends the `proposal` of an investment, which then needs two admins again. Each admin can do it.</summary>
/// <param name="Id">ID of the remote intent.</param>
[Needs(Act.HandleIntents), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record RejectRemoteProposal(string Id) : Command<RemoteIntentView>
{
    protected override async Task<RemoteIntentView> RunAsync(Call call)
    {
        var deal = await call.DealAsync(Id);
        await call.Get<Proposals>().RejectAsync(call, new FundProposalKind(ApprovalRule.SigningInvestment), deal.Id);
        return await call.Get<RemoteViews>().OfAsync(deal);
    }
}
