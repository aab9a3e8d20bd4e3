using Growr.Features.Live;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Growr.Web.Api.GraphiQL;
using Growr.Web.Api.Live;
using Growr.Web.Http;
using Microsoft.Extensions.Hosting;

namespace Growr.Web.Api;

/// <summary>The GraphQL API, which is made from the use cases.</summary>
internal sealed class ApiFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Made(services => RunnerOf(GrowrSchema.Of(services.Get<NodeFeatures>()), services))
        // Streams end first when the node stops: an open one would hold the end up.
        .Made(services => new EventStreams(
            services.Get<GraphQLRunner>(), services.Get<CallerReader>(), services.Get<LiveNews>().Sessions,
            services.Get<IHostApplicationLifetime>().ApplicationStopping))
        .Endpoint<GraphQLEndpoint>()
        .Endpoint<GraphiQLPage>();

    private static GraphQLRunner RunnerOf(GrowrSchema schema, IServiceProvider services) => new(
        schema, services.Get<HttpSettings>(), services.Get<ApiMetrics>(), services.Get<TextWriter>())
    {
        Services = services,
        Quotas = services.Get<NodeTenancy>().Quotas,
        Essential = schema.Essential,
    };
}
