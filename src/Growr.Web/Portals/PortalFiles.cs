using System.Collections.Frozen;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Portals;

/// <summary>The style sheet, scripts and picture of the portals. Browsers keep them until their content changes.
/// </summary>
internal static class PortalFiles
{
    private static readonly FrozenDictionary<string, Asset> All = new Dictionary<string, string>
    {
        ["growr.css"] = "text/css; charset=utf-8",
        ["growr.js"] = "text/javascript; charset=utf-8",
        ["proof.js"] = "text/javascript; charset=utf-8",
        ["count.js"] = "text/javascript; charset=utf-8",
        ["offline.js"] = "text/javascript; charset=utf-8",
        ["leaf.svg"] = "image/svg+xml",
    }.ToFrozenDictionary(file => $"/{file.Key}", file => Read(file.Key, file.Value));

    public static string AddressOf(string name) => $"{name}?{All[$"/{name}"].Version}";

    /// <returns>False for a request that is not for one of them.</returns>
    public static async Task<bool> TryServeAsync(HttpContext http)
    {
        if (!HttpMethods.IsGet(http.Request.Method) || !All.TryGetValue(http.Request.Path.Value ?? "", out var file))
            return false;
        // During an upgrade a member may be asked for the file of another release.
        http.Response.Headers.CacheControl =
            http.Request.QueryString.Value == $"?{file.Version}" ? "public, max-age=31536000, immutable" : "no-cache";
        // A service worker runs under the policy of its own file.
        http.Response.Headers.ContentSecurityPolicy = "default-src 'none'; connect-src 'self'";
        await Compressed.WriteAsync(http, file.MediaType, file.Content, file.Packed);
        return true;
    }

    private static Asset Read(string name, string mediaType)
    {
        using var file = typeof(PortalFiles).Assembly.GetManifestResourceStream($"portals/{name}")!;
        var content = new byte[file.Length];
        file.ReadExactly(content);
        var version = Convert.ToHexStringLower(SHA256.HashData(content))[..8];
        return new(mediaType, content, Compressed.Pack(content), version);
    }

    private sealed record Asset(string MediaType, byte[] Content, byte[] Packed, string Version);
}
