using System.Net;
using System.Text.Json;
using Growr.Features.OpenId;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.OpenId;

internal static class OAuthAnswer
{
    /// <summary>Writes an error as wallets expect it (RFC 6749, 5.2).</summary>
    public static Task WriteAsync(this OAuthProblem problem, HttpContext http)
    {
        if (problem.Status == HttpStatusCode.Unauthorized)
            http.Response.Headers.WWWAuthenticate = $"Bearer error=\"{problem.Fault.Error}\"";
        http.Response.StatusCode = (int)problem.Status;
        http.Response.ContentType = "application/json";
        var body = new { error = problem.Fault.Error, error_description = problem.Fault.Description };
        return JsonSerializer.SerializeAsync(http.Response.Body, body, cancellationToken: http.RequestAborted);
    }
}
