using System.Collections.Immutable;

namespace Growr.Actors.Statements;

/// <summary>Remembers the line that comes nearest to a list's headings, so that a refusal can name what it lacks.
/// </summary>
internal sealed class MissingColumns(ListForm form)
{
    private (int Line, List<string> Headings)? _nearest;
    private (int Known, int Words) _best;

    /// <summary>Those of the line that looks most like headings, also if none of them is known.</summary>
    public ImmutableArray<SentColumn> Columns { get; private set; } = [];

    public string Message => _nearest is var (line, headings)
        ? $"The headings in line {line} lack {string.Join(", ", headings)}. Add what is missing, or rename the "
            + $"column that contains it. A list has these columns: {form.Example}."
        : $"No line of this file has the headings that are needed. Write them above the columns: {form.Example}.";

    public void Note(int line, IReadOnlySet<string?> columns, ImmutableArray<SentColumn> cells)
    {
        var lacking = form.Needed.Where(group => !group.Any(columns.Contains)).ToList();
        var fit = (Known: form.Needed.Length - lacking.Count,
            Words: cells.Count(cell => !cell.Read.Heading.Any(char.IsAsciiDigit)));
        if (fit.Words > 1 && fit.CompareTo(_best) > 0)
            (_best, Columns) = (fit, cells);
        // Of two lines that lack as much, the earlier one is more likely a title.
        if (lacking.Count < form.Needed.Length && !(lacking.Count > _nearest?.Headings.Count))
            _nearest = (line, lacking.ConvertAll(group => $"\"{form.HeadingOf(group[0])}\""));
    }
}
