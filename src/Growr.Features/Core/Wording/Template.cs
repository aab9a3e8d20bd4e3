using System.Globalization;
using System.Text.RegularExpressions;

namespace Growr.Features.Core.Wording;

/// <summary>A text with holes, written {0}, {1} and so on.</summary>
internal sealed partial class Template
{
    // One more than there are holes: before the first, between two, and after the last.
    private readonly string[] _words;
    private readonly int[] _holes;

    public Template(string text)
    {
        _words = Hole().Split(text);
        _holes = [.. Hole().Matches(text)
            .Select(hole => int.Parse(hole.ValueSpan[1..^1], CultureInfo.InvariantCulture))];
    }

    public bool HasHoles => _holes.Length > 0;

    public bool BeginsWithWords => _words[0].Length > 0;

    public IReadOnlyList<int> Holes => _holes;

    public int WordsLength => _words.Sum(words => words.Length);

    /// <summary>Whether a hole shows what somebody has typed. Holes must be numbered in their order.</summary>
    public bool IsQuoted(int hole) => _words[hole].EndsWith('"');

    /// <summary>What fills the holes in a text, in their order; null if the text is not of this template.</summary>
    public string[]? Match(string text)
    {
        var (at, end) = (_words[0].Length, text.Length - _words[^1].Length);
        if (at > end || !text.StartsWith(_words[0], StringComparison.Ordinal)
            || !text.EndsWith(_words[^1], StringComparison.Ordinal))
            return null;
        var values = new string[_holes.Length];
        for (var hole = 0; hole < values.Length - 1; hole++)
        {
            // Words inside quotes are somebody's own, whatever they look like.
            var from = at < end && text[at] == '"' ? Math.Max(at, text.IndexOf('"', at + 1, end - at - 1)) : at;
            var next = text.IndexOf(_words[hole + 1], from, end - from, StringComparison.Ordinal);
            if (next < 0)
                return null;
            (values[hole], at) = (text[at..next], next + _words[hole + 1].Length);
        }
        values[^1] = text[at..end];
        return values;
    }

    public string Fill(Func<int, string> value) =>
        _words[0] + string.Concat(_holes.Select((hole, place) => value(hole) + _words[place + 1]));

    [GeneratedRegex(@"\{\d+\}")]
    private static partial Regex Hole();
}
