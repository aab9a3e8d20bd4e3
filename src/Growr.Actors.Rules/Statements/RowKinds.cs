namespace Growr.Actors.Statements;

internal enum RowKind
{
    /// <summary>Blank, a separator, a sum, a footer, or the headings again.</summary>
    Nothing,

    /// <summary>Money that moved, or may have.</summary>
    Movement,

    /// <summary>A balance by itself, such as the one brought forward.</summary>
    Balance,

    /// <summary>More of the text of the row before.</summary>
    Continued,
}

/// <summary>Tells the movements of a table from what else banks print between them.</summary>
internal sealed class RowKinds(Columns columns)
{
    public RowKind Of(Row row)
    {
        if (row.Cells.All(IsRuler) || columns.AreRepeatedBy(row))
            return RowKind.Nothing;
        // "Total 31/01/2026" is no date.
        var hasDate = columns.Dates.Any(place => WrittenDate.TryParse(row[place], out _) && !IsSum(row[place]));
        var hasAmount = columns.Sums.Any(place => !Figure.IsNothing(row[place]));
        if (hasAmount)
            return !hasDate && (IsSum(row) || IsAlone(row)) ? RowKind.Nothing : RowKind.Movement;
        if (hasDate && columns.Sums.Any(place => Figure.IsUnknown(row[place])) && !IsSum(row)
            && !columns.All(StatementColumn.Description).Any(place => IsSum(row[place])))
            return RowKind.Movement;
        if (columns.All(StatementColumn.Balance).Any(place => row[place].Length > 0))
            return RowKind.Balance;
        if (hasDate)
            return IsSum(row) ? RowKind.Nothing : RowKind.Movement;
        return
            columns.Dates.All(place => row[place].Length == 0)
            && columns.All(StatementColumn.Description).Any(place => row[place].Length > 0)
            && !IsSum(row)
            ? RowKind.Continued
            : RowKind.Nothing;
    }

    /// <summary>A row with the text of the one that continues it.</summary>
    public static Row With(Row row, Row more, Columns columns)
    {
        var cells = new string[columns.Count];
        for (var place = 0; place < cells.Length; place++)
            cells[place] = row[place];
        foreach (var place in columns.All(StatementColumn.Description))
            if (cells[place].Length < TextLengthMax)
                cells[place] = $"{cells[place]} {more[place]}".Trim();
        return row with { Cells = cells };
    }

    /// <summary>The title of a section, such as "Pending transactions"; null for any other row.</summary>
    public static string? SectionOf(Row row) =>
        Array.FindAll(row.Cells, cell => !IsRuler(cell)) is [{ Length: <= SectionLengthMax } only]
        && !only.Any(char.IsDigit)
            ? only
            : null;

    private static bool IsRuler(string cell) =>
        cell.All(c => c is '*' or '-' or '=' or '_' or '.' or '~' or '#' or ' ');

    /// <summary>Whether the row is named as a sum or a balance.</summary>
    private static bool IsSum(Row row) => IsSum(row.Cells.FirstOrDefault(cell => cell.Any(char.IsLetter)) ?? "");

    private static bool IsSum(string cell) => Headings.Words(cell).Take(2).Any(SumWords.Contains);

    /// <summary>An amount with nothing beside it: a sum without a name.</summary>
    private bool IsAlone(Row row) =>
        row
            .Cells.Where(
                (cell, place) =>
                    cell.Length > 0 && !columns.IsOfNumbers(place) && place != columns[StatementColumn.Currency]
            )
            .Any()
            is false;

    private static readonly HashSet<string> SumWords =
    [
        .. """
            total subtotal grand sum summary balance opening closing brought carried totaux somme solde report total
            suma saldo totales gesamt summe endsaldo anfangssaldo jumla salio soma
            """.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).SelectMany(Headings.Words),
    ];

    private const int SectionLengthMax = 25;
    private const int TextLengthMax = 1_000;
}
