using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Host.Api;
using Growr.Host.Api.Imports;
using Growr.Host.Api.Statements;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Telemetry;

/// <summary>
/// The span of an HTTP request. It contains nothing that the client has written: addresses, paths and headers can name
/// people, or hold their secrets.
/// </summary>
internal static class RequestSpan
{
    /// <summary>Each request begins a trace, so that strangers choose neither its ID nor whether it is kept.</summary>
    public static RequestDelegate OfClients(RequestDelegate answer) =>
        Tracing.IsOn ? http => AnswerAsync(http, answer, isOfMember: false) : answer;

    /// <summary>Each request continues the trace of the member that passes it on.</summary>
    public static RequestDelegate OfMembers(RequestDelegate answer) =>
        Tracing.IsOn ? http => AnswerAsync(http, answer, isOfMember: true) : answer;

    /// <summary>The ID of the current trace in the form that clients get, a UUID; null outside of one.</summary>
    public static string? TraceId =>
        Tracing.IsOn && Activity.Current is { IsStopped: false } span ? $"{Guid.Parse($"{span.TraceId}")}" : null;

    private static async Task AnswerAsync(HttpContext http, RequestDelegate answer, bool isOfMember)
    {
        Activity.Current = null;
        using var span = http.Request.Path.StartsWithSegments("/health") ? null : Begin(http.Request, isOfMember);
        await answer(http);
        var status = http.Response.StatusCode;
        span?.SetTag("http.response.status_code", status);
        if (status >= StatusCodes.Status500InternalServerError)
            span?.Fail($"{status}");
    }

    private static Activity? Begin(HttpRequest request, bool isOfMember)
    {
        var hasCaller = ActivityContext.TryParse(request.Headers.TraceParent, null, isRemote: true, out var caller);
        var method = Methods.Contains(request.Method) ? request.Method : null;
        var route = Array.Find(Routes, known => request.Path.StartsWithSegments(known));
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

    private static readonly string[] Routes =
    [
        HttpFront.GraphQLPath,
        BrowserDoor.Path,
        StatementEndpoint.Path,
        ImportEndpoint.MembersPath,
        ImportEndpoint.LoansPath,
        Rails.Rail.Path,
        Ussd.UssdEndpoint.Path,
        Texts.ReplyEndpoint.Path,
        "/export",
        "/status-lists",
        "/openid4vci",
        "/openid4vp",
        "/.well-known",
    ];
}
