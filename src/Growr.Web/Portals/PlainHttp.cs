using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>
/// Browsers drop the pages' cookies over plain HTTP, so no form works there. Behind a proxy the node cannot see the
/// browser's scheme, and looks for any sign of HTTPS. The result only chooses a message, so headers are believed.
/// </summary>
internal static class PlainHttp
{
    public static bool IsLikely(HttpContext http, string publicUrl)
    {
        var request = http.Request;
        // Browsers send our cookie and Sec-Fetch-Site only to origins that they trust.
        if (request.IsHttps || FormTokens.KnownBrowser(http) is not null
            || request.Headers.ContainsKey("Sec-Fetch-Site"))
            return false;
        if (request.Headers["X-Forwarded-Proto"] is [{ } scheme, ..])
            return !scheme.StartsWith("https", StringComparison.OrdinalIgnoreCase);
        return Uri.TryCreate($"https://{request.Host}", UriKind.Absolute, out var secure)
            && !secure.IsLoopback && !secure.IsBaseOf(new Uri(publicUrl));
    }
}
