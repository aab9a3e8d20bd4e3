using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>
/// The hidden field of every form: a new command ID, so that a form sent twice is done once, signed for one browser and
/// person, so that no other site can send it. It differs in each form, so compression shows nothing of it.
/// </summary>
internal sealed class FormTokens(AccountKeys keys)
{
    public const string Field = "token";

    /// <summary>The browser's random name, which it gets with its first page.</summary>
    public static string BrowserOf(HttpContext http)
    {
        if (KnownBrowser(http) is { } known)
            return known;
        var name = Ids.NewRandom();
        PageCookie.Set(http, Cookie, name, TimeSpan.FromDays(365));
        return name;
    }

    public static string? KnownBrowser(HttpContext http) =>
        http.Request.Cookies[PageCookie.Named(Cookie)] is var name && Ids.IsValid(name) ? name : null;

    public string New(string browser, ActorId person) => Signed(Ids.NewRandom(), browser, person);

    /// <returns>Null unless the token was made for this browser and person.</returns>
    public string? CommandIn(string token, string browser, ActorId person) =>
        token.Split('.')[0] is var command && CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(token), Encoding.UTF8.GetBytes(Signed(command, browser, person)))
            ? command
            : null;

    private string Signed(string command, string browser, ActorId person) =>
        $"{command}.{keys.Lookup("form", $"{person}\0{command}\0{browser}")[..32]}";

    private const string Cookie = "form";
}
