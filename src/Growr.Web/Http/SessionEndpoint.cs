using System.Text.Json;
using Growr.Actors.Identity.Sessions;
using Growr.Features.Accounts;
using Growr.Web.Portals;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Http;

/// <summary>
/// /session, for pages in browsers: PUT with a bearer token puts it into a cookie that no script can read and no other site can send, and the refresh token with it into another, which
/// comes to this place alone; POST renews both, DELETE takes them away. Cookies are believed only in requests that a page of this very origin made; the session stays what it
/// is, made at sign-in.
/// </summary>
internal sealed class SessionEndpoint(CallerReader callers, Logins logins, string publicUrl) : IEndpoint
{
    public const string Path = "/session";

    public IEnumerable<HttpRoute> Routes => [new(Path, HandleAsync) { Name = Path, UnderOwnName = OwnNameUse.Served }];

    /// <summary>Other sites cannot send it without asking first, and are never allowed to. Its value says nothing.</summary>
    public const string Header = "X-Growr-Browser";

    // With these prefixes browsers take them over TLS alone, and the first for the whole origin and from no neighbour's name.
    private const string Cookie = "__Host-growr";
    private const string RefreshCookie = "__Secure-growr-refresh";

    // Pages never get the refresh cookie. This one holds no secret, and only shows that there is one.
    private const string HintCookie = "__Host-growr-member";

    // Scripts cannot delete the others. growr.js sets this one at signing out, which so needs no network.
    private const string SignedOutCookie = "__Host-growr-signed-out";

    // As browsers see it: the public URL may have a path, which a proxy takes away.
    private readonly string _place = new Uri(publicUrl).AbsolutePath.TrimEnd('/') + Path;

    // All tabs of a browser share its cookies, and two may renew them at once: for the session that is one command.
    private static readonly CommandId Renewal = new("browser");

    /// <summary>The node's own address as browsers see it; it ends with a slash.</summary>
    public string Root => _place[..^(Path.Length - 1)];

    public async Task HandleAsync(HttpContext http)
    {
        var method = http.Request.Method;
        if (http.Request.Query.ContainsKey(Back) && (HttpMethods.IsGet(method) || HttpMethods.IsPost(method)))
        {
            await RenewAndReturnAsync(http);
            return;
        }
        if (!HttpMethods.IsPut(method) && !HttpMethods.IsPost(method) && !HttpMethods.IsDelete(method))
        {
            http.Response.Headers.Allow = "PUT, POST, DELETE";
            throw new HttpProblem(StatusCodes.Status405MethodNotAllowed, Codes.Validation, "PUT a session's bearer token here, POST to renew its cookies, or DELETE them.");
        }
        RequireOwnPage(http.Request, publicUrl);
        if (HttpMethods.IsPut(method)) await TakeAsync(http);
        else if (HttpMethods.IsPost(method)) await RenewAsync(http);
        else ForgetBoth(http);
        http.Response.StatusCode = StatusCodes.Status204NoContent;
    }

    /// <summary>The token in the cookie of a page of ours; null without a cookie.</summary>
    /// <exception cref="HttpProblem">403: another site's page made the request.</exception>
    public static string? TokenOf(HttpRequest request, string publicUrl)
    {
        if (HasSignedOut(request) || !request.Cookies.TryGetValue(Cookie, out var token)) return null;
        RequireOwnPage(request, publicUrl);
        return token;
    }

    /// <summary>
    /// The token in the cookie that counts for a request, before anything of it is checked; null where none does.
    /// </summary>
    public static string? ShownIn(HttpRequest request)
    {
        if (request.Path != Path) return request.Cookies[Cookie];
        // Cookies are taken away without a look at what they are.
        return HttpMethods.IsDelete(request.Method) ? null : request.Cookies[RefreshCookie];
    }

    /// <summary>True if the person has signed out in the browser, and the node has yet to end the session.</summary>
    public static bool HasSignedOut(HttpRequest request) => request.Cookies[SignedOutCookie] == "1";

    /// <summary>A cookie that opens nothing would stand in the way of signing in.</summary>
    public static void Forget(HttpContext http) => http.Response.Cookies.Append(Cookie, "", Options(TimeSpan.Zero));

    /// <summary>For a page without a live token. A form that it was sent comes back with it.</summary>
    public void SendToRenewal(HttpContext http) => http.Response.Redirect(
        $"{_place}?{Back}={Uri.EscapeDataString(http.Request.Path + http.Request.QueryString)}",
        permanent: false, preserveMethod: true);

    /// <summary>
    /// An address of this node, relative to <see cref="Root"/>; empty for any other. Browsers take backslashes for
    /// slashes and drop tabs, so only the characters of an encoded address pass.
    /// </summary>
    public static string OwnPlace(string? wanted) =>
        wanted is ['/', not '/', ..] && wanted.All(one => char.IsAsciiLetterOrDigit(one) || "/?&=%+-_.:".Contains(one))
            ? wanted[1..]
            : "";

    /// <summary>Whether an open page should try to renew a session. It is true once for each renewal.</summary>
    public static bool TakeHint(HttpContext http)
    {
        if (http.Request.Cookies[HintCookie] != "1") return false;
        http.Response.Cookies.Append(HintCookie, "", Options(TimeSpan.Zero));
        return true;
    }

    public void Keep(HttpContext http, string access, string refresh)
    {
        KeepTokens(http, access, refresh);
        http.Response.Cookies.Append(HintCookie, "1", Options(Logins.RefreshLifetime));
    }

    private void KeepTokens(HttpContext http, string access, string refresh)
    {
        http.Response.Cookies.Append(Cookie, access, Options(IdentitySession.TokenLifetime));
        http.Response.Cookies.Append(RefreshCookie, refresh, Options(Logins.RefreshLifetime, _place));
    }

    public void ForgetBoth(HttpContext http)
    {
        Forget(http);
        TakeHint(http);
        if (HasSignedOut(http.Request)) http.Response.Cookies.Append(SignedOutCookie, "", Options(TimeSpan.Zero));
        http.Response.Cookies.Append(RefreshCookie, "", Options(TimeSpan.Zero, _place));
    }

    private async Task TakeAsync(HttpContext http)
    {
        if (http.Request.Headers.Authorization.Count == 0 || (await callers.ReadAsync(http)).SessionId is not { } session)
            throw new HttpProblem(StatusCodes.Status401Unauthorized, Codes.Unauthenticated,
                "Send the access token of the session, as Authorization: Bearer TOKEN.");
        var refresh = await RefreshInAsync(http.Request);
        if (refresh is not null && !(SessionToken.TryParse(refresh, out var token) && token.Session == session))
            throw new HttpProblem(StatusCodes.Status400BadRequest, Codes.Validation,
                "This is not a refresh token of this session. Send {\"refreshToken\": \"...\"}, or an empty body.");
        http.Response.Cookies.Append(Cookie, CallerReader.TokenOf(http.Request)!, Options(IdentitySession.TokenLifetime));
        // One that stayed from somebody else who used this browser would turn the next page into his.
        http.Response.Cookies.Append(RefreshCookie, refresh ?? "", Options(refresh is null ? TimeSpan.Zero : Logins.RefreshLifetime, _place));
    }

    private async Task RenewAsync(HttpContext http)
    {
        if (http.Request.Cookies.TryGetValue(RefreshCookie, out var refresh)
            && await RefreshAsync(http, refresh, Renewal) is Answer<SignedIn>.Granted { Value: var renewed })
        {
            // The other tab's answer has the new cookies for both. Who stole the old one gets nothing by following its owner.
            if (!renewed.IsRepeat) KeepTokens(http, renewed.Access.Reveal(), renewed.Refresh.Reveal());
            return;
        }
        ForgetBoth(http);
        throw new HttpProblem(StatusCodes.Status401Unauthorized, Codes.Unauthenticated, "Sign in again.");
    }

    // Another site can have this done, and gains nothing: the new cookies stay in the same browser. Nothing is taken
    // away here, because a link from another site comes without the cookies that the browser has.
    private async Task RenewAndReturnAsync(HttpContext http)
    {
        var wanted = OwnPlace(http.Request.Query[Back].FirstOrDefault());
        // A second press, or a bad network, loses the first answer. The same browser gets the same cookies again.
        var command = FormTokens.KnownBrowser(http) is { } browser ? new CommandId(browser) : Renewal;
        if (http.Request.Cookies.TryGetValue(RefreshCookie, out var refresh)
            && await RefreshAsync(http, refresh, command) is Answer<SignedIn>.Granted { Value: var renewed }
            && !(renewed.IsRepeat && command == Renewal))
        {
            Keep(http, renewed.Access.Reveal(), renewed.Refresh.Reveal());
            http.Response.Redirect(Root + wanted, permanent: false, preserveMethod: true);
            return;
        }
        if (HasSignedOut(http.Request))
        {
            ForgetBoth(http);
            wanted = "";
        }
        http.Response.StatusCode = StatusCodes.Status303SeeOther;
        var ended = HttpMethods.IsPost(http.Request.Method) ? "&ended=form"
            : string.IsNullOrEmpty(refresh) ? "" : "&ended=page";
        http.Response.Headers.Location = wanted is "" or "sign-out"
            ? $"{Root}sign-in"
            : $"{Root}sign-in?{Back}={Uri.EscapeDataString($"/{wanted}")}{ended}";
    }

    private Task<Answer<SignedIn>> RefreshAsync(HttpContext http, string token, CommandId command) =>
        logins.RefreshAsync(token, command, HostNameFront.OwnerOf(http)?.Id);

    private static async Task<string?> RefreshInAsync(HttpRequest request)
    {
        using var body = new StreamReader(request.Body);
        var text = await body.ReadToEndAsync();
        if (text.Length == 0) return null;
        try
        {
            using var json = JsonDocument.Parse(text);
            return json.RootElement.ValueKind == JsonValueKind.Object && json.RootElement.TryGetProperty("refreshToken", out var token) && token.ValueKind == JsonValueKind.String ? token.GetString() : "";
        }
        catch (JsonException) { return ""; }    // told like a token that is none
    }

    private static void RequireOwnPage(HttpRequest request, string publicUrl)
    {
        var site = request.Headers["Sec-Fetch-Site"].ToString();
        var origin = request.Headers.Origin.ToString();
        var isAsked = request.Headers.ContainsKey(Header) || site == SameOrigin;
        // Where the browser says it itself nothing is compared: a proxy may have put another host into the request. Without that a page of the public URL is ours, too.
        var isElsewhere = site.Length > 0 ? site != SameOrigin : origin.Length > 0 && !(Uri.TryCreate(origin, UriKind.Absolute, out var from) && (from.Authority == request.Host.Value || from.Authority == new Uri(publicUrl).Authority));
        if (!isAsked || isElsewhere)
            throw new HttpProblem(StatusCodes.Status403Forbidden, Codes.Forbidden,
                $"A request with a cookie must come from a page of this origin, and have the header {Header}: 1.");
    }

    private static CookieOptions Options(TimeSpan lifetime, string path = "/") => new() { HttpOnly = true, Secure = true, SameSite = SameSiteMode.Strict, Path = path, MaxAge = lifetime };

    private const string Back = "to";
    private const string SameOrigin = "same-origin";
}
