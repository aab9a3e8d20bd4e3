using Akka.Actor;
using Growr.Node.Telemetry;
using Growr.Web.Api;
using Growr.Web.Http.Forwarding;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Growr.Web.Http;

/// <summary>
/// Every request comes by here once its route is known. It gets an ID, is counted and perhaps passed on to another
/// member, and its answer gets the headers that protect browsers.
/// </summary>
internal sealed class HttpFront(AddressLimit addresses, ApiMetrics metrics, ILogger log, HomeForwarder? homes = null)
{
    /// <summary>False for a member without the role gateway.</summary>
    public bool TakesClients { get; init; } = true;

    /// <summary>Writes a problem for a browser that loads a page.</summary>
    public Func<HttpContext, HttpProblem, Task> ShowAsync { get; init; } = (http, problem) => problem.WriteAsync(http);

    /// <summary>Runs around the answer, on the member that gives it.</summary>
    public Func<HttpContext, RequestDelegate, Task> ByHostAsync { get; init; } = (http, answer) => answer(http);

    /// <summary>Answers a client, or has it answered by the home of the organization it asks for.</summary>
    public Task ForClients(HttpContext http, RequestDelegate answer) => RequestSpan.OfClient(http, () =>
        AnswerAsync(http, NodeLog.CurrentTraceId ?? Ids.NewRandom(), async route =>
        {
            if (!TakesClients && route.AnsweredBy != AnsweredBy.AnyMember)
                throw new HttpProblem(StatusCodes.Status421MisdirectedRequest, Codes.NotFound,
                    "This member does not serve clients. Send the request to a member with the role gateway.");
            if (await route.IsCounted(http)) addresses.Take(http);
            if (homes is null || route.AnsweredBy != AnsweredBy.Home || !await PassOnAsync(http, route, homes))
                await ByHostAsync(http, answer);
        }));

    /// <summary>Answers a client of another member, which has counted the request and passed it on.</summary>
    public Task ForMembers(HttpContext http, RequestDelegate answer) => RequestSpan.OfMember(http, () =>
        AnswerAsync(http, TakenIn.Read(http), async _ =>
        {
            await homes!.RequireHereAsync(http);
            await ByHostAsync(http, answer);
        }));

    /// <param name="http">The request.</param>
    /// <param name="traceId">Names it in the answer and in the log.</param>
    /// <param name="answer">Writes the answer.</param>
    private async Task AnswerAsync(HttpContext http, string traceId, Func<HttpRoute, Task> answer)
    {
        http.TraceIdentifier = traceId;
        var headers = http.Response.Headers;
        headers["X-Request-Id"] = http.TraceIdentifier;
        headers.CacheControl = "no-store";
        headers.ContentSecurityPolicy = "default-src 'none'; frame-ancestors 'none'";
        headers.XContentTypeOptions = "nosniff";
        headers.XFrameOptions = "DENY";
        headers["Referrer-Policy"] = "no-referrer";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
        if (http.Request.IsHttps) headers.StrictTransportSecurity = "max-age=31536000";
        try
        {
            // Before anything is refused: without this a browser keeps the refusal from its page.
            var route = HttpRoute.Of(http);
            if (!route.IsForEverySite || !TryWelcome(http)) await answer(route);
        }
        catch (HttpProblem problem) { await TellAsync(http, problem); }
        catch (RefusedError refused) { await TellAsync(http, HttpProblem.Of(refused.Refusal)); }
        catch (BadHttpRequestException slow) when (slow.StatusCode == StatusCodes.Status408RequestTimeout)
        {
            await TellAsync(http,
                new HttpProblem(slow.StatusCode, Codes.Timeout, "The request has stopped arriving. Send it again."));
        }
        catch (BadHttpRequestException wrong)
        {
            var isLarge = wrong.StatusCode == StatusCodes.Status413PayloadTooLarge;
            await TellAsync(http,
                new HttpProblem(wrong.StatusCode, Codes.Validation, isLarge ? "A request can have at most "
                    + $"{GraphQLRequest.BodyBytesMax} bytes." : "The request could not be read."));
        }
        catch (Exception late) when (late is OperationCanceledException or AskTimeoutException && !http.RequestAborted.IsCancellationRequested)
        {
            await TellAsync(http, new HttpProblem(StatusCodes.Status503ServiceUnavailable, Codes.Timeout,
                "There was no answer in time. Send the same request again."));
        }
        catch (Exception away) when (StorageFaults.IsOutage(away))
        {
            await TellAsync(http, HttpProblem.Of(StorageException.Told));
        }
        catch (Exception fault) when (!http.RequestAborted.IsCancellationRequested)    // the edge: whatever else went wrong is ours
        {
            log.RequestFailed(traceId, fault);
            await TellAsync(http, new HttpProblem(StatusCodes.Status500InternalServerError, Codes.Internal,
                "Something went wrong. Send this trace ID to the operator of the node."));
        }
    }

    private static async Task<bool> PassOnAsync(HttpContext http, HttpRoute route, HomeForwarder to)
    {
        try { return await to.TryAsync(http); }
        catch (AskTimeoutException)
        {
            if (route.TryTellTooLate is not { } tell || !await tell(http)) throw;
            return true;
        }
    }

    /// <summary>Lets pages of every site read the answer, also a refusal.</summary>
    /// <returns>True when a browser asked only whether a page may ask: it has its answer.</returns>
    private static bool TryWelcome(HttpContext http)
    {
        var headers = http.Response.Headers;
        headers.AccessControlAllowOrigin = "*";
        headers.AccessControlExposeHeaders = "Retry-After";
        headers["Cross-Origin-Resource-Policy"] = "cross-origin";
        if (!HttpMethods.IsOptions(http.Request.Method)) return false;
        headers.AccessControlAllowMethods = "GET, POST";
        headers.AccessControlAllowHeaders = "Authorization, Content-Type";
        headers.AccessControlMaxAge = "7200";       // the most that Chromium takes
        http.Response.StatusCode = StatusCodes.Status204NoContent;
        return true;
    }

    private Task TellAsync(HttpContext http, HttpProblem problem)
    {
        metrics.Failed(problem.Code);
        return IsPerson(http.Request) && !http.Response.HasStarted
            ? ShowAsync(http, problem)
            : problem.WriteAsync(http);
    }

    // Some HTTP libraries ask for text/html by default. Only browsers that load a page ask for XHTML, too.
    private static bool IsPerson(HttpRequest request) =>
        request.Headers.Accept.ToString().Contains("application/xhtml+xml", StringComparison.Ordinal)
        && request.Headers.Authorization.Count == 0 && !request.Path.StartsWithSegments(GraphQLEndpoint.Path);
}
