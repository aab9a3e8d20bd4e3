using System.Collections.Immutable;
using System.Text;

namespace Growr.Actors.Statements;

/// <summary>
/// Files that banks and providers of mobile money give their customers: camt.052, 053 and 054, MT940, OFX, and tables
/// as CSV, tab-separated text or workbooks. What a file is, is seen in it. All give the same entries.
/// </summary>
public static class StatementFile
{
    /// <summary>Reads a statement.</summary>
    /// <param name="file">Can be read again from its beginning.</param>
    /// <param name="hints">What is known besides.</param>
    /// <exception cref="StatementException">It cannot be read, or not before the sender says more about it.</exception>
    public static Statement Read(Stream file, StatementHints hints)
    {
        var statement = OfAnyFormat(file, hints);
        SentColumn.RequireNamed(hints, statement.Columns);
        return statement;
    }

    private static Statement OfAnyFormat(Stream file, StatementHints hints)
    {
        using var bytes = new WatchedFile(file, hints.Stop);
        if (SheetRows.IsWorkbook(bytes))
            return Workbook(bytes, hints);
        var text = new FileText(bytes);
        if (text.Start.StartsWith("%PDF", StringComparison.Ordinal))
            throw new StatementException(
                "PDF statements cannot be read. Download the statement as CSV, Excel, camt.053 or MT940."
            );
        if (text.Start.Length == 0)
            throw new StatementException("The statement is empty.");
        if (
            text.Start.Contains("<html", StringComparison.OrdinalIgnoreCase)
            || text.Start.StartsWith("<table", StringComparison.OrdinalIgnoreCase)
        )
            throw new StatementException(
                "This file is a web page, whatever its name says. Open it in a spreadsheet, save it as CSV "
                    + "or xlsx, and send that."
            );
        if (OfxStatement.IsOne(text.Start))
            return new OfxStatement(hints).Read(text);
        if (text.Start[0] == '<')
            return CamtStatement.Read(text, hints);
        return Mt940Statement.IsOne(text.Start) ? Mt940Statement.Read(text, hints) : Text(text, hints);
    }

    /// <summary>Reads a statement that somebody has as text.</summary>
    /// <inheritdoc cref="Read(Stream, StatementHints)"/>
    public static Statement Read(string text, StatementHints hints) =>
        Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), hints);

    /// <summary>The separator is the one between whose values the most headings are known.</summary>
    private static Statement Text(FileText text, StatementHints hints)
    {
        var found = TextRows
            .Separators.Select(separator =>
                (Separator: separator, Table: Table.In(TextRows.Read(text, separator, isBroken: false), 1, hints))
            )
            .Where(one => one.Table is not null)
            .ToList();
        if (found.Count == 0)
            throw Unknown(
                TextRows
                    .Separators.Select(separator => TextRows.Read(text, separator, isBroken: false))
                    .SelectMany(rows => rows.Take(TitlesMax), (_, row) => (1, row)),
                hints
            );
        var separator = found.MaxBy(one => one.Table!.Columns.KnownCount).Separator;
        return Checked(
            Table.In(TextRows.Read(text, separator, TextRows.IsBroken(text, separator)), 1, hints)!,
            hints,
            separator == ';'
        );
    }

    private static Statement Workbook(WatchedFile file, StatementHints hints)
    {
        var (parts, titles) = (new List<Statement>(), new List<(int, Row)>());
        var leftOut = new List<SkippedLine>();
        // The bank has booked all rows and all cents, whatever a filter or a format shows of them.
        foreach (var sheet in SheetRows.Read(file, new CellNumbers(hints.Currency, keepsCents: true)))
        {
            if (sheet.IsHidden)
            {
                if (Table.In(sheet.Rows, sheet.Number, hints) is { } unseen)
                    leftOut.Add(SkippedLine.Of(unseen.Columns.Line, sheet.Name,
                        "is a hidden sheet, so it is left out. Unhide it if it belongs to the statement."));
                continue;
            }
            Row? first = null;
            var seen = sheet.Rows.Select(row =>
            {
                if (!row.IsBlank)
                    first ??= row;
                if (parts.Count == 0 && titles.Count < TitlesMax)
                    titles.Add((sheet.Number, row));
                return row;
            });
            if (Table.In(seen, sheet.Number, hints) is { } table)
                parts.Add(Checked(table, hints, isCommaDecimal: false));
            // A sheet before the first table is a cover, and one after it may continue it.
            else if (parts.Count > 0 && first is not null)
                leftOut.Add(SkippedLine.Of(first.Line, sheet.Name,
                    "is a sheet without headings, so it is left out. Add them if it belongs to the statement."));
            if (parts.Sum(part => part.Entries.Length + part.Skipped.Length) > hints.EntriesMax)
                throw StatementException.TooMany(hints);
        }
        if (parts.Count == 0)
            throw leftOut is [var only, ..] ? new StatementException(only.Reason) : Unknown(titles, hints);
        var entries = parts
            .SelectMany(part => part.Entries)
            .Select((entry, place) => entry with { Number = place + 1 })
            .ToImmutableArray();
        return new Statement(
            entries,
            [.. parts.SelectMany(part => part.Skipped), .. leftOut],
            [.. parts.SelectMany(part => part.Periods)]
        )
        {
            Balances = StatementBalances.Joined(parts.SelectMany(part => part.Balances)),
            Columns = [.. parts.SelectMany(part => part.Columns)],
        };
    }

    private static Statement Checked(Table table, StatementHints hints, bool isCommaDecimal)
    {
        try
        {
            return table.Columns.HaveReferences
                ? TableStatement.Read(table, hints, isCommaDecimal)
                : throw new StatementException(
                    $"Line {table.Columns.Line} names no column with a reference, a transaction id or a "
                        + "description, so no payment could be found by it. Export the statement with one of them."
                );
        }
        catch (StatementException wrong)
        {
            wrong.Columns = table.Columns.Over([]);
            throw;
        }
    }

    /// <summary>The row that looks most like headings is shown, so that the sender can explain its words.</summary>
    private static StatementException Unknown(IEnumerable<(int Sheet, Row Row)> rows, StatementHints hints)
    {
        var (sheet, likely) = rows.Where(one => one.Row.Cells.Count(cell => cell.Any(char.IsLetter)) > 2)
            .OrderByDescending(one => one.Row.Cells.Count(cell => cell.Length > 0 && !cell.Any(char.IsAsciiDigit)))
            .FirstOrDefault();
        return new StatementException(
            "No line of this file names a date column and an amount column. It needs a line with headings, "
                + "such as Date, Amount, Reference."
                + (
                    likely is null
                        ? ""
                        : $" If line {likely.Line} is that line "
                            + $"({string.Join(", ", likely.Cells.Where(cell => cell.Length > 0).Take(HeadingsMax))}), "
                            + "say what its columns contain with `columns`, or once with `saveStatementLayout`."
                )
        )
        {
            Columns = likely is null ? [] : Columns.In(likely, sheet, hints).Over([]),
        };
    }

    private const int TitlesMax = 100;
    private const int HeadingsMax = 12;
}
