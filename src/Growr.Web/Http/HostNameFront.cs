using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Naming;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Http;

/// <summary>
/// Decides what a request gets under an organization's own host name, and tells a proxy for which names it may get a
/// certificate. In a cluster the member that answers decides, by the host that the gateway has passed on.
/// </summary>
internal sealed class HostNameFront(HostNames names, GrowrNode node) : IEndpoint
{
    public const string Path = "/host-names";

    // The proxy asks from one address for every name that a scanner tries, and drops a certificate that is refused.
    public IEnumerable<HttpRoute> Routes =>
    [
        new(Path, TellKnownAsync)
        {
            AnsweredBy = AnsweredBy.Gateway,
            IsCounted = async http => !await IsKnownAsync(http),
        },
    ];

    /// <summary>Null for a request under any other name.</summary>
    public static Organization? OwnerOf(HttpContext http) => http.Features.Get<Organization>();

    public async Task AnswerAsync(HttpContext http, RequestDelegate answer)
    {
        var use = HttpRoute.Of(http).UnderOwnName;
        // Request.Host would decode an international name, and fail on a wrong one.
        var (isUsed, owner) = use == OwnNameUse.Unchanged
            ? (false, null)
            : await names.FindAsync(new HostString(http.Request.Headers.Host.ToString()).Host);
        if (isUsed && (owner is null || use == OwnNameUse.Absent))
            throw HttpProblem.NothingHere;
        if (isUsed && use == OwnNameUse.Redirected)
        {
            var page = http.Request.Path.Add(http.Request.QueryString);
            http.Response.Redirect(node.Settings.PublicUrl.TrimEnd('/') + page);
            return;
        }
        if (owner is not null)
            http.Features.Set(owner);
        await answer(http);
    }

    /// <remarks>Source: Caddy's option on_demand_tls, whose ask takes any status of 2xx as permission.</remarks>
    private async Task TellKnownAsync(HttpContext http)
    {
        if (!await IsKnownAsync(http))
            throw HttpProblem.NothingHere;
        await http.Response.WriteAsync("ok\n");
    }

    private async Task<bool> IsKnownAsync(HttpContext http) =>
        (await names.FindAsync(http.Request.Query["domain"].ToString())).Owner is not null;
}

/// <summary>What a route does under an organization's own host name.</summary>
internal enum OwnNameUse
{
    /// <summary>It is not found. DIDs, status lists, credential wallets and providers know the node's name.</summary>
    Absent,

    /// <summary>It answers, and takes only the sessions and keys of that organization.</summary>
    Served,

    /// <summary>It sends the browser to the same page under the node's name.</summary>
    Redirected,

    /// <summary>It is the same under every name, so the name is not looked up.</summary>
    Unchanged,
}
