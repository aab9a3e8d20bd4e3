using Growr.Features.Accounts.Social;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>What a browser needs for signing in with an account at another provider.</summary>
/// <param name="http">The request.</param>
/// <param name="providers">All of this node.</param>
/// <param name="returnUrl">Where a provider sends people back to.</param>
internal sealed class SignInElsewhere(HttpContext http, IReadOnlyList<SocialProvider> providers, string returnUrl)
{
    public const string Return = "sign-in/back";

    public string ReturnUrl => returnUrl;

    /// <summary>The others were set up for other clients.</summary>
    public IEnumerable<string> Providers =>
        providers.Where(one => one.RedirectUris.Contains(returnUrl)).Select(one => one.Name);

    /// <summary>
    /// It stays in the browser that began, so a sign-in that somebody else began cannot be ended here.
    /// </summary>
    public string LoginKey
    {
        get => http.Request.Cookies[PageCookie.Named(Cookie)] ?? "";
        set => PageCookie.Set(http, Cookie, value, SocialLogins.Lifetime);
    }

    private const string Cookie = "elsewhere";
}
