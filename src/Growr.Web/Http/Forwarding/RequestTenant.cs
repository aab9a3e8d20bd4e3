using Growr.Actors.Identity.Sessions;
using Growr.Features.Integrations;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Http.Forwarding;

/// <summary>
/// Tells from the head of a request which organization it is for. Its home checks whether the client may ask for that.
/// </summary>
internal static class RequestTenant
{
    /// <inheritdoc cref="Of"/>
    public static ValueTask<TenantId?> FindAsync(HttpContext http) =>
        HttpRoute.Of(http).FindOrganization is { } find ? new(find(http)) : new(Of(http));

    /// <returns>Null for what every member can answer.</returns>
    public static TenantId? Of(HttpContext http)
    {
        var route = HttpRoute.Of(http);
        if (route.Organization(http) is { } named)
            return Ids.IsValid(named) ? new TenantId(named) : null;
        var shown = TokenIn(http.Request, route);
        return ApiKeyToken.Read(shown)?.Tenant
            ?? (SessionToken.TryParse(shown, out var token) ? token.Session.Tenant : null);
    }

    // As sessions are read: a cookie beside a bearer token does not count, and pages know only the cookie.
    private static string? TokenIn(HttpRequest request, HttpRoute route) =>
        request.Headers.Authorization.Count > 0 && !route.IgnoresBearer
            ? CallerReader.TokenOf(request)
            : SessionEndpoint.ShownIn(request);
}
