using Growr.Actors.Common;
using Growr.Actors.Identity.Sessions;
using Growr.Host.Tests.Web.Api;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Web.Http.Forwarding;

public sealed class RequestTenantTests(ApiNode node)
{
    [Theory]
    // Sessions: whatever is asked for with one.
    [InlineData("POST", "/graphql", "coop", "token", null, null)]
    [InlineData("PUT", "/graphql", "coop", "token", null, null)]
    [InlineData("GET", "/export/loans.csv", "coop", "token", null, null)]
    [InlineData("POST", "/statements", "coop", "token", null, null)]
    [InlineData("POST", "/imports/members", "coop", "token", null, null)]
    [InlineData("PUT", "/session", "coop", "token", null, null)]
    [InlineData("POST", "/graphql", "coop", null, "token", null)]
    [InlineData("GET", "/graphql", "coop", null, "token", null)]
    [InlineData("POST", "/session", "coop", null, null, "token")]
    // A cookie counts only where no bearer token is shown, and where it is read.
    [InlineData("POST", "/graphql", null, "x", "token", null)]
    [InlineData("POST", "/graphql", null, null, null, "token")]
    [InlineData("POST", "/session", null, null, "token", null)]
    [InlineData("DELETE", "/session", null, null, "token", "token")]
    // Places that belong to an organization, whoever asks.
    [InlineData("GET", "/status-lists/bomet/1", "bomet", null, null, null)]
    [InlineData("GET", "/orgs/bomet/did.json", "bomet", "token", null, null)]
    [InlineData("GET", "/openid4vp/bomet/r1/request", "bomet", null, null, null)]
    [InlineData("POST", "/openid4vp/bomet/r1/response", "bomet", null, "token", null)]
    [InlineData("GET", "/.well-known/openid-credential-issuer/openid4vci/bomet", "bomet", null, null, null)]
    [InlineData("GET", "/.well-known/oauth-authorization-server/a/b/openid4vci/bomet", "bomet", null, null, null)]
    [InlineData("GET", "/openid4vci/bomet/.well-known/openid-credential-issuer", "bomet", null, null, null)]
    [InlineData("GET", "/openid4vci/bomet/offers/o1", "bomet", null, null, null)]
    [InlineData("POST", "/openid4vci/bomet/token", "bomet", null, null, null)]
    [InlineData("POST", "/openid4vci/bomet/nonce", "bomet", null, null, null)]
    [InlineData("POST", "/openid4vci/bomet/credential", "bomet", "token", null, null)]
    [InlineData("POST", "/rails/bomet/secret/payments/confirmation", "bomet", "token", null, null)]
    // Pages know only the cookie.
    [InlineData("GET", "/office", "coop", "x", "token", null)]
    // What every member can answer.
    [InlineData("POST", "/graphql", null, null, null, null)]
    [InlineData("GET", "/.well-known/did.json", null, null, null, null)]
    [InlineData("GET", "/health", null, null, null, null)]
    [InlineData("GET", "/status-lists/a%20b/1", null, null, null, null)]
    [InlineData("GET", "/orgs", null, null, null, null)]
    public async Task A_request_belongs_to_one_organization_or_to_none(
        string method,
        string path,
        string? tenant,
        string? bearer,
        string? cookie,
        string? refreshCookie
    )
    {
        var http = new DefaultHttpContext { Request = { Method = method, Path = PathString.FromUriComponent(path) } };
        if (bearer is not null)
            http.Request.Headers.Authorization = $"Bearer {Shown(bearer)}";
        var cookies = new List<string>();
        if (cookie is not null)
            cookies.Add($"__Host-growr={Shown(cookie)}");
        if (refreshCookie is not null)
            cookies.Add($"__Secure-growr-refresh={Shown(refreshCookie)}");
        http.Request.Headers.Cookie = string.Join("; ", cookies);
        Assert.Equal(tenant, await Routed.TenantOfAsync(node.Gate, http));
    }

    private static string Shown(string text) => text == "token" ? Token : text;

    internal static string Token { get; } =
        SessionToken.Of(SessionGateway.IdOf(new TenantId("coop"), "s1"), new byte[SessionToken.SecretBytes]).Reveal();
}
