using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Remote;

/// <summary>What the use cases about investments on other nodes share.</summary>
internal static class RemoteSteps
{
    /// <summary>An investment of the caller's holder. A command needs the right to take its steps.</summary>
    /// <exception cref="RefusedError">FORBIDDEN or NOT_FOUND.</exception>
    public static Task<RemoteDeal> DealAsync(this Call call, string id)
    {
        call.NeedsHolder();
        return call.Get<RemoteIntents>().OwnAsync(call, id);
    }

    /// <summary>Persons and the admins of a fund may do everything, and its other staff may only ask.</summary>
    /// <exception cref="RefusedError">FORBIDDEN.</exception>
    public static void NeedsHolder(this Call call)
    {
        call.Needs(Scope.Own, Scope.OwnOrganization, Scope.ReadOwn);
        if (call.Scope == Scope.ReadOwn && UseCaseInfo.Of(call.Asked!.GetType()).IsCommand)
            throw new RefusedError(Codes.Forbidden, "Only the admins of your fund can do this.");
    }

    /// <summary>The ID under which the caller begins something: the one that this lender knows, if any.</summary>
    /// <exception cref="RefusedError">FORBIDDEN, or ILLEGAL_STATE after a hand-over.</exception>
    public static async Task<ActorId> HolderAtAsync(this Call call, string organizationDid)
    {
        call.NeedsHolder();
        var own = await call.Get<Holders>().OfAsync(call.Caller);
        foreach (var holder in own)
            if (await call.Get<MetLenders>().FindAsync(organizationDid, holder) is not null)
                return holder;
        return own is [var first, ..] ? first : throw new RefusedError(Codes.IllegalState,
            "You have handed your investments over to a fund. Its admins now invest on other nodes.");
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
            if ((deal.Lender.IsInConflict || deal.Lender.Hosts.IsDisputed)
                && step is not (RemoteIntentCommands.Leave or RemoteIntentCommands.Change))
                throw new RefusedError(deal.Lender.IsInConflict ? MetLenders.InConflict : MetLenders.AtOtherHost);
        }
        await intents.SendAsync(step);
        var stored = await call.DealAsync(deal.Id);
        call.Get<RemoteJob>().VisitNow(deal.OrganizationDid, deal.Investor);
        return await call.Get<RemoteViews>().OfAsync(stored);
    }
}
