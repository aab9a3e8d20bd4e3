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

    /// <summary>Whether a key has the form of a <see cref="Hint"/>, by which pages name a column.</summary>
    public static bool IsHint(string key) =>
        key.Split('.') is [_, _, _] parts && parts.All(part => part.Length > 0 && part.All(char.IsAsciiDigit));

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

    /// <summary>A file may lack a column that is only left out, or one that a page remembers.</summary>
    /// <exception cref="StatementException">The sender has given a meaning to a column that the file lacks.</exception>
    internal static void RequireNamed(StatementHints hints, IEnumerable<SentColumn> columns)
    {
        var lacking = hints.Renamed.Where(one => one.Value is [_, ..] && !IsHint(one.Key)).Select(one => one.Key)
            .Except(columns.SelectMany(one => (string[])[one.Read.Heading, OpenColumn.NameOf("", one.Place)]));
        if (lacking.Order(StringComparer.Ordinal).FirstOrDefault() is { } name)
            throw new StatementException(
                $"This file has no column {TypedText.Quoted(name)}. Name a column by its exact heading or its letter.",
                "columns");
    }

    /// <summary>Names two columns as the file does, or by their letters if it gives both the same heading.</summary>
    internal static string BothMeant(Row headings, int first, int second)
    {
        return $"The columns {NameOf(first)} and {NameOf(second)} can both be meant, and their values differ. "
            + $"Leave one of them out with `columns`, or remove it from the file.";

        string NameOf(int place) =>
            TypedText.Quoted(OpenColumn.NameOf(headings[first] == headings[second] ? "" : headings[place], place));
    }

    internal static StatementException Unknown(string answer, IEnumerable<string> known) => new(
        $"A column cannot be read as {TypedText.Quoted(answer)}. Choose one of these: "
        + $"{string.Join(", ", known)}.",
        "columns");
}
