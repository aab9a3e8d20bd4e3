using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>The cookies of the pages themselves. Unlike a session's, they come with a link from another site.</summary>
internal static class PageCookie
{
    public static string Named(string name) => $"__Host-growr-{name}";

    public static void Set(HttpContext http, string name, string value, TimeSpan lifetime) =>
        http.Response.Cookies.Append(Named(name), value, new CookieOptions
        {
            HttpOnly = true,
            Secure = true,
            SameSite = SameSiteMode.Lax,
            MaxAge = lifetime,
        });
}
