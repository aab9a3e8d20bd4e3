using System.Text.RegularExpressions;
using AnyAscii;

namespace Growr.Features.Nostr;

/// <summary>Finds names in a text, whatever their case, accents, script, spacing and doubled letters.</summary>
internal sealed partial class NameFinder
{
    /// <summary>Each word, and each few words that follow one another, without what is between them.</summary>
    private readonly HashSet<string> _runs = [];
    private readonly HashSet<string> _looseRuns;
    private readonly string _letters;

    public NameFinder(string text)
    {
        var asSeen = string.Concat(text.Select(letter =>
            LookAlikes.IndexOf(letter, StringComparison.Ordinal) is >= 0 and var place ? Latin[place] : letter));
        var words = WordsOf(text);
        string[][] readings = [words, WordsOf(asSeen), [.. words.Where(IsName)]];
        foreach (var reading in readings)
            for (var first = 0; first < reading.Length; first++)
                AddRuns(reading.AsSpan(first));
        _looseRuns = [.. _runs.Select(Loose)];
        _letters = string.Join(' ', readings.Select(reading => Loose(string.Concat(reading))));
    }

    /// <summary>Without initials and particles.</summary>
    public static string[] PartsOf(string name) =>
        [.. WordsOf(name.Transliterate().Replace("'", "", StringComparison.Ordinal)).Where(IsName)];

    public bool HasWord(string part) => part.Length >= WordLettersMin
        && (_runs.Contains(part) || (Loose(part) is { Length: >= LooseLettersMin } form && _looseRuns.Contains(form)));

    /// <summary>Whether two parts of a name are next to each other, in either order; long ones also inside a word.
    /// </summary>
    public bool HasTwoOf(string[] parts) => parts
        .SelectMany((one, place) => parts.Where((_, other) => other != place).Select(other => one + other))
        .Any(pair => HasWord(pair)
            || (pair.Length >= InsideLettersMin && _letters.Contains(Loose(pair), StringComparison.Ordinal)));

    private void AddRuns(ReadOnlySpan<string> words)
    {
        var run = "";
        for (var count = 1; count <= words.Length && run.Length < RunLettersMax; count++)
        {
            run += words[count - 1];
            // "is a" is not Isa, but "I s a" is.
            if (count == 1 || run.Length == count || run.Length > WordLettersMin) _runs.Add(run);
        }
    }

    private static bool IsName(string word) => word.Length > 1 && !Particles.Contains(word);

    private static string[] WordsOf(string text) =>
        [.. Word().Matches(text.Transliterate()).Select(word => word.Value.ToLowerInvariant())];

    private static string Loose(string letters)
    {
        var alike = letters.Replace('y', 'i');
        return string.Concat(alike.Where((letter, place) => place == 0 || letter != alike[place - 1]));
    }

    // A capital begins a new word, as in hashtags.
    [GeneratedRegex("[A-Z]+(?![a-z])|[A-Z]?[a-z]+")]
    private static partial Regex Word();

    private static readonly HashSet<string> Particles =
        [.. "al bin binti da das de del der di dos du el la las le los the van von wa".Split(' ')];

    // Digits and signs, then Cyrillic and Greek letters that sound unlike the Latin ones that they look like.
    private const string LookAlikes = "013457@$ВНРСУХрсухЈјЅѕΒΗΡΧνρ";
    private const string Latin = "oieastasBHPCYXpcyxJjSsBHPXvp";

    private const int WordLettersMin = 3;
    private const int LooseLettersMin = 5;
    private const int InsideLettersMin = 10;
    private const int RunLettersMax = 20;
}
