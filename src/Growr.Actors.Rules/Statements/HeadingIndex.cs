using System.Collections.Frozen;

namespace Growr.Actors.Statements;

/// <summary>
/// Finds what a column contains by the names that people give it. A heading is known by the longest phrase in it:
/// "Value date" is more than "date". Capitals, accents and punctuation make no difference.
/// </summary>
internal sealed class HeadingIndex<T>
{
    private readonly FrozenDictionary<string, T> _phrases;
    private readonly FrozenDictionary<string, T> _whole;
    private readonly Func<T, int> _rank;
    private readonly int _longest;
    private readonly int _wordsMax;

    /// <param name="known">Phrases between commas; one with "=" is a heading by itself alone.</param>
    /// <param name="rank">Of two phrases of one length in a heading, the lower one counts.</param>
    /// <param name="wordsMax">A cell with more words is a sentence.</param>
    public HeadingIndex(IEnumerable<(T Contains, string Names)> known, Func<T, int> rank, int wordsMax)
    {
        (_rank, _wordsMax) = (rank, wordsMax);
        var names = known
            .SelectMany(one =>
                one.Names.Split(',', StringSplitOptions.TrimEntries)
                    .Select(name => (one.Contains, IsAlone: name.StartsWith('='), Words: Headings.Words(name)))
            )
            .ToList();
        _phrases = names
            .Where(name => !name.IsAlone)
            .GroupBy(name => Key(name.Words))
            .ToFrozenDictionary(same => same.Key, same => same.First().Contains);
        _whole = names
            .GroupBy(name => string.Concat(name.Words))
            .ToFrozenDictionary(same => same.Key, same => same.First().Contains);
        _longest = _phrases.Keys.Select(phrase => phrase.Count(c => c == ' ') + 1).DefaultIfEmpty().Max();
    }

    /// <param name="heading">As the file has it.</param>
    /// <param name="found">What the column contains.</param>
    public bool TryFind(string heading, out T? found)
    {
        found = default;
        var words = heading.Length > Headings.LengthMax ? [] : Headings.Words(CurrencyNames.Without(heading));
        if (words.Length == 0 || words.Length > _wordsMax)
            return false;
        if (_whole.TryGetValue(string.Concat(words), out found))
            return true;
        for (var length = Math.Min(words.Length, _longest); length > 0; length--)
        {
            var all = Enumerable
                .Range(0, words.Length - length + 1)
                .Select(first => Key(words.AsSpan(first, length)))
                .Where(_phrases.ContainsKey)
                .Select(key => _phrases[key])
                .ToList();
            if (all.Count == 0)
                continue;
            found = all.MinBy(_rank);
            return true;
        }
        return false;
    }

    private static string Key(ReadOnlySpan<string> words) => string.Join(' ', words!);
}
