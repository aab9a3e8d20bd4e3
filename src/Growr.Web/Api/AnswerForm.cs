using Growr.Web.Http;
using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace Growr.Web.Api;

/// <summary>The media types of answers, and which of them a client takes.</summary>
internal static class AnswerForm
{
    public const string Json = "application/json";
    public const string ResponseJson = "application/graphql-response+json";
    public const string EventStream = "text/event-stream";

    /// <exception cref="HttpProblem">406: none of ours.</exception>
    public static string Of(HttpRequest request)
    {
        if (request.Headers.Accept.Count == 0) return Json;
        if (!MediaTypeHeaderValue.TryParseList(request.Headers.Accept, out var accepted)) throw NotAcceptable;
        foreach (var one in accepted.Where(one => one.Quality is not 0).OrderByDescending(one => one.Quality ?? 1))
        {
            if (one.MediaType == ResponseJson) return ResponseJson;
            if (one.MediaType == EventStream) return EventStream;
            if (one.MatchesAllTypes || one.MediaType == Json || one.MediaType == "application/*") return Json;
        }
        throw NotAcceptable;
    }

    /// <exception cref="HttpProblem">415: the body is not JSON in UTF-8.</exception>
    public static void RequireJsonIn(HttpRequest request)
    {
        if (!MediaTypeHeaderValue.TryParse(request.ContentType, out var sent) || sent.MediaType != Json || (sent.Charset.HasValue && !sent.Charset.Equals("utf-8", StringComparison.OrdinalIgnoreCase)))
            throw new HttpProblem(StatusCodes.Status415UnsupportedMediaType, Codes.Validation,
                $"Send the request as {Json}, in UTF-8.");
    }

    private static HttpProblem NotAcceptable => new(StatusCodes.Status406NotAcceptable, Codes.Validation,
        $"Answers come as {ResponseJson}, {Json} or {EventStream}. Accept one of them.");
}
