using Microsoft.AspNetCore.Http;

namespace Growr.Web.Http;

/// <summary>A <see cref="RateLimit"/> that refuses by HTTP.</summary>
/// <param name="requestsPerSecond">0 for no limit.</param>
/// <param name="refusal">What is said of one too many.</param>
internal sealed class RequestLimit(int requestsPerSecond, string refusal) : IDisposable
{
    private readonly RateLimit _limit = new(requestsPerSecond);

    /// <exception cref="HttpProblem">429: too many.</exception>
    public void Take(HttpContext http, string whose)
    {
        if (_limit.TryTake(whose)) return;
        http.Response.Headers.RetryAfter = "1";
        throw new HttpProblem(StatusCodes.Status429TooManyRequests, Codes.RateLimited, refusal);
    }

    public void Dispose() => _limit.Dispose();
}
