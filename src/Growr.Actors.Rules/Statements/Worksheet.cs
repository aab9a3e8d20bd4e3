namespace Growr.Actors.Statements;

/// <summary>One sheet of a workbook.</summary>
/// <param name="Number">From 1; hidden sheets count.</param>
/// <param name="Name">On its tab.</param>
/// <param name="Rows">Hidden ones, too. They can be read once, and only before the next sheet.</param>
internal sealed record Worksheet(int Number, string Name, IEnumerable<Row> Rows)
{
    public required bool IsHidden { get; init; }

    /// <summary>Their places, from 0.</summary>
    public required IReadOnlySet<int> HiddenColumns { get; init; }
}
