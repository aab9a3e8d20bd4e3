using System.Text.RegularExpressions;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>
/// The names that banks and providers of mobile money give to the columns of their statements, in the languages they
/// print them in.
/// </summary>
internal static partial class Headings
{
    /// <summary>What a column with this heading contains; null for an unknown one.</summary>
    public static StatementColumn? Of(string heading) => Index.TryFind(heading, out var found) ? found : null;

    /// <summary>What headings are compared by.</summary>
    public static string Key(string heading) => string.Concat(Words(heading));

    /// <summary>The words of a text, in small letters, without accents and the s of their plural.</summary>
    public static string[] Words(string text) =>
        [
            .. Word()
                .Matches(CamelCase().Replace(TypedText.WithoutAccents(TypedText.Visible(text)), " "))
                .Select(word => Singular(word.Value.ToLowerInvariant())),
        ];

    private static string Singular(string word) => word.Length > 3 && word[^1] == 's' ? word[..^1] : word;

    /// <summary>Of two phrases in one heading the more telling one: in "Credit amount" that is credit.</summary>
    private static int Rank(StatementColumn column) =>
        column switch
        {
            StatementColumn.Ignored => 0,
            StatementColumn.Balance => 1,
            StatementColumn.Fee => 2,
            StatementColumn.Status => 3,
            StatementColumn.MoneyIn or StatementColumn.MoneyOut => 4,
            StatementColumn.Amount => 5,
            StatementColumn.TransactionId => 6,
            StatementColumn.Reference => 7,
            StatementColumn.Date => 8,
            _ => 9,
        };

    private static readonly HeadingIndex<StatementColumn> Index = new(HeadingNames.Known, Rank, WordsMax);

    // A cell with more is a sentence.
    internal const int LengthMax = 200;
    private const int WordsMax = 8;

    [GeneratedRegex(@"(?<=\p{Ll})(?=\p{Lu})")]
    private static partial Regex CamelCase();

    [GeneratedRegex(@"[\p{L}\p{M}-[ºª]]+|\p{Nd}+")]
    private static partial Regex Word();
}
