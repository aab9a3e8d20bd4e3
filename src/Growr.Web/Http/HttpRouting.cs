using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;

namespace Growr.Web.Http;

/// <summary>Hands routes to ASP.NET's endpoint routing.</summary>
internal static class HttpRouting
{
    /// <param name="app">Has the services of routing.</param>
    /// <param name="routes">What is answered.</param>
    /// <param name="front">Runs around each answer, when the route is known.</param>
    public static void Serve(
        this IApplicationBuilder app, IReadOnlyList<HttpRoute> routes, Func<HttpContext, RequestDelegate, Task> front)
    {
        app.UseRouting().Use(front).UseEndpoints(table => table.DataSources.Add(new DefaultEndpointDataSource(
            routes.Select(route => new RouteEndpoint(
                route.Answer, PatternOf(route), route.IsPreferred ? -1 : 0, new(route), route.Pattern)))));
        app.Run(HttpRoute.Nothing.Answer);
    }

    /// <summary>A value of the route's pattern; empty where the address leaves it out.</summary>
    public static string Value(this HttpContext http, string name) => http.Request.RouteValues[name] as string ?? "";

    private static RoutePattern PatternOf(HttpRoute route) => RoutePatternFactory.Parse(
        route.Pattern, defaults: null,
        parameterPolicies: route.When is { } when ? new RouteValueDictionary { ["when"] = new Condition(when) } : null);

    private sealed class Condition(Func<HttpContext, Func<string, string>, bool> isMet) : IRouteConstraint
    {
        public bool Match(
            HttpContext? httpContext, IRouter? route, string routeKey, RouteValueDictionary values,
            RouteDirection routeDirection) => isMet(httpContext!, name => values[name] as string ?? "");
    }
}
