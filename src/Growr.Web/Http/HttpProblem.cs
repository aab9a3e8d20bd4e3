using System.Text.Json;
using System.Text.Json.Serialization;
using Growr.Web.Api;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;

namespace Growr.Web.Http;

/// <summary>An error of a request as such, before any field was asked for: application/problem+json.</summary>
internal sealed class HttpProblem(int status, string code, string message) : Exception(message), INotBegun
{
    private readonly Phrase? _phrase;

    public HttpProblem(int status, string code, Phrase message) : this(status, code, message.ToString()) =>
        _phrase = message;

    public int Status => status;

    public string Code => code;

    /// <summary>What of the request is at fault, or is missing; null where it is not one field.</summary>
    public string? Field { get; init; }

    public static HttpProblem NothingHere => new(StatusCodes.Status404NotFound, Codes.NotFound,
        $"There is nothing at this address. The API is at {GraphQLEndpoint.Path}.");

    /// <summary>A refusal of the same as an answer to a plain request.</summary>
    public static HttpProblem Of(Refusal refusal) => new(refusal.Code switch
    {
        Codes.Unauthenticated => StatusCodes.Status401Unauthorized,
        Codes.Forbidden or Codes.OrgSuspended => StatusCodes.Status403Forbidden,
        Codes.OrgMoved => StatusCodes.Status410Gone,
        Codes.NotFound => StatusCodes.Status404NotFound,
        Codes.RateLimited => StatusCodes.Status429TooManyRequests,
        Codes.LimitExceeded when refusal.Retryable => StatusCodes.Status429TooManyRequests,
        Codes.Timeout or Codes.OrgStopped => StatusCodes.Status503ServiceUnavailable,
        _ => StatusCodes.Status400BadRequest,
    }, refusal.Code, refusal.ToPhrase())
    { Field = refusal.Field };

    public async Task WriteAsync(HttpContext http)
    {
        if (http.Response.HasStarted)
        {
            // Only a broken connection shows the client that a file is not whole.
            if (http.Response.Headers.ContentDisposition.Count > 0) http.Abort();
            return;
        }
        http.Response.StatusCode = status;
        http.Response.ContentType = "application/problem+json";
        var said = RequestLanguage.Of(http).Say(_phrase ?? Message);
        await JsonSerializer.SerializeAsync(http.Response.Body, new
        {
            type = "about:blank",
            title = ReasonPhrases.GetReasonPhrase(status),
            status,
            detail = said,
            code,
            field = Field,
            message = said,
            traceId = http.TraceIdentifier,
            retryable = status is StatusCodes.Status408RequestTimeout or StatusCodes.Status429TooManyRequests
                or StatusCodes.Status503ServiceUnavailable,
        }, Options, http.RequestAborted);
    }

    private static readonly JsonSerializerOptions Options = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };
}
