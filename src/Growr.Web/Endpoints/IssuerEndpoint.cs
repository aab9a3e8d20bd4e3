using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Identity.Dids;
using Growr.Actors.Identity.Jose;
using Growr.Host.Node;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Api.Credentials;

/// <summary>
/// Serves to everybody what the node's organizations publish as issuers: the documents of their DIDs, and their signed status lists, whole, so that nobody tells which
/// credential he asks about. Kept by others for a minute and then asked for again by its tag: a revocation or another key is seen within that.
/// </summary>
internal sealed class IssuerEndpoint(GrowrNode node)
{
    /// <returns>False when the path is none of these.</returns>
    /// <exception cref="HttpProblem">There is no such thing, or it is asked for in another way.</exception>
    public async Task<bool> TryServeAsync(HttpContext http)
    {
        var (body, type) = http.Request.Path.Value?.Split('/') switch
        {
            ["", "status-lists", var tenant, "1" or "2"] => (Ids.IsValid(tenant) ? node.PublishedStatusList(node.Settings.PublicUrl + http.Request.Path.Value) : null, "application/statuslist+jwt"),
            // The public URL may have a path: then the node's own document is below it.
            ["", ".well-known", "did.json"] or ["", "did.json"] => (TextOf(node.Identities.DocumentOfNode()), DocumentType),
            ["", "orgs", var tenant, "did.json"] => (Ids.IsValid(tenant) && !node.IsSandbox(new TenantId(tenant)) ? TextOf(node.Identities.DocumentOf(new TenantId(tenant))) : null, DocumentType),
            _ => (null, null),
        };
        if (type is null) return false;
        if (!HttpMethods.IsGet(http.Request.Method) && !HttpMethods.IsHead(http.Request.Method))
        {
            http.Response.Headers.Allow = "GET, HEAD";
            throw new HttpProblem(StatusCodes.Status405MethodNotAllowed, Codes.Validation, "Use GET here.");
        }
        if (body is null)
            throw new HttpProblem(StatusCodes.Status404NotFound, Codes.NotFound,
                "There is no such issuer, or it has not published this.");
        await WriteAsync(http, Encoding.UTF8.GetBytes(body), type);
        return true;
    }

    /// <summary>The organization that publishes at a path; null for paths of others.</summary>
    public static string? OwnerOf(PathString path) => path.Value?.Split('/') switch
    {
        ["", "status-lists", var tenant, _] => tenant,
        ["", "orgs", var tenant, "did.json"] => tenant,
        _ => null,
    };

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

    private string? TextOf(DidDocument? document) => document is null ? null : Jws.Compact(document.ToJson(node.Settings.PublicUrl + HttpFront.GraphQLPath));

    private const string DocumentType = "application/json";
}
