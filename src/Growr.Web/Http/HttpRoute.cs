using Growr.Node.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Growr.Web.Http;

/// <summary>An address that the node answers, with what <see cref="HttpFront"/> must know before it does.</summary>
/// <param name="Pattern">As ASP.NET's routing reads it, such as <c>/rails/{tenant}/{*rest}</c>.</param>
/// <param name="Answer">Writes the answer, or throws <see cref="HttpProblem"/>.</param>
internal sealed record HttpRoute(string Pattern, RequestDelegate Answer)
{
    /// <summary>For a request that no route takes.</summary>
    public static HttpRoute Nothing { get; } = new("", _ => throw HttpProblem.NothingHere);

    /// <summary>A further condition, which gets the request and the values of the pattern.</summary>
    public Func<HttpContext, Func<string, string>, bool>? When { get; init; }

    /// <summary>Whether it comes before another route that takes the same request.</summary>
    public bool IsPreferred { get; init; }

    public AnsweredBy AnsweredBy { get; init; }

    public OwnNameUse UnderOwnName { get; init; }

    /// <summary>Whether a request counts against the limit of its client's address.</summary>
    public Func<HttpContext, ValueTask<bool>> IsCounted { get; init; } = _ => new(true);

    /// <summary>Reads the organization from the address; null where the session tells it.</summary>
    public Func<HttpContext, string?> Organization { get; init; } =
        http => http.Request.RouteValues["tenant"] as string;

    /// <summary>Takes its place where the organization must be looked up; a session does not count then.</summary>
    public Func<HttpContext, Task<TenantId?>>? FindOrganization { get; init; }

    /// <summary>Whether only a cookie counts as a session.</summary>
    public bool IgnoresBearer { get; init; }

    /// <summary>Whether pages of every site may ask. No cookie may count there.</summary>
    public bool IsForEverySite { get; init; }

    /// <summary>Answers in the route's own form when no home has answered in time; false to leave it to the front.
    /// </summary>
    public Func<HttpContext, Task<bool>>? TryTellTooLate { get; init; }

    /// <summary>Names the request in traces. It is never what a client has written.</summary>
    public string? Name { get; init; }

    /// <summary>For what no other route takes below a path. Traces show where such requests went.</summary>
    public static HttpRoute NothingBelow(string path) =>
        Nothing with { Pattern = $"{path}/{{*rest}}", Name = $"/{path.Split('/')[1]}" };

    public static ValueTask<bool> Never(HttpContext http) => new(false);

    public static HttpRoute Of(HttpContext http) => http.GetEndpoint()?.Metadata.GetMetadata<HttpRoute>() ?? Nothing;
}

/// <summary>Which member of a cluster answers a request.</summary>
internal enum AnsweredBy
{
    /// <summary>The home of its organization; for a request without one, the member that got it.</summary>
    Home,

    /// <summary>The member that got it, if that takes clients.</summary>
    Gateway,

    /// <summary>The member that got it, whatever its roles are. Such requests are not traced.</summary>
    AnyMember,
}

/// <summary>A service that answers HTTP.</summary>
internal interface IEndpoint
{
    IEnumerable<HttpRoute> Routes { get; }
}

internal static class EndpointAdding
{
    /// <summary>Serves the routes of a service that was added before.</summary>
    public static NodeBuilder Routes<T>(this NodeBuilder node) where T : class, IEndpoint =>
        node.Add(ServiceDescriptor.Singleton<IEndpoint>(services => services.Get<T>()));

    /// <summary>Adds a service, and serves its routes.</summary>
    public static NodeBuilder Endpoint<T>(this NodeBuilder node) where T : class, IEndpoint =>
        node.Service<T>().Routes<T>();
}
