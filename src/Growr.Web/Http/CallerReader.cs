using System.Net;
using Growr.Actors.Identity.Sessions;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Integrations;
using Growr.Node.Clustering;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Http;

/// <summary>
/// Finds out who asks: the live session of the bearer token, or of a browser's cookie, or nobody in particular when
/// there is neither.
/// </summary>
internal sealed class CallerReader(
    SessionGateway sessions, Func<TenantId, bool> isSuspended, RequestLimit users, string publicUrl)
{
    /// <summary>In a cluster: investors and operators read organizations that live on other members.</summary>
    public MemberGossip? Gossip { get; init; }

    /// <summary>Sessions of a deleted organization open nothing, also before they have ended.</summary>
    public Func<TenantId, bool> IsDeleted { get; init; } = _ => false;

    /// <summary>The answer to the people of a stopped organization; null for one that works.</summary>
    public Func<TenantId, Refusal?> WhyStopped { get; init; } = _ => null;

    /// <summary>Hears of each request that a session or a key has made.</summary>
    public Action<TenantId> Count { get; init; } = _ => { };

    /// <summary>Of programs of others.</summary>
    public ApiKeys? Keys { get; init; }

    /// <summary>Asked under an organization's host name, since a session does not show an operator's rights.</summary>
    public UserAccounts? Accounts { get; init; }

    /// <exception cref="HttpProblem">401: a token was shown that opens nothing. 403: a cookie came from another site's
    /// page. 429: too many requests of this user.</exception>
    /// <exception cref="RefusedError">The caller's organization is stopped.</exception>
    public async Task<Caller> ReadAsync(HttpContext http)
    {
        var isBearer = http.Request.Headers.Authorization.Count > 0;
        var shown = isBearer ? TokenOf(http.Request) : SessionEndpoint.TokenOf(http.Request, publicUrl);
        if (!isBearer && shown is null) return Completed(Caller.Public, http);
        if (await FindAsync(http, shown, isBearer) is { } caller) return await AdmitAsync(http, caller);
        if (isBearer) http.Response.Headers.WWWAuthenticate = "Bearer error=\"invalid_token\"";
        else SessionEndpoint.Forget(http);
        throw new HttpProblem(StatusCodes.Status401Unauthorized, Codes.Unauthenticated,
            ApiKeyToken.Read(shown) is null
                ? "This token is wrong or has expired. Refresh it, or sign in again."
                : "This API key is wrong or no longer works. Ask an admin for a new one.");
    }

    /// <summary>
    /// For a page of the portals: the person of the cookie, or the public. Anybody may link to a page, because looking
    /// changes nothing and forms have a token.
    /// </summary>
    public async Task<Caller> ReadCookieAsync(HttpContext http) =>
        await FindAsync(http, SessionEndpoint.ShownIn(http.Request), isBearer: false) is { } caller
            ? await AdmitAsync(http, caller)
            : Completed(Caller.Public, http);

    private async Task<Caller> AdmitAsync(HttpContext http, Caller caller)
    {
        users.Take(http, caller.Actor.Value);
        if (WhyStopped(caller.Tenant) is { } stopped) throw new RefusedError(stopped);
        Count(caller.Tenant);
        if (Gossip is not null && caller.Tenant == MembershipRules.Node) await Gossip.CatchUpAsync();
        return Completed(caller with { IsSuspended = isSuspended(caller.Tenant) }, http);
    }

    private async Task<Caller?> FindAsync(HttpContext http, string? shown, bool isBearer)
    {
        var site = HostNameFront.OwnerOf(http)?.Id;
        if (ApiKeyToken.Read(shown) is { } key)
            return isBearer && Keys is not null && IsOpenTo(key.Tenant) && await Keys.UseAsync(key) is { } granted
                ? new Caller(Role.OriginatorAdmin, granted.Owner, key.Tenant, Session: null) { Key = granted }
                : null;
        if (!SessionToken.TryParse(shown, out var token) || !IsOpenTo(token.Session.Tenant)
            || await sessions.UseAsync(token) is not { } grant)
            return null;
        if (site is { } owner && (await Accounts!.FindAsync(grant.User))?.MayEnter(owner) != true)
            return null;
        RequestLanguage.NoteAccount(http, grant.Locale);
        return Caller.Of(grant, token.Session.Key);

        bool IsOpenTo(TenantId tenant) => !IsDeleted(tenant) && (site is null || site == tenant);
    }

    private static Caller Completed(Caller caller, HttpContext http) => caller with
    {
        From = FromOf(http.Connection.RemoteIpAddress),
        Language = RequestLanguage.Of(http),
        Site = HostNameFront.OwnerOf(http)?.Id,
    };

    internal static string? FromOf(IPAddress? address) =>
        address is null || IPAddress.IsLoopback(address) ? null : AddressLimit.NetworkOf(address).ToString();

    /// <summary>The bearer token; null when there is none, or something else.</summary>
    public static string? TokenOf(HttpRequest request) =>
        request.Headers.Authorization is [{ } text] && text.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase)
        ? text[Scheme.Length..].Trim()
        : null;

    private const string Scheme = "Bearer ";
}
