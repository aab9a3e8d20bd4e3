using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Status;
using Growr.Web.Api;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Endpoints;

/// <summary>
/// Serves to everybody what the node's organizations publish as issuers: the documents of their DIDs, and their signed status lists, whole, so that nobody tells which
/// credential he asks about. Kept by others for a minute and then asked for again by its tag: a revocation or another key is seen within that.
/// </summary>
internal sealed class IssuerEndpoint(GrowrNode node) : IEndpoint
{
    public IEnumerable<HttpRoute> Routes =>
    [
        new("/status-lists/{tenant}/{list}", http => ServeAsync(http, ListAt(http), "application/statuslist+jwt"))
        {
            When = (_, value) => StatusAddress.Split(value("list") ?? "").FirstUri is "1" or "2",
            Name = "/status-lists",
        },
        HttpRoute.NothingBelow("/status-lists"),
        new("/orgs/{tenant}/did.json", http => ServeAsync(http, DocumentOf(http.Value("tenant")), DocumentType)),
        new("/.well-known/did.json", ServeOwnAsync) { Name = "/.well-known" },
        // The public URL may have a path: then the node's own document is below it.
        new("/did.json", ServeOwnAsync),
    ];

    private string? ListAt(HttpContext http) => Ids.IsValid(http.Value("tenant"))
        ? node.PublishedStatusList(node.Settings.PublicUrl + http.Request.Path.Value)
        : null;

    private string? DocumentOf(string tenant) => Ids.IsValid(tenant) && !node.IsSandbox(new TenantId(tenant))
        ? TextOf(node.Identities.DocumentOf(new TenantId(tenant)))
        : null;

    private Task ServeOwnAsync(HttpContext http) =>
        ServeAsync(http, TextOf(node.Identities.DocumentOfNode()), DocumentType);

    /// <exception cref="HttpProblem">There is no such thing, or it is asked for in another way.</exception>
    private static async Task ServeAsync(HttpContext http, string? body, string type)
    {
        if (!HttpMethods.IsGet(http.Request.Method) && !HttpMethods.IsHead(http.Request.Method))
        {
            http.Response.Headers.Allow = "GET, HEAD";
            throw new HttpProblem(StatusCodes.Status405MethodNotAllowed, Codes.Validation, "Use GET here.");
        }
        if (body is null)
            throw new HttpProblem(StatusCodes.Status404NotFound, Codes.NotFound,
                "There is no such issuer, or it has not published this.");
        await WriteAsync(http, Encoding.UTF8.GetBytes(body), type);
    }

    private static async Task WriteAsync(HttpContext http, byte[] body, string type)
    {
        var headers = http.Response.Headers;
        var tag = $"\"{Convert.ToHexStringLower(SHA256.HashData(body).AsSpan(0, 16))}\"";
        headers.ETag = tag;
        headers.CacheControl = "public, max-age=60";
        headers.AccessControlAllowOrigin = "*";
        headers["Cross-Origin-Resource-Policy"] = "cross-origin";
        if (http.Request.Headers.IfNoneMatch.Any(known => known == tag))
        {
            http.Response.StatusCode = StatusCodes.Status304NotModified;
            return;
        }
        http.Response.ContentType = type;
        http.Response.ContentLength = body.Length;
        if (!HttpMethods.IsHead(http.Request.Method)) await http.Response.Body.WriteAsync(body, http.RequestAborted);
    }

    private string? TextOf(DidDocument? document) => document is null ? null : Jws.Compact(document.ToJson(node.Settings.PublicUrl + GraphQLEndpoint.Path));

    private const string DocumentType = "application/json";
}
