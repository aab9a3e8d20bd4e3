using System.Text;
using System.Text.RegularExpressions;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>Movements of the books, found by what a statement says of an entry.</summary>
internal sealed partial class KnownMovements(IReadOnlyCollection<BookedMovement> booked)
{
    private readonly ILookup<string, BookedMovement> _byProof = booked
        .Where(one => one.Proof is not null)
        .ToLookup(one => Reference.Canonical(one.Proof!));
    private readonly ILookup<string, BookedMovement> _byKey = booked.ToLookup(one => Reference.Canonical(one.Key));

    /// <summary>By references alone.</summary>
    public List<BookedMovement> By(IReadOnlyCollection<string> references)
    {
        var named = references.ToLookup(Reference.Canonical).Where(same => same.Key.Length > 0).ToList();
        return
        [
            .. named.SelectMany(same =>
                _byProof[same.Key].Where(one => same.Any(reference => Reference.IsSame(one.Proof!, reference)))
            ),
            .. named.SelectMany(same => _byKey[same.Key]),
        ];
    }

    /// <summary>
    /// By references inside of texts: some words after one another are the proof of a movement. Only proofs with
    /// digits, which no text has by chance.
    /// </summary>
    public List<BookedMovement> In(StatementEntry entry) =>
    [
        .. PhrasesIn(entry).SelectMany(phrase =>
            _byProof[phrase.Canonical].Where(one => Reference.IsSame(one.Proof!, phrase.Written))),
    ];

    /// <summary>Whether one of some lines names a movement, in either way.</summary>
    public static bool IsNamedIn(BookedMovement movement, IEnumerable<StatementEntry> lines)
    {
        var known = new KnownMovements([movement]);
        return lines.Any(line => known.By(line.Names()) is not [] || known.In(line) is not []);
    }

    /// <summary>The canonical proofs and keys that a line may name.</summary>
    public static IEnumerable<string> NamedBy(StatementEntry entry) => entry.Names().Select(Reference.Canonical)
        .Where(name => name.Length > 0).Union(PhrasesIn(entry).Select(phrase => phrase.Canonical));

    private static IEnumerable<(string Canonical, string Written)> PhrasesIn(StatementEntry entry)
    {
        var text = string.Join(' ', entry.References.Append(entry.Text));
        var places = Word().Matches(text).Take(WordsMax).ToList();
        var words = places.ConvertAll(word => Reference.Canonical(word.Value));
        for (var first = 0; first < words.Count; first++)
        {
            var phrase = new StringBuilder();
            for (var next = first; next < words.Count && next < first + PartsMax && phrase.Length < LengthMax; next++)
                if (phrase.Append(words[next]).Length >= LengthMin && phrase.ToString().Any(char.IsAsciiDigit))
                    yield return (
                        Whole(phrase.ToString()),
                        text[places[first].Index..(places[next].Index + places[next].Length)]
                    );
        }
    }

    /// <summary>A creditor reference may have zeros in it that don't count.</summary>
    private static string Whole(string phrase) =>
        phrase.StartsWith("RF", StringComparison.Ordinal) ? Reference.Canonical(phrase) : phrase;

    private const int WordsMax = 200;
    private const int PartsMax = 8;
    private const int LengthMin = 6;
    private const int LengthMax = 64;

    [GeneratedRegex(@"[\p{L}\p{M}\p{Nd}]+")]
    private static partial Regex Word();
}
