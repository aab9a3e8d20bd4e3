using System.Globalization;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>
/// What a form leaves for the page that follows it. The browser carries it in a cookie, so no address shows it and any
/// cluster member can read it. It is encrypted, and opens only for the same browser, person and page.
/// </summary>
internal sealed class PageNotes(HttpContext http, AccountKeys keys, TimeProvider clock, string reader)
{
    /// <summary>Browsers drop a cookie of more than 4 kB, and a character can take four bytes of it.</summary>
    public const int LengthMax = 950;

    public void Leave(string name, string page, string text) => PageCookie.Set(http, name,
        keys.SealAlike(Place(page), name, $"{(clock.GetUtcNow() + Lifetime).ToUnixTimeSeconds()} {text}"), Lifetime);

    /// <returns>Null unless there is a fresh note for this reader and page.</returns>
    public string? Read(string name, string page)
    {
        if (http.Request.Cookies[PageCookie.Named(name)] is not { Length: > 0 } box)
            return null;
        try
        {
            var parts = keys.OpenAlike(Place(page), name, box).Split(' ', 2);
            var until = DateTimeOffset.FromUnixTimeSeconds(long.Parse(parts[0], CultureInfo.InvariantCulture));
            return clock.GetUtcNow() < until ? parts[1] : null;
        }
        catch (Exception other) when (other is CryptographicException or FormatException)
        {
            return null;
        }
    }

    public void Drop(string name) => PageCookie.Set(http, name, "", TimeSpan.Zero);

    private string Place(string page) => $"note {reader} {page.Split('?', '#')[0].Trim('/')}";

    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(15);
}
