using Growr.Actors.Common;
using Growr.Actors.Identity.Sessions;
using Growr.Host.Api.Credentials;
using Growr.Host.Api.OpenId;
using Growr.Host.Integrations;
using Growr.Host.Rails;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Api.Forwarding;

/// <summary>
/// Tells from the head of a request which organization it is for. Its home checks whether the client may ask for that.
/// </summary>
internal static class RequestTenant
{
    /// <returns>Null for what every member can answer.</returns>
    public static TenantId? Of(HttpRequest request)
    {
        if ((OpenIdEndpoint.OwnerOf(request.HttpContext) ?? IssuerEndpoint.OwnerOf(request.Path)
            ?? RailEndpoint.OwnerOf(request.Path)) is { } named)
            return Ids.IsValid(named) ? new TenantId(named) : null;
        var shown = TokenIn(request);
        return ApiKeyToken.Read(shown)?.Tenant
            ?? (SessionToken.TryParse(shown, out var token) ? token.Session.Tenant : null);
    }

    // As sessions are read: a cookie beside a bearer token does not count, and pages know only the cookie.
    private static string? TokenIn(HttpRequest request) =>
        request.Headers.Authorization.Count > 0 && Portals.PortalRoutes.Find(request.Path) is null
            ? CallerReader.TokenOf(request)
            : BrowserDoor.ShownIn(request);
}
