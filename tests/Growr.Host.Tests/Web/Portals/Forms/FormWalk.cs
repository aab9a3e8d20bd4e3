using System.Net;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Features.Core.Wording;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>
/// Follows links, and sends each form that it meets for the first time so that it is refused: with absurd values, with
/// none, about a row that does not exist, or out of date. It reads every page that it gets.
/// </summary>
internal sealed partial class FormWalk
{
    private readonly HashSet<(Type Page, string Kind, string Fields)> _met = [];
    private readonly Dictionary<string, string> _faults = [];

    /// <summary>Each kind of fault once, with where it was first seen.</summary>
    public IEnumerable<string> Faults => _faults.Select(one => $"{one.Value}: {one.Key}");

    /// <summary>Every refusal, in English.</summary>
    public SortedSet<string> Refusals { get; } = [];

    /// <summary>Null unless the walk also compares the defaults of each form.</summary>
    public FormDefaults? Defaults { get; init; }

    public IEnumerable<string> Unmet()
    {
        var met = _met.GroupBy(one => one.Page, one => one.Kind).SelectMany(page =>
            from file in PageSources.PartsOf(page.Key.Name, PageSources.PartsOf("Shell"))
            from kind in page.Append("*")
            select (file, kind));
        return PageSources.Forms.Except(met).Select(one => $"{one.Item1}, form {one.Item2}: no scene leads to it");
    }

    /// <summary>Visits everything that can be reached from a page, with a few addresses of each kind.</summary>
    public async Task FromAsync(PageClient person, string start)
    {
        List<(string Place, string? Page)> found = [(start, null)];
        for (var next = 0; next < found.Count; next++)
            foreach (var place in LinksIn(await AtAsync(person, found[next].Place)))
                if (PortalPages.Find($"/{place.Split('?')[0]}")?.Template is { } page
                    && !found.Contains((place, page)) && found.Count(one => one.Page == page) < 3)
                    found.Add((place, page));
    }

    /// <param name="person">Who looks.</param>
    /// <param name="place">The page.</param>
    /// <param name="shown">What a form of that page has led to; by default the page is loaded.</param>
    public async Task<PageClient.Shown> AtAsync(PageClient person, string place, PageClient.Shown? shown = null)
    {
        if ((shown ??= await person.GetAsync(place)).Location is { } next)
            return await AtAsync(person, next);
        if (!shown.Html.StartsWith("<!DOCTYPE", StringComparison.Ordinal) && shown.Status < 500)
            return shown;
        var route = PortalPages.Find($"/{place.TrimStart('/').Split('?', '#')[0]}")!;
        Read(shown, route.Template);
        foreach (var form in ShownForm.In(shown.Html))
        {
            if (!_met.Add((form.Kind == "out" ? typeof(Growr.Web.Portals.Shell) : route.Page, form.Kind,
                string.Join(' ', form.Inputs.Where(one => one.IsTyped).Select(one => one.Name)))))
                continue;
            var name = $"{route.Template}, form {form.Kind}";
            if (Defaults is not null)
                await Defaults.CompareAsync(person, form.Action ?? place, form, name);
            await RefuseAsync(person, form.Action ?? place, form, name);
        }
        return shown;
    }

    private async Task RefuseAsync(PageClient person, string place, ShownForm form, string name)
    {
        var hasNumbers = form.Inputs.Exists(one => one.Type is "decimal" or "numeric");
        var hasValues = hasNumbers || form.Inputs.Exists(one => one.Type == "date");
        var isNeeded = form.Inputs.Exists(one => one is { IsTyped: true, IsRequired: true });
        // A fifth wrong password would lock the person out of the rest of the scene.
        if (form.Inputs.Exists(one => one is { IsTyped: true, IsRequired: true, Name: not "password" })
            && await SendAsync("en", one => one.IsTyped ? "" : null) is var empty
            && !empty.Html.Contains("class=\"wrong\"", StringComparison.Ordinal))
            _faults.TryAdd($"{name} marks no field when it is empty", $"{empty.Status} {ProblemIn(empty)}");
        if (!(((isNeeded || hasValues) && await IsRefusedAsync(Absurd))
            || (form.Name != form.Kind
                && await IsRefusedAsync(one => one.Name == "form" ? $"{form.Kind}:{Ids.NewOrdered()}" : null))
            || await IsRefusedAsync(one => one.Name == "token" ? "old" : null)))
            _faults.TryAdd($"{name} was never refused", place);

        // Each can be read, so that the refusal comes from the rules. No address in them leads anywhere.
        string? Absurd(ShownForm.Input input) => input.Type switch
        {
            "decimal" when input.Name == "transferTotal" => "1",
            "decimal" => input.Name.Contains("mount", StringComparison.Ordinal) ? "98765432109" : "9876",
            "numeric" => "98765",
            "date" => hasNumbers && (input.Value != "" || !input.IsRequired) ? null : "1999-01-01",
            "text" when input.IsRequired && hasValues && input.Name is not ("message" or "service") =>
                $"Slip {_met.Count}",
            "text" or "textarea" when input.IsRequired => new string('x', 5_000),
            _ => input is { IsTyped: true, IsRequired: true } ? "x" : null,
        };

        async Task<bool> IsRefusedAsync(Func<ShownForm.Input, string?> typed)
        {
            if (ProblemIn(await SendAsync("en", typed)) is not [_, ..] english)
                return false;
            Refusals.Add($"{name}: {english}");
            foreach (var code in Translation.All.Skip(1).Select(language => language.Code))
                if (ProblemIn(await SendAsync(code, typed)) is var said
                    && (said is "" || FourWords().Matches(english).Any(words => said.Contains(words.Value))))
                    _faults.TryAdd($"not translated: {english}", $"{name}, {code}");
            return true;
        }

        async Task<PageClient.Shown> SendAsync(string language, Func<ShownForm.Input, string?> typed)
        {
            person.Cookies[LanguageCookie] = language;
            var answer = await person.SendAsync(place, form.Filled(typed));
            person.Cookies.Remove(LanguageCookie);
            Read(answer, $"{name}, {language}");
            return answer;
        }
    }

    private void Read(PageClient.Shown page, string where)
    {
        if (page.Status >= 500)
            _faults.TryAdd($"{where} answers {page.Status}", "fault");
        else
            foreach (var word in Jargon.In(TextOf(ToCopy().Replace(page.Html, " "))))
                _faults.TryAdd($"shows {word}", where);
    }

    public static IEnumerable<string> LinksIn(PageClient.Shown page) =>
        Link().Matches(page.Html).Select(link => WebUtility.HtmlDecode(link.Groups[1].Value));

    public static string ProblemIn(PageClient.Shown page) => TextOf(Problem().Match(page.Html).Value).Trim();

    private static string TextOf(string html) => WebUtility.HtmlDecode(Tags().Replace(html, "  "));

    [GeneratedRegex("<a [^>]*href=\"(?![^\"]*(?:lang|text|as)=)([^\"#]+)")]
    private static partial Regex Link();

    [GeneratedRegex("(?s)<div class=\"notice problem\".*?</div>")]
    private static partial Regex Problem();

    // Keys, DIDs and secrets that are there to be copied.
    [GeneratedRegex("(?s)<(\\w+) [^>]*(class=\"[^\"]*\\blong\\b|data-code)[^>]*>.*?</\\1>")]
    private static partial Regex ToCopy();

    [GeneratedRegex("([ \n]*<[^>]*>[ \n]*)+")]
    private static partial Regex Tags();

    [GeneratedRegex("[a-z]+( [a-z]+){3}")]
    private static partial Regex FourWords();

    private const string LanguageCookie = "__Host-growr-lang";
}
