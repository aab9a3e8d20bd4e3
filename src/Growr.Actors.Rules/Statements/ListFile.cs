using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Statements;

/// <summary>
/// A list that an office keeps in a spreadsheet, such as its members: any columns, in any order, under any titles. Of a
/// workbook all visible sheets that have the columns count.
/// </summary>
/// <param name="Headings">Of all tables, with what they were taken for.</param>
/// <param name="Rows">All that are not blank.</param>
public sealed record ListFile(ImmutableArray<ListHeading> Headings, IReadOnlyList<ListRow> Rows)
{
    /// <summary>One for each column of figures that is not used or is a guess, until the sender has answered.</summary>
    public ImmutableArray<FileQuestion> Questions { get; init; } = [];

    /// <summary>The columns of all tables, also those without a heading.</summary>
    public ImmutableArray<SentColumn> Columns { get; init; } = [];

    /// <summary>What was left out, included or rounded, in sentences.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>Reads a list.</summary>
    /// <param name="file">Can be read again from its beginning.</param>
    /// <param name="form">What it contains.</param>
    /// <param name="hints">What is known besides.</param>
    /// <exception cref="StatementException">It cannot be read, or not before the sender says more about it.</exception>
    public static ListFile Read(Stream file, ListForm form, StatementHints hints)
    {
        using var bytes = new WatchedFile(file, hints.Stop);
        var missing = new MissingColumns(form);
        var hidden = new HiddenParts(hints.Hidden);
        var otherSheets = new List<string>();
        var tables = SheetRows.IsWorkbook(bytes)
            ? Workbook(bytes, form, hints, missing, hidden, otherSheets)
            : Text(bytes, form, hints, missing);
        var (headings, all) = (new List<ListHeading>(), new List<ListRow>());
        var (questions, columns) = (new List<FileQuestion>(), new List<SentColumn>());
        foreach (var (table, below) in tables)
        {
            var rows = new List<Row>();
            foreach (var row in below.Where(row => !row.IsBlank && !table.IsDecoration(row)))
            {
                if (all.Count + rows.Count == form.RowsMax)
                    throw Wrong(
                        $"A list can have at most {form.RowsMax} rows. Send it in parts, such as one village " + "each."
                    );
                rows.Add(row);
            }
            table.ReviewValues(rows, form);
            hidden.Review(rows, table.ColumnsOver(rows));
            table.RequireClear(rows, form);
            questions.AddRange(table.QuestionsAbout(rows, form));
            table.Learn(rows, form);
            headings.AddRange(table.Headings);
            columns.AddRange(table.ColumnsOver(rows));
            all.AddRange(rows.Select(row => new ListRow(table, row)));
        }
        if (headings.Count == 0 && hidden.Notes is [var hiddenSheet, ..])
            throw Wrong(hiddenSheet);
        if (headings.Count == 0)
            throw new StatementException(missing.Message, "file") { Columns = missing.Columns };
        SentColumn.RequireNamed(hints, columns);
        return new ListFile([.. headings.Distinct()], all)
        {
            Questions = [.. questions],
            Columns = [.. columns],
            Notes = [.. hidden.Notes, .. otherSheets.Select(name => LeftOut(name, form))],
        };
    }

    private static IEnumerable<(ListTable Table, IEnumerable<Row> Rows)> Workbook(
        WatchedFile file,
        ListForm form,
        StatementHints hints,
        MissingColumns missing,
        HiddenParts hidden,
        List<string> otherSheets
    )
    {
        var numbers = new CellNumbers(hints.Currency, keepsCents: hints.Hidden.Decimals == HiddenAnswer.Include);
        foreach (var sheet in SheetRows.Read(file, numbers))
        {
            if (sheet.IsHidden && In(sheet, sheet.Rows, new MissingColumns(form)) is not null)
                hidden.LeaveOut(sheet);
            if (sheet.IsHidden)
                continue;
            if (In(sheet, hidden.RowsOf(sheet), missing) is var (table, rows))
                yield return (table, rows.Where(hidden.Counts));
            else if (hidden.HasValues)
                otherSheets.Add(sheet.Name);
        }

        (ListTable Table, IEnumerable<Row> Rows)? In(Worksheet sheet, IEnumerable<Row> rows, MissingColumns lacking) =>
            ListTable.In(rows, form, sheet.Number, hints, isCommaDecimal: false, lacking);
    }

    /// <summary>The separator is the one between whose values the most headings are known.</summary>
    private static IEnumerable<(ListTable Table, IEnumerable<Row> Rows)> Text(
        WatchedFile file,
        ListForm form,
        StatementHints hints,
        MissingColumns missing
    )
    {
        var text = new FileText(file);
        if (text.Start.Length == 0)
            throw Wrong("This file is empty.");
        if (text.Start.StartsWith("%PDF", StringComparison.Ordinal) || text.Start[0] == '<')
            throw Wrong("This file is not a table. Open it in a spreadsheet, save it as xlsx or CSV, and send that.");
        var found = TextRows
            .Separators.Select(separator => (Separator: separator, Table: In(separator, isBroken: false)?.Table))
            .Where(one => one.Table is not null)
            .ToList();
        if (found.Count == 0)
            return [];
        var separator = found.MaxBy(one => one.Table!.KnownCount).Separator;
        return [In(separator, TextRows.IsBroken(text, separator))!.Value];

        (ListTable Table, IEnumerable<Row> Rows)? In(char separator, bool isBroken) =>
            ListTable.In(TextRows.Read(text, separator, isBroken), form, 1, hints, separator == ';', missing);
    }

    private static string LeftOut(string sheet, ListForm form) =>
        $"The sheet {TypedText.Quoted(sheet)} lacks the list's headings, so it is left out. If it belongs to the list, "
        + $"write them above its columns: {form.Example}.";

    private static StatementException Wrong(string message) => new(message, "file");
}
