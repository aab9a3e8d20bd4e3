using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Remote;

/// <summary>
/// One of your investments on another node, as it was last heard. Asking makes this node visit the lender.
/// </summary>
/// <param name="Id">ID of the remote intent.</param>
[Named("remoteIntent"), Needs(Act.HandleIntents), ForKeys(ApiRight.ReadInvestments)]
internal sealed record FindRemoteIntent(string Id) : Query<RemoteIntentView>
{
    protected override async Task<RemoteIntentView> RunAsync(Call call)
    {
        var deal = await call.DealAsync(Id);
        call.Get<RemoteJob>().Look(deal.OrganizationDid, deal.Investor);
        return await call.Get<RemoteViews>().OfAsync(deal);
    }
}
