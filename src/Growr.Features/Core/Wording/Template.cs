using System.Text.RegularExpressions;

namespace Growr.Features.Core.Wording;

/// <summary>An English text with holes, written {0}, {1} and so on. It recognizes what was made from it.</summary>
internal sealed partial class Template(string english)
{
    // One more than there are holes: before the first, between two, and after the last.
    private readonly string[] _words = Hole().Split(english);

    public string English => english;

    public bool HasHoles => _words.Length > 1;

    public bool BeginsWithWords => _words[0].Length > 0;

    public int WordsLength => _words.Sum(words => words.Length);

    /// <summary>Whether a hole shows what somebody has typed. Holes must be numbered in their order.</summary>
    public bool IsQuoted(int hole) => _words[hole].EndsWith('"');

    /// <summary>Whether a hole shows how to type something.</summary>
    public bool IsExample(int hole) => _words[hole].EndsWith(" like ", StringComparison.Ordinal);

    /// <summary>What fills the holes in a text, in their order; null if the text is not of this template.</summary>
    public string[]? Match(string text)
    {
        var (at, end) = (_words[0].Length, text.Length - _words[^1].Length);
        if (at > end || !text.StartsWith(_words[0], StringComparison.Ordinal)
            || !text.EndsWith(_words[^1], StringComparison.Ordinal))
            return null;
        var values = new string[_words.Length - 1];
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

    [GeneratedRegex(@"\{\d+\}")]
    private static partial Regex Hole();
}
