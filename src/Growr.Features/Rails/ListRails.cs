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
        var providers = call.Get<ProviderConnections>();
        return
        [
            .. await Task.WhenAll(MoneyProviders.All.Select(kind => providers.ShownAsync(call, kind))),
            .. await Task.WhenAll((await call.Get<Wallets>().KnownAsync(call.Tenant))
                .Select(kind => call.Get<WalletStates>().ShownAsync(call.Tenant, kind))),
        ];
    }
}
