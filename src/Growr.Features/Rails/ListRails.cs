using Growr.Actors.Tenancy;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails;

/// <summary>The providers and networks that this node can speak to, and how your organization has connected each.
/// </summary>
[Named("rails"), Needs(Act.ManageOrganization)]
internal sealed record ListRails : Query<IReadOnlyList<RailView>>
{
    protected override async Task<IReadOnlyList<RailView>> RunAsync(Call call)
    {
        var (rails, notes) = (await call.RailsAsync(), await call.RefusalsAsync());
        return
        [
            .. MoneyProviders.All.Select(kind => RailView.Of(kind, rails.Find(rail => rail.Kind == kind), notes)),
            .. await Task.WhenAll((await call.Get<Wallets>().KnownAsync(call.Tenant))
                .Select(kind => call.Get<WalletStates>().ShownAsync(call.Tenant, kind))),
        ];
    }
}
