using Akka.Actor;
using Growr.Actors.Common;
using Growr.Host.Accounts;
using Growr.Host.Api.Credentials;
using Growr.Host.Api.Exports;
using Growr.Host.Api.Forwarding;
using Growr.Host.Api.GraphiQL;
using Growr.Host.Api.Imports;
using Growr.Host.Api.OpenId;
using Growr.Host.Api.Statements;
using Growr.Host.Portals;
using Growr.Host.Rails;
using Growr.Host.Telemetry;
using Growr.Host.Texts;
using Growr.Host.UseCases;
using Growr.Host.Ussd;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Api;

/// <summary>Every request comes by here: it gets an id, its answer gets the headers that protect browsers, and what is no place is told so.</summary>
internal sealed class HttpFront(GraphQLEndpoint graphQL, BrowserDoor browsers, OpenIdEndpoint openId, IssuerEndpoint issuers, ExportEndpoint exports, AddressLimit addresses, GraphiQLPage? page, ApiMetrics metrics, TextWriter log, StatementEndpoint? statements = null,
    ImportEndpoint? imports = null, HealthEndpoint? health = null, HomeForwarder? homes = null)
{
    public const string GraphQLPath = "/graphql";

    /// <summary>False for a member without the role gateway.</summary>
    public bool TakesClients { get; init; } = true;

    public PortalFront? Portals { get; init; }
    public RailEndpoint? Rails { get; init; }
    public UssdEndpoint? Ussd { get; init; }
    public ReplyEndpoint? Replies { get; init; }

    /// <summary>Answers a client, or has it answered by the home of the organization it asks for.</summary>
    public Task HandleAsync(HttpContext http) => AnswerAsync(http, RequestSpan.TraceId ?? Ids.NewRandom(), async () =>
    {
        // Before requests are counted: a flood must not look like a node that has to be restarted.
        if (health is not null && await health.TryHandleAsync(http)) return true;
        if (!TakesClients && http.Request.Path != "/health")
            throw new HttpProblem(StatusCodes.Status421MisdirectedRequest, Codes.NotFound,
                "This member does not serve clients. Send the request to a member with the role gateway.");
        // A village behind one address shares its limit, and a first visit takes three files.
        if (await PortalFiles.TryServeAsync(http)) return true;
        // Gateways and providers stand for many people, and have shown a secret.
        if (Ussd is not null && await Ussd.TryHandleAsync(http)) return true;
        if (Replies is not null && await Replies.TryHandleAsync(http)) return true;
        if (Rails is null || await Rails.FindAsync(http) is null) addresses.Take(http);
        if (page is not null && await page.TryServeAsync(http)) return true;
        return homes is not null && await PassOnAsync(http, homes);
    });

    /// <summary>Answers a client of another member, which has counted the request and passed it on.</summary>
    public Task HandlePassedOnAsync(HttpContext http) => AnswerAsync(http, TakenIn.Read(http), async () =>
    {
        await homes!.RequireHereAsync(http);
        return false;
    });

    /// <param name="http">The request.</param>
    /// <param name="traceId">Names it in the answer and in the log.</param>
    /// <param name="begin">Says whether that was already the whole answer.</param>
    private async Task AnswerAsync(HttpContext http, string traceId, Func<Task<bool>> begin)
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
            if (OpenIdEndpoint.TryWelcome(http)) return;
            if (await begin()) return;
            if (http.Request.Path == GraphQLPath) await graphQL.HandleAsync(http);
            else if (http.Request.Path == BrowserDoor.Path) await browsers.HandleAsync(http);
            else if (statements is not null && http.Request.Path == StatementEndpoint.Path) await statements.HandleAsync(http);
            else if (http.Request.Path == "/health") await http.Response.WriteAsync("ok\n");
            else if (Rails is not null && await Rails.FindAsync(http) is { } rail) await Rails.HandleAsync(http, rail);
            else if (!await openId.TryHandleAsync(http) && !await issuers.TryServeAsync(http)
                && !await exports.TryHandleAsync(http) && !(imports is not null && await imports.TryHandleAsync(http))
                && !(Portals is not null && await Portals.TryHandleAsync(http)))
                throw new HttpProblem(StatusCodes.Status404NotFound,
                Codes.NotFound, $"There is nothing at this address. The API is at {GraphQLPath}.");
        }
        catch (HttpProblem problem) { await TellAsync(http, problem); }
        catch (RefusedError refused) { await TellAsync(http, HttpProblem.Of(refused.Refusal)); }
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
        catch (StorageException) { await TellAsync(http, new HttpProblem(StatusCodes.Status503ServiceUnavailable, StorageException.Told.Code, StorageException.Told.Message)); }
        catch (Exception fault) when (!http.RequestAborted.IsCancellationRequested)    // the edge: whatever else went wrong is ours
        {
            LogLine.Failed(traceId, $"{fault.GetType().Name} {fault.StackTrace?.Split('\n')[0].Trim()}").WriteTo(log);
            await TellAsync(http, new HttpProblem(StatusCodes.Status500InternalServerError, Codes.Internal,
                "Something went wrong. Send this trace ID to the operator of the node."));
        }
    }

    private async Task<bool> PassOnAsync(HttpContext http, HomeForwarder to)
    {
        try { return await to.TryAsync(http); }
        catch (AskTimeoutException)
        {
            if (!GraphQLEndpoint.IsForOneResult(http.Request)) throw;
            await graphQL.TellTooLateAsync(http);
            return true;
        }
    }

    private Task TellAsync(HttpContext http, HttpProblem problem)
    {
        metrics.Failed(problem.Code);
        return problem.WriteAsync(http);
    }
}
