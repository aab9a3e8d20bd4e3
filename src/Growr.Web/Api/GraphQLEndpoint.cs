using Growr.Web.Api.Live;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Api;

/// <summary>
/// /graphql as the GraphQL-over-HTTP specification has it, by POST; event streams, of subscriptions above all, are
/// <see cref="EventStreams"/>'. A body that is no GraphQL request is answered with a problem; a document that cannot be
/// run with 400 where the client takes <c>application/graphql-response+json</c>, and with 200 where it takes plain
/// JSON.
/// </summary>
internal sealed class GraphQLEndpoint(GraphQLRunner runner, CallerReader callers, EventStreams streams)
    : IEndpoint
{
    public const string Path = "/graphql";

    public IEnumerable<HttpRoute> Routes =>
    [
        new(Path, HandleAsync) { Name = Path, TryTellTooLate = TryTellTooLateAsync, UnderOwnName = OwnNameUse.Served },
    ];

    public async Task HandleAsync(HttpContext http)
    {
        if (EventStreams.IsFor(http.Request))
        {
            await streams.HandleAsync(http);
            return;
        }
        if (!HttpMethods.IsPost(http.Request.Method))
        {
            http.Response.Headers.Allow = HttpMethods.Post;
            throw new HttpProblem(StatusCodes.Status405MethodNotAllowed, Codes.Validation,
                "Send GraphQL requests with POST.");
        }
        AnswerForm.RequireJsonIn(http.Request);
        var form = AnswerForm.Of(http.Request);
        var asked = await GraphQLRequest.ReadAsync(http.Request);
        Caller caller;
        try { caller = await callers.ReadAsync(http); }
        catch (RefusedError stopped) when (stopped.Refusal.Code == Codes.OrgStopped && IsForOneResult(http.Request))
        {
            await TellAsync(http, stopped.Refusal);
            return;
        }
        if (form == AnswerForm.EventStream)
        {
            await streams.DistinctAsync(http, asked, caller);
            return;
        }
        var result = await runner.OneAsync(asked, caller, http.TraceIdentifier, http.RequestAborted);
        http.Response.ContentType = $"{form}; charset=utf-8";
        if (!result.Executed && form == AnswerForm.ResponseJson)
            http.Response.StatusCode = StatusCodes.Status400BadRequest;
        await runner.WriteAsync(http.Response.Body, result, http.RequestAborted);
    }

    /// <summary>Whether a request is a document that gets one result, and not events.</summary>
    private static bool IsForOneResult(HttpRequest request) =>
        HttpMethods.IsPost(request.Method)
        && !EventStreams.IsFor(request)
        && AnswerForm.Of(request) != AnswerForm.EventStream;

    /// <summary>The result of a document of which nobody knows whether it was run.</summary>
    private async Task<bool> TryTellTooLateAsync(HttpContext http)
    {
        if (!IsForOneResult(http.Request)) return false;
        await TellAsync(http, ApiError.TooLate);
        return true;
    }

    private Task TellAsync(HttpContext http, Refusal refusal)
    {
        http.Response.ContentType = $"{AnswerForm.Of(http.Request)}; charset=utf-8";
        var result = runner.Refused(refusal, http.TraceIdentifier, RequestLanguage.Of(http));
        return runner.WriteAsync(http.Response.Body, result, http.RequestAborted);
    }
}
