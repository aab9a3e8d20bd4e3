using System.Collections.Concurrent;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Growr.Features.Core.Wording;

/// <summary>
/// Says the node's messages to people who know nothing of the API. Amounts, days and states are written as on the
/// pages. A message that names a field, a command or a key has another wording in the files under <c>Plain/</c>.
/// </summary>
internal static partial class PlainWords
{
    public static readonly Catalog Catalog = new(typeof(PlainWords).Assembly, "plain/");

    private static readonly ConcurrentDictionary<Words, Speaker> Speakers = [];

    /// <summary>An English message as a page shows it. A text that is not in the catalog stays as it is.</summary>
    public static string Say(this Words words, string message)
    {
        var said = Speakers.GetOrAdd(words, one => new(one)).Say(message, DepthMax)
            ?? Bare(words.Language.Say(message));
        return NameIn(message) is null || said.Length == 0 ? said : char.ToUpperInvariant(said[0]) + said[1..];
    }

    /// <summary>The field or code in front of a reason; null if it has none.</summary>
    public static string? NameIn(string reason) =>
        Names().Match(reason) is { Success: true } found ? found.Groups["name"].Value : null;

    /// <summary>A message without the fields and codes in front of it.</summary>
    public static string Bare(string message) => Names().Replace(message, "");

    [GeneratedRegex(@"^((?<name>[a-z][\w.\[\]{}-]*|[A-Z_]{6,})(, \w+)?: )+")]
    private static partial Regex Names();

    [GeneratedRegex("^([A-Z_]{4,}|([A-Z][a-z]+){2,})$")]
    private static partial Regex State();

    // A message in a message, with a phrase in it.
    private const int DepthMax = 4;
    private const int LengthMax = 2_000;

    private sealed class Speaker
    {
        private readonly Words _words;
        private readonly Dictionary<string, string> _texts = [];
        private readonly Template[] _templates;

        public Speaker(Words words)
        {
            _words = words;
            var (plain, usual) = (Catalog.In(words.Language.Code), Translation.Catalog.In(words.Language.Code));
            // English has no file of its own: its messages are the keys of any other.
            foreach (var english in Translation.Catalog.Languages[1].Texts.Keys.Order(StringComparer.Ordinal))
                if (NameIn(english)?.Contains('{', StringComparison.Ordinal) != true)
                    _texts.TryAdd(Bare(english), plain.Find(english) ?? Bare(usual.Find(english) ?? english));
            _templates =
            [
                .. _texts.Keys.Select(english => new Template(english)).Where(one => one.HasHoles)
                    .OrderByDescending(one => one.BeginsWithWords).ThenByDescending(one => one.WordsLength),
            ];
        }

        /// <returns>Null for a text that is not ours.</returns>
        public string? Say(string message, int depth)
        {
            if (depth == 0 || message.Length > LengthMax)
                return null;
            var text = Bare(message);
            if (_texts.TryGetValue(text, out var known))
                return known;
            foreach (var english in _templates)
                if (english.Match(text) is { } values)
                    return Catalog.Hole().Replace(_texts[english.English], hole =>
                        int.Parse(hole.Groups[1].ValueSpan, CultureInfo.InvariantCulture) switch
                        {
                            var at when english.IsQuoted(at) || values[at].StartsWith('"') => values[at],
                            var at when english.IsExample(at) =>
                                values[at].Replace(" or ", " / ", StringComparison.Ordinal),
                            var at => Value(values[at], depth - 1),
                        });
            return null;
        }

        private string Value(string text, int depth) => text switch
        {
            _ when text.Split(' ') is [var number, var code] && Currency.TryParse(code, out var currency)
                && Money.TryParse(number, currency, out var amount) => _words.Of(amount),
            { Length: 10 or 16 } when DateOnly.TryParseExact(
                text[..10], "yyyy-MM-dd", CultureInfo.InvariantCulture, default, out var day) =>
                _words.Of(day) + text[10..],
            // A name in capitals looks like a state, but the pages have no word for it.
            _ when State().IsMatch(text) && Words.All[1].Texts.ContainsKey(Words.KeyOf(text)) =>
                $"“{_words.Name(text)}”",
            _ when text.Split(", ").Select(item => Say(item, depth)).ToList() is [_, _, ..] items
                && !items.Contains(null) => string.Join(", ", items),
            _ => Say(text, depth) ?? text,
        };
    }
}
