using System.Collections.Immutable;

namespace Growr.Actors.Statements;

/// <summary>A table of a statement: the lines above it, its headings, and its rows.</summary>
internal sealed record Table(ImmutableArray<Row> Titles, Columns Columns, IEnumerable<Row> Rows)
{
    /// <summary>The first table in these rows; null when no row has headings.</summary>
    public static Table? In(IEnumerable<Row> rows, int sheet, StatementHints hints)
    {
        var titles = ImmutableArray.CreateBuilder<Row>();
        var rest = rows.GetEnumerator();
        var count = 0;
        while (count < TitlesMax && rest.MoveNext())
        {
            if (rest.Current.IsBlank)
                continue;
            if (Columns.Of(rest.Current, sheet, hints) is { } columns)
                return new Table(titles.ToImmutable(), columns, Rest(rest));
            count++;
            if (rest.Current.Cells.Sum(cell => cell.Length) <= TitleLengthMax)
                titles.Add(rest.Current);
        }
        rest.Dispose();
        return null;
    }

    private static IEnumerable<Row> Rest(IEnumerator<Row> rows)
    {
        using (rows)
            while (rows.MoveNext())
                yield return rows.Current;
    }

    // Banks put addresses, notices and sums above the table.
    private const int TitlesMax = 100;

    // A longer one is a notice, in which no period, currency or balance is looked for.
    private const int TitleLengthMax = 1_000;
}
