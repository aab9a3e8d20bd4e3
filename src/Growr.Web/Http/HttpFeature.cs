using Growr.Features.Integrations;
using Growr.Node.Hosting;

namespace Growr.Web.Http;

/// <summary>Who asks, how often they may, and whether the node is well.</summary>
internal sealed class HttpFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Settings(HttpSettings.Plain)
        .Made(services => new AddressLimit(services.Get<HttpSettings>().RequestsPerSecond))
        .Made(services => RatesOf(services.Get<HttpSettings>()))
        .Made(CallersOf)
        .Service<SessionEndpoint>(on => [on.Settings.PublicUrl]).Routes<SessionEndpoint>()
        .Endpoint<HealthEndpoint>();

    private static RequestRates RatesOf(HttpSettings offered) =>
        new(offered.RequestsPerSecond, offered.RequestsPerSecondOfUser);

    private static CallerReader CallersOf(IServiceProvider services)
    {
        var (node, rate) = (services.Get<GrowrNode>(), services.Get<HttpSettings>().RequestsPerSecondOfUser);
        var limit = new RequestLimit(rate, "You send too many requests. Wait a second.");
        return new(node.Sessions, node.IsSuspended, limit, node.Settings.PublicUrl)
        {
            IsDeleted = node.Tenancy.Deletions.Has,
            WhyStopped = node.WhyStopped,
            Gossip = node.Gossip,
            Keys = services.Get<ApiKeys>(),
        };
    }
}
