using System.Diagnostics;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Http;

/// <summary>
/// The span of an HTTP request. It contains nothing that the client has written: addresses, paths and headers can name
/// people, or hold their secrets.
/// </summary>
internal static class RequestSpan
{
    /// <summary>Each request begins a trace, so that strangers choose neither its ID nor whether it is kept.</summary>
    public static Task OfClient(HttpContext http, Func<Task> answer) =>
        Tracing.IsOn ? AnswerAsync(http, answer, isOfMember: false) : answer();

    /// <summary>Each request continues the trace of the member that passes it on.</summary>
    public static Task OfMember(HttpContext http, Func<Task> answer) =>
        Tracing.IsOn ? AnswerAsync(http, answer, isOfMember: true) : answer();

    private static async Task AnswerAsync(HttpContext http, Func<Task> answer, bool isOfMember)
    {
        Activity.Current = null;
        var route = HttpRoute.Of(http);
        using var span = route.AnsweredBy == AnsweredBy.AnyMember ? null : Begin(http.Request, route.Name, isOfMember);
        await answer();
        var status = http.Response.StatusCode;
        span?.SetTag("http.response.status_code", status);
        if (status >= StatusCodes.Status500InternalServerError)
            span?.Fail($"{status}");
    }

    private static Activity? Begin(HttpRequest request, string? route, bool isOfMember)
    {
        var hasCaller = ActivityContext.TryParse(request.Headers.TraceParent, null, isRemote: true, out var caller);
        var method = Methods.Contains(request.Method) ? request.Method : null;
        return Tracing
            .Source.StartActivity(
                $"{method ?? "HTTP"} {route}".TrimEnd(),
                ActivityKind.Server,
                isOfMember ? caller : default,
                links: hasCaller && !isOfMember ? [new ActivityLink(caller)] : null
            )
            ?.SetTag("http.request.method", method ?? "_OTHER")
            .SetTag("http.route", route);
    }

    private static readonly string[] Methods = ["GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS"];
}
