using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Http.Forwarding;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Web.Http;

public sealed class BrowserTests(ApiNode node) : BrowserStories(node);

[Collection(typeof(PassedOnNodes))]
public sealed class PassedOnBrowserTests(PassedOnApiNode node) : BrowserStories(node);

public abstract class BrowserStories(ApiNode node)
{
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseCookies = false });

    [Fact]
    public async Task A_cookie_stands_for_the_session_in_requests_of_our_own_pages()
    {
        var cookie = await CookieAsync(node.Admin);
        foreach (var own in ((string, string)[][])[[(SessionEndpoint.Header, "1")], [(SessionEndpoint.Header, "1"), ("Origin", Origin)], [(SessionEndpoint.Header, "1"), ("Origin", node.Node.Settings.PublicUrl)], [("Sec-Fetch-Site", "same-origin")], [("Sec-Fetch-Site", "same-origin"), ("Origin", "https://in-front.example")]])
            Assert.Equal("admin@ahero.example", (await MeAsync(cookie, own)).GetProperty("data").GetProperty("me").GetProperty("email").GetString());
    }

    [Fact]
    public async Task A_cookie_is_worth_nothing_in_requests_of_other_sites()
    {
        var cookie = await CookieAsync(node.Admin);
        foreach (var other in ((string, string)[][])
            [[], [("Origin", Origin)], [(SessionEndpoint.Header, "1"), ("Origin", "https://evil.example")], [(SessionEndpoint.Header, "1"), ("Origin", "null")], [(SessionEndpoint.Header, "1"), ("Sec-Fetch-Site", "cross-site")], [("Sec-Fetch-Site", "same-site")]])
        {
            using var answer = await SendAsync(HttpMethod.Post, "/graphql", cookie, JsonContent.Create(new { query = "{ me { id } }" }), other);
            Assert.Equal(HttpStatusCode.Forbidden, answer.StatusCode);
        }
    }

    [Fact]
    public async Task The_cookie_is_kept_from_scripts_and_other_sites_and_is_given_for_a_live_token_alone()
    {
        using var given = await PutAsync(node.Admin.Token);
        var text = given.Headers.GetValues("Set-Cookie").Single(IsAccess);
        foreach (var part in (string[])["httponly", "secure", "samesite=strict", "path=/", "max-age=900"]) Assert.Contains(part, text, StringComparison.OrdinalIgnoreCase);
        using var refused = await PutAsync("x");
        Assert.Equal((HttpStatusCode.Unauthorized, false), (refused.StatusCode, refused.Headers.Contains("Set-Cookie")));
        using var withCookie = await SendAsync(HttpMethod.Put, SessionEndpoint.Path, await CookieAsync(node.Admin), null, (SessionEndpoint.Header, "1"));
        Assert.Equal(HttpStatusCode.Unauthorized, withCookie.StatusCode);
        using var gone =
            await SendAsync(HttpMethod.Delete, SessionEndpoint.Path, null, null, (SessionEndpoint.Header, "1"));
        Assert.Equal(2, gone.Headers.GetValues("Set-Cookie").Count(text => text.Contains("max-age=0", StringComparison.OrdinalIgnoreCase)));
    }

    [Fact]
    public async Task The_refresh_token_has_a_cookie_of_its_own_and_is_renewed_there()
    {
        var borrower = await node.MemberAsync("BORROWER", "+254777000023");
        using var given = await PutAsync(borrower.Token, JsonContent.Create(new { refreshToken = borrower.Refresh }));
        var first = RefreshIn(given);
        foreach (var part in (string[])["httponly", "secure", "samesite=strict", $"path={SessionEndpoint.Path}", "max-age=2592000"]) Assert.Contains(part, first, StringComparison.OrdinalIgnoreCase);
        // Of two tabs at once one gets the new cookies, for both; a cookie from before them is a stolen one.
        using var renewed = await RenewAsync(first);
        using var again = await RenewAsync(first);
        Assert.Equal((HttpStatusCode.NoContent, false), (again.StatusCode, again.Headers.Contains("Set-Cookie")));
        var access = renewed.Headers.GetValues("Set-Cookie").Single(IsAccess).Split(';')[0];
        Assert.Equal(JsonValueKind.Object, (await MeAsync(access, (SessionEndpoint.Header, "1"))).GetProperty("data").GetProperty("me").ValueKind);
        using var next = await RenewAsync(RefreshIn(renewed));
        Assert.Equal(HttpStatusCode.NoContent, next.StatusCode);
        using var stolen = await RenewAsync(first);
        Assert.Equal((HttpStatusCode.Unauthorized, 2), (stolen.StatusCode, stolen.Headers.GetValues("Set-Cookie").Count(text => text.Contains("max-age=0", StringComparison.OrdinalIgnoreCase))));
        using var over = await RenewAsync(RefreshIn(next));
        Assert.Equal(HttpStatusCode.Unauthorized, over.StatusCode);
    }

    [Fact]
    public async Task Below_the_path_of_a_public_url_the_refresh_cookie_has_its_place_there()
    {
        var http = new DefaultHttpContext { Request = { Method = "DELETE", Path = SessionEndpoint.Path } };
        http.Request.Headers[SessionEndpoint.Header] = "1";
        await new SessionEndpoint(null!, null!, "https://lend.example/growr").HandleAsync(http);
        Assert.Contains("path=/growr/session;", http.Response.Headers.SetCookie.Last(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Who_takes_a_browser_over_without_a_refresh_token_does_not_become_who_used_it_before()
    {
        using var given = await PutAsync(node.Admin.Token, JsonContent.Create(new { refreshToken = node.Admin.Refresh }));
        using var next = await PutAsync(node.Stranger.Token);
        Assert.StartsWith("__Secure-growr-refresh=;", RefreshIn(next), StringComparison.Ordinal);
        Assert.Contains("max-age=0", RefreshIn(next), StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Only_the_sessions_own_refresh_token_is_taken_and_only_our_pages_renew_it()
    {
        var borrower = await node.MemberAsync("BORROWER", "+254777000024");
        foreach (var wrong in (HttpContent[])[JsonContent.Create(new { refreshToken = node.Stranger.Refresh }), JsonContent.Create(new { refreshToken = 1 }), new StringContent("x")])
        {
            using var refused = await PutAsync(borrower.Token, wrong);
            Assert.Equal((HttpStatusCode.BadRequest, false), (refused.StatusCode, refused.Headers.Contains("Set-Cookie")));
        }
        using var given = await PutAsync(borrower.Token, JsonContent.Create(new { refreshToken = borrower.Refresh }));
        using var elsewhere = await SendAsync(HttpMethod.Post, SessionEndpoint.Path, RefreshIn(given).Split(';')[0], null, ("Sec-Fetch-Site", "cross-site"));
        Assert.Equal(HttpStatusCode.Forbidden, elsewhere.StatusCode);
        using var without =
            await SendAsync(HttpMethod.Post, SessionEndpoint.Path, null, null, (SessionEndpoint.Header, "1"));
        Assert.Equal(HttpStatusCode.Unauthorized, without.StatusCode);
    }

    [Fact]
    public async Task A_session_that_was_planted_stays_whose_it_was_and_signing_in_makes_another()
    {
        await node.MemberAsync("BORROWER", "+254777000021");
        var planted = await CookieAsync(node.Stranger);
        using var answer = await SendAsync(HttpMethod.Post, "/graphql", planted,
            JsonContent.Create(new { query = $$"""mutation { loginByPhone(commandId: "planted", phone: "+254777000021", pin: "{{ApiClient.Pin}}") {{ApiClient.SignedIn}} }""" }), (SessionEndpoint.Header, "1"));
        var signedIn = JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement.GetProperty("data").GetProperty("loginByPhone");
        Assert.NotEqual(node.Stranger.Token.Split('~')[1], signedIn.GetProperty("accessToken").GetString()!.Split('~')[1]);
        Assert.Equal("admin@bomet.example", (await MeAsync(planted, (SessionEndpoint.Header, "1"))).GetProperty("data").GetProperty("me").GetProperty("email").GetString());
    }

    [Fact]
    public async Task A_cookie_of_a_session_that_is_over_is_taken_away_so_that_one_can_sign_in()
    {
        var borrower = await node.MemberAsync("BORROWER", "+254777000022");
        var cookie = await CookieAsync(borrower);
        await borrower.DataAsync("mutation { logout }");
        using var answer = await SendAsync(HttpMethod.Post, "/graphql", cookie, JsonContent.Create(new { query = "{ __typename }" }), (SessionEndpoint.Header, "1"));
        Assert.Equal(HttpStatusCode.Unauthorized, answer.StatusCode);
        Assert.Contains("max-age=0", answer.Headers.GetValues("Set-Cookie").Single(), StringComparison.OrdinalIgnoreCase);
    }

    private string Origin => node.Public.Endpoint.GetLeftPart(UriPartial.Authority);

    private async Task<string> CookieAsync(ApiClient client)
    {
        using var answer = await PutAsync(client.Token);
        Assert.Equal(HttpStatusCode.NoContent, answer.StatusCode);
        return answer.Headers.GetValues("Set-Cookie").Single(IsAccess).Split(';')[0];
    }

    private static bool IsAccess(string cookie) => cookie.StartsWith("__Host-growr=", StringComparison.Ordinal);

    private static string RefreshIn(HttpResponseMessage answer) => answer.Headers.GetValues("Set-Cookie").Single(text => text.StartsWith("__Secure-growr-refresh=", StringComparison.Ordinal));

    private Task<HttpResponseMessage> RenewAsync(string cookie) => SendAsync(HttpMethod.Post, SessionEndpoint.Path, cookie.Split(';')[0], null, (SessionEndpoint.Header, "1"));

    private Task<HttpResponseMessage> PutAsync(string token, HttpContent? body = null) => SendAsync(HttpMethod.Put, SessionEndpoint.Path, null, body, (SessionEndpoint.Header, "1"), ("Authorization", $"Bearer {token}"));

    private async Task<JsonElement> MeAsync(string cookie, params (string, string)[] headers)
    {
        using var answer = await SendAsync(HttpMethod.Post, "/graphql", cookie, JsonContent.Create(new { query = "{ me { email } }" }), headers);
        return JsonDocument.Parse(await answer.Content.ReadAsStringAsync()).RootElement;
    }

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, string? cookie, HttpContent? content, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(method, new Uri(node.Public.Endpoint, path)) { Content = content };
        if (cookie is not null) request.Headers.Add("Cookie", cookie);
        foreach (var (name, value) in headers) request.Headers.TryAddWithoutValidation(name, value);
        return await Http.SendAsync(request);
    }
}
