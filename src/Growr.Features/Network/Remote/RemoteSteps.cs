using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Remote;

/// <summary>What the use cases about investments on other nodes share.</summary>
internal static class RemoteSteps
{
    /// <exception cref="RefusedError">FORBIDDEN for others than investors, or NOT_FOUND.</exception>
    public static Task<RemoteDeal> DealAsync(this Call call, string id)
    {
        call.Needs(Scope.Own);
        return call.Get<RemoteIntents>().OwnAsync(call, id);
    }

    /// <summary>Stores a step and answers at once. A visit carries it to the lender.</summary>
    public static async Task<RemoteIntentView> StepAsync(this Call call, RemoteDeal deal, IRemoteIntentCommand step)
    {
        var intents = call.Get<RemoteIntents>();
        if (!await intents.HasDoneAsync(deal.Id, call.Command))
        {
            call.Get<OwnNetwork>().Require();
            if (deal.Lender.Node.Trust == NodeTrust.Blocked)
                throw new RefusedError(Codes.IllegalState, "The operator of this node has blocked the lender's node.");
            if (deal.Lender.IsInConflict && step is not RemoteIntentCommands.Leave)
                throw new RefusedError(MetLenders.InConflict);
        }
        await intents.SendAsync(step);
        var stored = await call.DealAsync(deal.Id);
        call.Get<RemoteJob>().VisitNow(deal.OrganizationDid, deal.Investor);
        return await call.Get<RemoteViews>().OfAsync(stored);
    }
}
