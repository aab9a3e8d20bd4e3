namespace Growr.Actors.Statements;

/// <summary>One row of a table, from whatever file.</summary>
/// <param name="Line">Of the file, from 1.</param>
/// <param name="Cells">Trimmed; none is null.</param>
internal sealed record Row(int Line, string[] Cells)
{
    /// <summary>A row can be shorter than its headings.</summary>
    public string this[int column] => column >= 0 && column < Cells.Length ? Cells[column] : "";

    public bool IsBlank => Cells.All(cell => cell.Length == 0);

    /// <summary>All its values, for somebody who looks for it in the file.</summary>
    public string Text => string.Join(' ', Cells.Where(cell => cell.Length > 0));

    /// <summary>Whether its sheet does not show it: it is hidden, filtered out, or in a collapsed group.</summary>
    public bool IsHidden { get; init; }

    /// <summary>One for each cell that is read with fewer decimals than it stores.</summary>
    public Rounding[] Roundings { get; init; } = [];

    /// <summary>By place, the whole numbers of cells that show more than these, as "M-0105" does for 105.</summary>
    public IReadOnlyDictionary<int, string>? BareNumbers { get; init; }

    public Row Without(IReadOnlySet<int> columns) =>
        this with { Cells = [.. Cells.Select((cell, place) => columns.Contains(place) ? "" : cell)] };

    /// <summary>As spreadsheets keep numbers from becoming numbers: <c>="0012"</c> and <c>'0012</c>.</summary>
    public static string Clean(string cell)
    {
        cell = cell.Trim();
        if (cell.StartsWith("=\"", StringComparison.Ordinal) && cell.EndsWith('"') && cell.Length > 2)
            return cell[2..^1].Trim();
        return cell.StartsWith('\'') ? cell[1..] : cell;
    }
}
