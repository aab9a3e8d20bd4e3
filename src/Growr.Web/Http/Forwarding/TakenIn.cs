using System.Diagnostics;
using System.Net;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Http.Forwarding;

/// <summary>
/// What the member that took a request in tells the home about it, because the home does not see the client's
/// connection. Believed only from members.
/// </summary>
internal static class TakenIn
{
    public static void Write(HttpContext http, HttpRequestMessage onward)
    {
        Set(Address, http.Connection.RemoteIpAddress?.ToString());
        Set(Scheme, http.Request.Scheme);
        Set(Host, http.Request.Host.Value);
        Set(TraceId, http.TraceIdentifier);
        Set("traceparent", Tracing.IsOn ? Activity.Current?.Id : null);
        // Otherwise TLS would look for the name that clients use.
        onward.Headers.Host = null;

        void Set(string name, string? value)
        {
            // Whatever the client has written there counts for nothing.
            onward.Headers.Remove(name);
            if (value is not null)
                onward.Headers.TryAddWithoutValidation(name, value);
        }
    }

    /// <summary>Makes a request look as it did where it was taken in.</summary>
    /// <returns>Its trace ID.</returns>
    public static string Read(HttpContext http)
    {
        var headers = http.Request.Headers;
        http.Connection.RemoteIpAddress = IPAddress.TryParse(headers[Address], out var address) ? address : null;
        http.Request.Scheme = headers[Scheme].ToString();
        http.Request.Host = new HostString(headers[Host].ToString());
        return headers[TraceId] is [{ } id] && Ids.IsValid(id) ? id : Ids.NewRandom();
    }

    private const string Address = "X-Forwarded-For";
    private const string Scheme = "X-Forwarded-Proto";
    private const string Host = "X-Forwarded-Host";
    private const string TraceId = "X-Request-Id";
}
