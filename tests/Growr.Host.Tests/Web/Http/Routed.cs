using System.Diagnostics;
using Growr.Features.Core;
using Growr.Host.Tests.Support;
using Growr.Web.Http;
using Growr.Web.Http.Forwarding;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Host.Tests.Web.Http;

/// <summary>Sends requests through the routing without a server.</summary>
internal static class Routed
{
    public static RequestDelegate To(IEnumerable<HttpRoute> routes, Func<HttpContext, RequestDelegate, Task> front)
    {
        var app = new ApplicationBuilder(new ServiceCollection()
            .AddLogging().AddMetrics().AddRoutingCore().AddSingleton(new DiagnosticListener("tests"))
            .BuildServiceProvider());
        app.Serve([.. routes], front);
        return app.Build();
    }

    public static RequestDelegate To(IEndpoint endpoint, AddressLimit addresses) =>
        To(endpoint.Routes, new HttpFront(addresses, new ApiMetrics(Gauges.Unread), NullLogger.Instance).ForClients);

    /// <summary>The organization to whose home the routes of a node would send a request.</summary>
    public static async Task<string?> TenantOfAsync(Gate gate, HttpContext request)
    {
        var found = new List<string?>();
        await To(gate.Get<IEnumerable<IEndpoint>>().SelectMany(one => one.Routes), (routed, _) =>
        {
            found.Add(RequestTenant.Of(routed)?.Value);
            return Task.CompletedTask;
        })(request);
        return Assert.Single(found);
    }
}
