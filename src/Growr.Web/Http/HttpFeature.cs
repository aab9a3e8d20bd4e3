using Growr.Features.Accounts;
using Growr.Features.Integrations;
using Growr.Features.Operating;
using Growr.Node.Hosting;

namespace Growr.Web.Http;

/// <summary>Who asks, how often they may, and whether the node is well.</summary>
internal sealed class HttpFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Settings(HttpSettings.Plain)
        .Made(on => new AddressLimit(on.Get<HttpSettings>().RequestsPerSecond))
        .Made(on => RatesOf(on.Get<HttpSettings>()))
        .Made(CallersOf).Service<Uploads>()
        .Service<SessionEndpoint>(on => [on.Settings.PublicUrl]).Routes<SessionEndpoint>()
        .Endpoint<HealthEndpoint>().Endpoint<HostNameFront>();

    private static RequestRates RatesOf(HttpSettings offered) =>
        new(offered.RequestsPerSecond, offered.RequestsPerSecondOfUser);

    private static CallerReader CallersOf(GrowrNode node)
    {
        var rate = node.Get<HttpSettings>().RequestsPerSecondOfUser;
        var limit = new RequestLimit(rate, "You send too many requests. Wait a second.");
        return new(node.Sessions, node.IsSuspended, limit, node.Settings.PublicUrl)
        {
            IsDeleted = node.Tenancy.Deletions.Has,
            WhyStopped = tenant => node.WhyStopped(tenant) is null ? null : node.Guard.RefusalOf(tenant),
            Gossip = node.Gossip,
            Count = node.Get<RequestCounter>().Count,
            Keys = node.Get<ApiKeys>(),
            Accounts = node.Get<UserAccounts>(),
        };
    }
}
