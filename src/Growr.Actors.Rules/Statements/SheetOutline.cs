namespace Growr.Actors.Statements;

/// <summary>What the reader of workbooks does not report about a sheet, or reports wrongly.</summary>
internal sealed class SheetOutline
{
    public LostCells Lost { get; init; } = new();

    /// <summary>From 1. Null for xls, of which the reader knows them.</summary>
    public HashSet<int>? HiddenLines { get; init; }

    /// <summary>From 0. The reader knows further ones.</summary>
    public HashSet<int> HiddenColumns { get; } = [];

    /// <summary>No line below it has a value.</summary>
    public int LastLine { get; set; } = int.MaxValue;

    /// <summary>How many columns are read.</summary>
    public int Width { get; set; } = FileContent.ColumnsMax;

    /// <summary>The day that the number 0 stands for. Null for xls, of which only the reader knows it.</summary>
    public DateTime? DayZero { get; set; }

    /// <summary>By how much the reader's dates are too early.</summary>
    public TimeSpan DateShift { get; set; }
}
