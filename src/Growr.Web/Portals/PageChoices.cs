using Growr.Features.Core.Wording;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals;

/// <summary>What a reader chooses by a link, and this browser then keeps: the language and the size of the text.
/// </summary>
internal static class PageChoices
{
    public const string Language = "lang";
    public const string Text = "text";

    /// <summary>
    /// The chosen language, else that of the account, else the browser's. Cheap phones are often set to a language that
    /// their owners do not read well.
    /// </summary>
    public static Words WordsOf(HttpContext http) => Words.Of(
        Translation.Find(Kept(http, Language, code => Translation.Find(code)?.Code == code))
        ?? http.Features.Get<Translation>() ?? RequestLanguage.Of(http));

    public static bool HasLargeText(HttpContext http) =>
        Kept(http, Text, size => size is "large" or "usual") == "large";

    private static string? Kept(HttpContext http, string name, Func<string, bool> isKnown)
    {
        if (http.Request.Query[name].FirstOrDefault() is not { } chosen || !isKnown(chosen))
            return http.Request.Cookies[PageCookie.Named(name)];
        PageCookie.Set(http, name, chosen, TimeSpan.FromDays(365));
        return chosen;
    }
}
