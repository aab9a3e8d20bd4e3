using System.Net;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.OpenId;
using Growr.Host.UseCases.OpenId;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Api.OpenId;

/// <summary>The places foreign wallets come to, those in browsers, too: no cookie counts here, so pages of every site may ask. Errors here have the form of OAuth, as the specifications of these places ask.</summary>
internal sealed class OpenIdEndpoint(OpenIdDesks desks)
{
    /// <summary>Lets pages of every site read what its places answer, refusals, too.</summary>
    /// <returns>True when a browser asked only whether a page may ask: it has its answer.</returns>
    public static bool TryWelcome(HttpContext http)
    {
        if (PlaceOf(http) is null) return false;
        var headers = http.Response.Headers;
        headers.AccessControlAllowOrigin = "*";
        headers.AccessControlExposeHeaders = "Retry-After";
        headers["Cross-Origin-Resource-Policy"] = "cross-origin";
        if (!HttpMethods.IsOptions(http.Request.Method)) return false;
        headers.AccessControlAllowMethods = "GET, POST";
        headers.AccessControlAllowHeaders = "Authorization, Content-Type";
        headers.AccessControlMaxAge = "7200";       // the most that Chromium takes
        http.Response.StatusCode = StatusCodes.Status204NoContent;
        return true;
    }

    /// <summary>Answers what is asked of one of its places.</summary>
    /// <returns>False when it is none of them; then nothing was done.</returns>
    public async Task<bool> TryHandleAsync(HttpContext http)
    {
        if (PlaceOf(http) is not { } place) return false;
        try
        {
            switch (place)
            {
                case ["", "openid4vp", var tenant, var id, "request"]:
                    Require(http, HttpMethods.Get);
                    http.Response.ContentType = WalletRequest.MediaType;
                    await http.Response.WriteAsync(await desks.Wallets.RequestAsync(IdOf(tenant, id)), http.RequestAborted);
                    return true;
                case ["", "openid4vp", var tenant, var id, "response"]:
                    Require(http, HttpMethods.Post);
                    var request = IdOf(tenant, id);
                    if (!WalletAnswer.TryParse(await OpenIdBody.FormAsync(http.Request), out var answer, out var fault)) throw OAuthProblem.BadRequest(fault);
                    await desks.Wallets.AnswerAsync(request, answer);
                    await JsonAsync(http, new { });
                    return true;
                // The public URL may have a path, which these places have in their middle.
                case ["", ".well-known", "openid-credential-issuer", .., "openid4vci", var tenant]:
                    Require(http, HttpMethods.Get);
                    await JsonAsync(http, desks.Issuance.MetadataOf(TenantOf(tenant)).AsIssuer());
                    return true;
                case ["", ".well-known", "oauth-authorization-server", .., "openid4vci", var tenant]:
                    Require(http, HttpMethods.Get);
                    await JsonAsync(http, desks.Issuance.MetadataOf(TenantOf(tenant)).AsAuthorizationServer());
                    return true;
                case ["", "openid4vci", var tenant, "offers", var offer]:
                    Require(http, HttpMethods.Get);
                    await JsonAsync(http, desks.Issuance.OfferOf(TenantOf(tenant), offer));
                    return true;
                case ["", "openid4vci", var tenant, "token"]:
                    Require(http, HttpMethods.Post);
                    await JsonAsync(http, desks.Issuance.Token(TenantOf(tenant), await OpenIdBody.FormAsync(http.Request)));
                    return true;
                case ["", "openid4vci", _, "nonce"]:
                    Require(http, HttpMethods.Post);
                    await JsonAsync(http, desks.Issuance.Nonce());
                    return true;
                case ["", "openid4vci", var tenant, "credential"]:
                    Require(http, HttpMethods.Post);
                    await IssueAsync(http, TenantOf(tenant));
                    return true;
                default:
                    return false;
            }
        }
        catch (OAuthProblem problem) when (!http.Response.HasStarted)
        {
            await problem.WriteAsync(http);
            return true;
        }
    }

    /// <summary>The organization that one of its places belongs to; null for other places.</summary>
    public static string? OwnerOf(HttpContext http) => PlaceOf(http) switch
    {
        ["", ".well-known", .., "openid4vci", var tenant] => tenant,
        ["", "openid4vp" or "openid4vci", var tenant, ..] => tenant,
        _ => null,
    };

    /// <summary>The parts of a path that may be one of its places; null for others.</summary>
    private static string[]? PlaceOf(HttpContext http) => http.Request.Path.Value?.Split('/') switch
    {
        // Where wallets look that are older than the specification's last word.
        ["", "openid4vci", var tenant, ".well-known", "openid-credential-issuer"] => ["", ".well-known", "openid-credential-issuer", "openid4vci", tenant],
        ["", "openid4vci", var tenant, ".well-known", "oauth-authorization-server" or "openid-configuration"] => ["", ".well-known", "oauth-authorization-server", "openid4vci", tenant],
        (["", "openid4vp" or "openid4vci", ..] or ["", ".well-known", "openid-credential-issuer" or "oauth-authorization-server", ..]) and var place => place,
        _ => null,
    };

    // Who asks is looked at before the body is.
    private async Task IssueAsync(HttpContext http, TenantId tenant)
    {
        var token = http.Request.Headers.Authorization is [{ } text] && text.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase) ? text[Bearer.Length..].Trim() : "";
        desks.Issuance.Authorize(tenant, token);
        await JsonAsync(http, await desks.Issuance.IssueAsync(tenant, token, await OpenIdBody.JsonAsync(http.Request, "invalid_credential_request")));
    }

    private static TenantId TenantOf(string tenant) => Ids.IsValid(tenant) ? new TenantId(tenant) : throw OAuthProblem.NotFound("There is no such issuer.");

    private static EntityId IdOf(string tenant, string id) => Ids.IsValid(tenant) && Ids.IsValid(id)
        ? PresentationGateway.IdOf(new TenantId(tenant), id)
        : throw OAuthProblem.NotFound("There is no such request, or it has expired.");

    private static void Require(HttpContext http, string method)
    {
        if (http.Request.Method == method) return;
        http.Response.Headers.Allow = method;
        throw new OAuthProblem(HttpStatusCode.MethodNotAllowed, OAuthFault.InvalidRequest($"Use {method}."));
    }

    private static async Task JsonAsync<T>(HttpContext http, T body)
    {
        http.Response.ContentType = "application/json";
        await JsonSerializer.SerializeAsync(http.Response.Body, body, cancellationToken: http.RequestAborted);
    }

    private const string Bearer = "Bearer ";
}
