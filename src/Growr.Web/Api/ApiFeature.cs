using Growr.Features.Live;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Growr.Web.Api.GraphiQL;
using Growr.Web.Api.Live;
using Growr.Web.Http;

namespace Growr.Web.Api;

/// <summary>The GraphQL API, which is made from the use cases.</summary>
internal sealed class ApiFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Made(on => RunnerOf(GrowrSchema.Of(on.Features), on))
        .Service<EventStreams>(on => [on.Get<LiveNews>().Sessions])
        .Endpoint<GraphQLEndpoint>()
        .Endpoint<GraphiQLPage>();

    private static GraphQLRunner RunnerOf(GrowrSchema schema, GrowrNode node) => new(
        schema, node.Get<HttpSettings>(), node.Get<ApiMetrics>(), node.Settings.Log)
    {
        Services = node.Services,
        Quotas = node.Get<NodeTenancy>().Quotas,
        Essential = schema.Essential,
    };
}
