using System.Collections.Frozen;
using System.Security.Cryptography;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>The style sheet, scripts and picture of the portals. Browsers keep them until their content changes.
/// </summary>
internal static class PortalFiles
{
    private static readonly FrozenDictionary<string, Lazy<Asset>> All = new Dictionary<string, string>
    {
        ["growr.css"] = "text/css; charset=utf-8",
        ["growr.js"] = "text/javascript; charset=utf-8",
        ["proof.js"] = "text/javascript; charset=utf-8",
        ["count.js"] = "text/javascript; charset=utf-8",
        ["wallet.js"] = "text/javascript; charset=utf-8",
        ["ed25519.min.js"] = "text/javascript; charset=utf-8",
        ["offline.js"] = "text/javascript; charset=utf-8",
        ["photo.js"] = "text/javascript; charset=utf-8",
        ["sheets.js"] = "text/javascript; charset=utf-8",
        ["leaf.svg"] = "image/svg+xml",
    }.ToFrozenDictionary(file => $"/{file.Key}", file => new Lazy<Asset>(() => Read(file.Key, file.Value)));

    public static string AddressOf(string name) => $"{name}?{All[$"/{name}"].Value.Version}";

    public static IEnumerable<HttpRoute> Routes =>
        All.Select(file => new HttpRoute(file.Key, http => ServeAsync(http, file.Value.Value))
        {
            When = (http, _) => HttpMethods.IsGet(http.Request.Method),
            AnsweredBy = AnsweredBy.Gateway,
            UnderOwnName = OwnNameUse.Unchanged,
            // A village behind one address shares its limit, and a first visit takes three files.
            IsCounted = HttpRoute.Never,
        });

    private static async Task ServeAsync(HttpContext http, Asset file)
    {
        // During an upgrade a member may be asked for the file of another release.
        http.Response.Headers.CacheControl =
            http.Request.QueryString.Value == $"?{file.Version}" ? "public, max-age=31536000, immutable" : "no-cache";
        // A service worker runs under the policy of its own file.
        http.Response.Headers.ContentSecurityPolicy = "default-src 'none'; connect-src 'self'";
        http.Response.ContentType = file.MediaType;
        await http.Response.Body.WriteAsync(file.Content, http.RequestAborted);
    }

    private static Asset Read(string name, string mediaType)
    {
        // The sheets of Assets/Styles follow the common one, so that a page still takes one request for its style.
        var assembly = typeof(PortalFiles).Assembly;
        using var whole = new MemoryStream();
        foreach (var part in assembly.GetManifestResourceNames().Order(StringComparer.Ordinal)
            .Where(part => part.StartsWith($"portals/{name}", StringComparison.Ordinal)))
        {
            using var file = assembly.GetManifestResourceStream(part)!;
            file.CopyTo(whole);
        }
        var content = whole.ToArray();
        var version = Convert.ToHexStringLower(SHA256.HashData(content))[..8];
        return new(mediaType, content, version);
    }

    private sealed record Asset(string MediaType, byte[] Content, string Version);
}
