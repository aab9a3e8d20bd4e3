using System.Net;
using System.Text.Json;
using Growr.Actors.Identity;
using Growr.Actors.Identity.OpenId;
using Growr.Features.OpenId;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.OpenId;

/// <summary>The places foreign wallets come to, those in browsers, too: no cookie counts here, so pages of every site may ask. Errors here have the form of OAuth, as the specifications of these places ask.</summary>
internal sealed class OpenIdEndpoint(OpenIdDesks desks) : IEndpoint
{
    public IEnumerable<HttpRoute> Routes =>
    [
        Get("/openid4vp/{tenant}/{id}/request", RequestAsync),
        Post("/openid4vp/{tenant}/{id}/response", AnswerAsync),
        Get("/openid4vci/{tenant}/offers/{offer}",
            http => JsonAsync(http, desks.Issuance.OfferOf(TenantOf(http), http.Value("offer")))),
        Post("/openid4vci/{tenant}/token", async http =>
            await JsonAsync(http, desks.Issuance.Token(TenantOf(http), await OpenIdBody.FormAsync(http.Request)))),
        Post("/openid4vci/{tenant}/nonce", http => JsonAsync(http, desks.Issuance.Nonce())),
        Post("/openid4vci/{tenant}/credential", http => IssueAsync(http, TenantOf(http))),
        WellKnown("openid-credential-issuer", AsIssuerAsync),
        WellKnown("oauth-authorization-server", AsServerAsync),
        // Wallets that are older than the final specification look here.
        Get("/openid4vci/{tenant}/.well-known/openid-credential-issuer", AsIssuerAsync),
        Get("/openid4vci/{tenant}/.well-known/oauth-authorization-server", AsServerAsync),
        Get("/openid4vci/{tenant}/.well-known/openid-configuration", AsServerAsync),
        // A wallet in a browser can read that there is nothing.
        .. Starts.Select(start => HttpRoute.NothingBelow(start) with { IsForEverySite = true }),
    ];

    private static readonly string[] Starts =
    [
        "/openid4vp", "/openid4vci", "/.well-known/openid-credential-issuer", "/.well-known/oauth-authorization-server",
    ];

    // The public URL may have a path, which these addresses have in their middle.
    private static HttpRoute WellKnown(string name, RequestDelegate answer) =>
        Get($"/.well-known/{name}/{{*path}}", answer) with
        {
            When = (_, value) => value("path").Split('/') is [.., "openid4vci", _],
            IsPreferred = true,
            Organization = http => http.Value("path").Split('/')[^1],
        };

    private static HttpRoute Get(string pattern, RequestDelegate answer) => Route(HttpMethods.Get, pattern, answer);

    private static HttpRoute Post(string pattern, RequestDelegate answer) => Route(HttpMethods.Post, pattern, answer);

    private static HttpRoute Route(string method, string pattern, RequestDelegate answer) =>
        new(pattern, http => InFormOfOAuthAsync(http, method, answer))
        {
            IsForEverySite = true,
            Name = pattern[..pattern.IndexOf('/', 1)],
        };

    private static async Task InFormOfOAuthAsync(HttpContext http, string method, RequestDelegate answer)
    {
        try
        {
            Require(http, method);
            await answer(http);
        }
        catch (OAuthProblem problem) when (!http.Response.HasStarted)
        {
            await problem.WriteAsync(http);
        }
    }

    private async Task RequestAsync(HttpContext http)
    {
        http.Response.ContentType = WalletRequest.MediaType;
        await http.Response.WriteAsync(await desks.Wallets.RequestAsync(IdOf(http)), http.RequestAborted);
    }

    private async Task AnswerAsync(HttpContext http)
    {
        var request = IdOf(http);
        if (!WalletAnswer.TryParse(await OpenIdBody.FormAsync(http.Request), out var answer, out var fault))
            throw OAuthProblem.BadRequest(fault);
        await desks.Wallets.AnswerAsync(request, answer);
        await JsonAsync(http, new { });
    }

    private Task AsIssuerAsync(HttpContext http) =>
        JsonAsync(http, desks.Issuance.MetadataOf(TenantOf(http)).AsIssuer());

    private Task AsServerAsync(HttpContext http) =>
        JsonAsync(http, desks.Issuance.MetadataOf(TenantOf(http)).AsAuthorizationServer());

    // Who asks is looked at before the body is.
    private async Task IssueAsync(HttpContext http, TenantId tenant)
    {
        var token = http.Request.Headers.Authorization is [{ } text] && text.StartsWith(Bearer, StringComparison.OrdinalIgnoreCase) ? text[Bearer.Length..].Trim() : "";
        desks.Issuance.Authorize(tenant, token);
        await JsonAsync(http, await desks.Issuance.IssueAsync(tenant, token, await OpenIdBody.JsonAsync(http.Request, "invalid_credential_request")));
    }

    private static TenantId TenantOf(HttpContext http) =>
        HttpRoute.Of(http).Organization(http) is { } tenant && Ids.IsValid(tenant)
            ? new TenantId(tenant)
            : throw OAuthProblem.NotFound("There is no such issuer.");

    private static EntityId IdOf(HttpContext http) => Ids.IsValid(http.Value("tenant")) && Ids.IsValid(http.Value("id"))
        ? PresentationGateway.IdOf(new TenantId(http.Value("tenant")), http.Value("id"))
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
