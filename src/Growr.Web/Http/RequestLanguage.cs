using Growr.Features.Core.Wording;
using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace Growr.Web.Http;

/// <summary>The language of a request's refusals: the one it asks for, else that of its account, else English.
/// </summary>
internal static class RequestLanguage
{
    public static Translation Of(HttpContext http) =>
        AskedFor(http.Request) ?? http.Features.Get<Translation>() ?? Translation.English;

    /// <summary>Once it is known who asks.</summary>
    public static void NoteAccount(HttpContext http, string? locale) => http.Features.Set(Translation.Find(locale));

    private static Translation? AskedFor(HttpRequest request) =>
        StringWithQualityHeaderValue.TryParseList(request.Headers.AcceptLanguage, out var accepted)
            ? accepted.Where(one => one.Quality is not 0).OrderByDescending(one => one.Quality ?? 1)
                .Select(one => Translation.Find(one.Value.Value)).FirstOrDefault(known => known is not null)
            : null;
}
