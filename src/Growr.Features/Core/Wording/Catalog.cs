using System.Collections.Frozen;
using System.Reflection;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Growr.Features.Core.Wording;

/// <summary>
/// Texts in several languages, from one embedded JSON file for each, such as <c>texts/fr.json</c>. A file is read when
/// its first text is needed. English stands in for a missing language or text.
/// </summary>
internal sealed partial class Catalog
{
    /// <param name="assembly">The assembly that embeds the files.</param>
    /// <param name="prefix">What their names begin with, such as <c>texts/</c>.</param>
    /// <param name="order">The languages that follow English, so that a new one does not move them in a menu.</param>
    public Catalog(Assembly assembly, string prefix, params string[] order)
    {
        var codes = assembly.GetManifestResourceNames().Where(name => name.StartsWith(prefix, StringComparison.Ordinal))
            .Select(name => name[prefix.Length..^".json".Length]).Order(StringComparer.Ordinal).ToList();
        var english = LanguageOf("en", fallback: null);
        Languages =
            [english, .. order.Intersect(codes).Union(codes).Except(["en"]).Select(code => LanguageOf(code, english))];

        Language LanguageOf(string code, Language? fallback) =>
            new(code, () => assembly.GetManifestResourceStream($"{prefix}{code}.json"), fallback);
    }

    /// <summary>English comes first. It needs no file where the keys are the English texts.</summary>
    public IReadOnlyList<Language> Languages { get; }

    /// <summary>The language of a locale such as sw or fr-CI; null if the catalog does not have it.</summary>
    public Language? Find(string? locale) => locale?.Split('-', '_')[0] is { } code
        ? Languages.FirstOrDefault(one => one.Code.Equals(code, StringComparison.OrdinalIgnoreCase))
        : null;

    /// <summary>The language of a locale, or English.</summary>
    public Language In(string? locale) => Find(locale) ?? Languages[0];

    /// <summary>A placeholder, such as {0} or {code}.</summary>
    [GeneratedRegex(@"\{(\w+)\}")]
    public static partial Regex Hole();

    /// <summary>The texts of a catalog in one language.</summary>
    internal sealed class Language(string code, Func<Stream?> open, Language? fallback)
    {
        private readonly Lazy<FrozenDictionary<string, string>> _texts = new(() =>
        {
            using var file = open();
            return (file is null ? [] : JsonSerializer.Deserialize<Dictionary<string, string>>(file)!)
                .ToFrozenDictionary();
        });

        /// <summary>The code of ISO 639-1.</summary>
        public string Code => code;

        /// <summary>The contents of this language's own file.</summary>
        public FrozenDictionary<string, string> Texts => _texts.Value;

        /// <summary>The text of a key; null if English does not have it either.</summary>
        public string? Find(string key) => Texts.GetValueOrDefault(key) ?? fallback?.Find(key);

        /// <summary>Translates a text whose key is its English, and fills in {0}, {1} and so on.</summary>
        public string Translate(string english, Func<int, string> value) => Hole().Replace(Find(english) ?? english,
            hole => int.TryParse(hole.Groups[1].ValueSpan, out var number) ? value(number) : hole.Value);

        /// <summary>The text of an ID, with its named placeholders filled in.</summary>
        /// <exception cref="InvalidOperationException">The text or one of its values is missing.</exception>
        public string Say(string id, params IEnumerable<(string Name, string Value)> values) => Hole().Replace(
            Find(id) ?? throw new InvalidOperationException($"The catalog has no text {id}."),
            hole => values.First(one => one.Name == hole.Groups[1].Value).Value);
    }
}
