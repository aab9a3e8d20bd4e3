using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>A column of a list or a statement, whose meaning the sender can change.</summary>
/// <param name="Hint">Its key in <see cref="StatementHints.Renamed"/>.</param>
/// <param name="Place">Its place in the table, from 0.</param>
/// <param name="Read">What it was taken for. A column without a heading goes by its letter.</param>
public sealed record SentColumn(string Hint, int Place, ListHeading Read)
{
    /// <summary>The columns of a table that have a heading or a value.</summary>
    internal static ImmutableArray<SentColumn> In(
        int sheet, Row headings, IReadOnlyCollection<Row> rows, Func<int, ListHeading> readAt) =>
    [
        .. from place in Enumerable.Range(0, headings.Cells.Length)
           where headings[place].Length > 0 || rows.Any(row => row[place].Length > 0)
           select new SentColumn(HintOf(sheet, headings, place), place,
               readAt(place) with { Heading = OpenColumn.NameOf(headings[place], place) }),
    ];

    internal static string HintOf(int sheet, Row headings, int place) => $"{sheet}.{headings.Line}.{place}";

    /// <summary>The heading that the sender has given a column, by its hint, heading or letter; null for none.
    /// </summary>
    internal static string? AnswerIn(StatementHints hints, int sheet, Row headings, int place)
    {
        if (hints.Renamed.IsEmpty)
            return null;
        var letter = OpenColumn.NameOf("", place);
        // Letters would turn a title above the table into its headings.
        var isLettered = !headings.Cells.Contains(letter) && headings.Cells.Count(cell => cell.Length > 0) > 1;
        return hints.Renamed.GetValueOrDefault(HintOf(sheet, headings, place))
            ?? (isLettered ? hints.Renamed.GetValueOrDefault(letter) : null)
            ?? (headings[place].Length > 0 ? hints.Renamed.GetValueOrDefault(headings[place]) : null);
    }

    internal static StatementException Unknown(string answer, IEnumerable<string> known) => new(
        $"A column cannot be read as {TypedText.Quoted(answer)}. Choose one of these: "
        + $"{string.Join(", ", known)}.",
        "columns");
}
