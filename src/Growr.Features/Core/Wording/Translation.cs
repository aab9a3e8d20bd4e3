namespace Growr.Features.Core.Wording;

/// <summary>
/// Says the node's messages in a language. A <see cref="Phrase"/> brings its template and values. A finished string,
/// such as a stored refusal, is matched against the English templates. What no template fits stays as it is.
/// </summary>
internal sealed class Translation
{
    public static readonly Catalog Catalog = new(typeof(Translation).Assembly, "wording/", "fr", "sw", "es");

    private readonly Catalog.Language _language;

    // Those with the most words of their own come first, because they say the most about a text.
    private readonly Lazy<Template[]> _templates;

    private Translation(Catalog.Language language) => (_language, _templates) = (language, new(() =>
    [
        .. language.Texts.Keys.Order(StringComparer.Ordinal).Select(english => new Template(english))
            .Where(one => one.HasHoles).OrderByDescending(one => one.WordsLength),
    ]));

    public static IReadOnlyList<Translation> All { get; } = [.. Catalog.Languages.Select(one => new Translation(one))];

    public static Translation English => All[0];

    /// <summary>Of ISO 639-1.</summary>
    public string Code => _language.Code;

    /// <summary>That of a locale such as sw or fr-CI; null where there is none.</summary>
    public static Translation? Find(string? locale) =>
        Catalog.Find(locale) is { } known ? All.First(one => one._language == known) : null;

    public string Say(string message) => this == English ? message : Say(message, DepthMax);

    public string Say(Phrase message) => this == English ? message.ToString() : Say(message, DepthMax);

    /// <summary>Codes and names of fields stay, also in front of reasons.</summary>
    public Refusal Say(Refusal refusal)
    {
        if (this == English)
            return refusal;
        var (said, field) = (Say(refusal.ToPhrase()), $"{refusal.Field}: ");
        var reasons = refusal.Reasons.Select(one => one == field + refusal.Message ? field + said : Say(one));
        return refusal with { Message = said, Reasons = [.. reasons] };
    }

    private string Say(Phrase message, int depth) =>
        message.Template is { } english && _language.Find(english) is not null
            ? _language.Find(message.ToString()) ?? _language.Translate(english, hole => message.Values[hole] switch
            {
                Phrase words => Say(words, DepthMax - 1),
                var typed when new Template(english).IsQuoted(hole) => (string)typed,
                var value => _language.Find((string)value) ?? (string)value,
            })
            : Say(message.ToString(), depth);

    private string Say(string text, int depth)
    {
        if (depth == 0 || text.Length > LengthMax)
            return text;
        if (_language.Find(text) is { } known)
            return known;
        // A field or a code in front must not end up in a hole that begins the message behind it.
        return AsList(text, depth)
            ?? ByTemplate(text, depth, english => english.BeginsWithWords)
            ?? BehindName(text, depth)
            ?? ByTemplate(text, depth, english => !english.BeginsWithWords)
            ?? text;
    }

    private string? ByTemplate(string text, int depth, Func<Template, bool> isTried)
    {
        foreach (var english in _templates.Value)
            if (isTried(english) && english.Match(text) is { } values)
                return _language.Translate(english.English, hole =>
                    english.IsQuoted(hole) || values[hole].StartsWith('"')
                        ? values[hole]
                        : Say(values[hole], depth - 1));
        return null;
    }

    private string? BehindName(string text, int depth) =>
        text.Split(": ", 2) is [var name, var rest] && !name.AsSpan().ContainsAny(' ', '"')
        && Say(rest, depth - 1) is var said && said != rest
            ? $"{name}: {said}"
            : null;

    /// <summary>Several phrases in one hole.</summary>
    private string? AsList(string text, int depth) =>
        depth < DepthMax && text.Split(", ") is [_, _, ..] items && items.All(item => Say(item, depth - 1) != item)
            ? string.Join(", ", items.Select(item => Say(item, depth - 1)))
            : null;

    // A code in front of a field in front of a message with a phrase in it.
    private const int DepthMax = 5;
    private const int LengthMax = 2_000;
}
