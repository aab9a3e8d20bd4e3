using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Declines the invitation of a lender on another node, or withdraws from its signed contract as long as no money has
/// arrived. A request that the lender has not answered binds you to nothing, and ends by itself.
/// </summary>
/// <param name="Id">ID of the remote intent.</param>
/// <param name="Reason">Why, up to 500 characters. The lender gets it only if you have not signed.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record LeaveRemoteIntent(string Id, string Reason) : Command<RemoteIntentView>
{
    protected override async Task<RemoteIntentView> RunAsync(Call call)
    {
        var deal = await call.DealAsync(Id);
        var arguments = call.Get<RemoteIntents>().Seal(Id, new { Reason = Input.Words(Reason) });
        return await call.StepAsync(
            deal, new RemoteIntentCommands.Leave(deal.Entity, call.Command, call.User, arguments));
    }
}
