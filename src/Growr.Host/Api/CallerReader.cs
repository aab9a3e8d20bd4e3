using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Identity.Sessions;
using Growr.Host.UseCases;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Api;

/// <summary>Finds out who asks: the live session of the bearer token, or of a browser's cookie, or nobody in particular when there is neither.</summary>
internal sealed class CallerReader(SessionGateway sessions, Func<TenantId, bool> isSuspended, RequestLimit users, string publicUrl)
{
    /// <summary>In a cluster: investors and operators read organizations that live on other members.</summary>
    public Clustering.MemberGossip? Gossip { get; init; }

    /// <summary>Sessions of a deleted organization open nothing, also before they have ended.</summary>
    public Func<TenantId, bool> IsDeleted { get; init; } = _ => false;

    /// <inheritdoc cref="Node.GrowrNode.WhyStopped"/>
    public Func<TenantId, string?> WhyStopped { get; init; } = _ => null;

    /// <exception cref="HttpProblem">401: a token was shown that opens nothing. 403: a cookie came from another site's page. 429: too many requests of this user.</exception>
    public async Task<Caller> ReadAsync(HttpContext http)
    {
        var isBearer = http.Request.Headers.Authorization.Count > 0;
        var shown = isBearer ? TokenOf(http.Request) : BrowserDoor.TokenOf(http.Request, publicUrl);
        var from = FromOf(http.Connection.RemoteIpAddress);
        if (!isBearer && shown is null) return Caller.Public with { From = from };
        if (SessionToken.TryParse(shown, out var token) && !IsDeleted(token.Session.Tenant)
            && await sessions.UseAsync(token) is { } grant)
        {
            users.Take(http, grant.User.Value);
            if (WhyStopped(grant.Tenant) is { } why)
                throw new HttpProblem(StatusCodes.Status500InternalServerError, Codes.Internal, why);
            if (Gossip is not null && grant.Tenant == Actors.Tenancy.MembershipRules.Node) await Gossip.CatchUpAsync();
            return Caller.Of(grant, token.Session.Key) with { IsSuspended = isSuspended(grant.Tenant), From = from };
        }
        if (isBearer) http.Response.Headers.WWWAuthenticate = "Bearer error=\"invalid_token\"";
        else BrowserDoor.Forget(http);
        throw new HttpProblem(StatusCodes.Status401Unauthorized, Codes.Unauthenticated,
            "This token is wrong or has expired. Refresh it, or sign in again.");
    }

    internal static string? FromOf(IPAddress? address) => address is null || IPAddress.IsLoopback(address) ? null : AddressLimit.NetworkOf(address).ToString();

    /// <summary>The bearer token; null when there is none, or something else.</summary>
    public static string? TokenOf(HttpRequest request) => request.Headers.Authorization is [{ } text] && text.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase)
        ? text[Scheme.Length..].Trim()
        : null;

    private const string Scheme = "Bearer ";
}
