using System.Collections.Frozen;
using System.Text.Json;
using Growr.Actors.Common;

namespace Growr.Features.Core.Wording;

/// <summary>
/// Says the node's messages in a language. Rules write English, and events keep it; so a message is recognized by its
/// English template when it leaves. What no template fits stays as it is.
/// </summary>
internal sealed class Translation
{
    public static readonly Translation English = new("en");

    private readonly Lazy<Catalog> _catalog;

    private Translation(string code) => (Code, _catalog) = (code, new(() => new Catalog(Read())));

    public static IReadOnlyList<Translation> Others { get; } = [new("fr"), new("sw"), new("es")];

    /// <summary>Of ISO 639-1.</summary>
    public string Code { get; }

    /// <summary>That of a locale such as sw or fr-CI; null where there is none.</summary>
    public static Translation? Find(string? locale) => Others.Prepend(English).FirstOrDefault(one =>
        one.Code.Equals(locale?.Split('-', '_')[0], StringComparison.OrdinalIgnoreCase));

    public string Say(string message) => this == English ? message : Say(message, DepthMax);

    /// <summary>Codes and names of fields stay, also in front of reasons.</summary>
    public Refusal Say(Refusal refusal) => this == English
        ? refusal
        : refusal with { Message = Say(refusal.Message), Reasons = [.. refusal.Reasons.Select(Say)] };

    /// <summary>Each English template with its translation.</summary>
    public Dictionary<string, string> Read()
    {
        using var file = typeof(Translation).Assembly.GetManifestResourceStream($"wording/{Code}.json");
        return file is null ? [] : JsonSerializer.Deserialize<Dictionary<string, string>>(file)!;
    }

    private string Say(string text, int depth)
    {
        if (depth == 0 || text.Length > LengthMax)
            return text;
        if (_catalog.Value.Plain.TryGetValue(text, out var known))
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
        foreach (var (english, translated) in _catalog.Value.WithHoles)
            if (isTried(english) && english.Match(text) is { } values)
                return translated.Fill(hole => english.IsQuoted(hole) || values[hole].StartsWith('"')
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

    private sealed class Catalog(Dictionary<string, string> texts)
    {
        public FrozenDictionary<string, string> Plain { get; } =
            texts.Where(one => !new Template(one.Key).HasHoles).ToFrozenDictionary();

        /// <summary>Those with the most words of their own come first, because they say the most about a text.
        /// </summary>
        public (Template English, Template Translated)[] WithHoles { get; } =
        [
            .. texts.Select(one => (English: new Template(one.Key), new Template(one.Value)))
                .Where(pair => pair.English.HasHoles).OrderByDescending(pair => pair.English.WordsLength),
        ];
    }
}
