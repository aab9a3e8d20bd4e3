using Growr.Actors.Tenancy;

namespace Growr.Features.Network.Remote;

/// <summary>Your investments on other nodes, oldest first, as they were last heard.</summary>
/// <param name="Refresh">True to visit your lenders now. The answer does not wait for that.</param>
// Successive investments in one project share an ID.
[Named("remoteIntents"), Needs(Act.HandleIntents), ForKeys(ApiRight.ReadInvestments)]
internal sealed record ListRemoteIntents(bool Refresh = false) : ListQuery<Page<RemoteIntentView>>
{
    protected override async Task<Page<RemoteIntentView>> RunAsync(Call call)
    {
        call.NeedsHolder();
        var holders = await call.Get<Holders>().OfAsync(call.Caller);
        foreach (var holder in Refresh ? holders : [])
            foreach (var met in await call.Get<MetLenders>().OfAsync(holder))
                call.Get<RemoteJob>().Look(met.OrganizationDid, holder);
        return await this.PageOfAsync(
            await call.Get<RemoteIntents>().OfAsync(holders), "remote/",
            deal => $"{deal.Row.CreatedAt.UtcTicks:D20}/{deal.Id}", call.Get<RemoteViews>().OfAsync);
    }
}
